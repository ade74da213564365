import type { Navigation } from '../../session/outcome.ts';
import { hasPassed, type ScreenContext } from '../../session/world.ts';
import { createSimulationState } from './simulation-state.ts';
import { words } from './wording.ts';

/** Opens a simulation with the learner's own files that have passed, and says so. It goes on where it was left, unless more have passed since. */
export function openSimulation(
  id: string,
  context: ScreenContext,
): { readonly navigation: Navigation; readonly message?: string } {
  const parts = context.partsOf(id);
  const passed = parts.filter((part) => hasPassed(context.progress, part));
  const kept = Object.hasOwn(context.runs, id) ? context.runs[id] : undefined;
  const goesOn = kept?.passed.join() === passed.join();
  const run = goesOn ? kept : { own: passed, passed, seed: 1, inputs: [], at: 0 };
  return {
    navigation: { to: 'screen', screen: createSimulationState(id, run, parts) },
    ...(!goesOn && passed.length > 0 && { message: words.ownPlay(passed) }),
  };
}
