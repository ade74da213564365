import type { Scenario, StateShorthand } from './pods.ts';

/**
 * Computes the expected phase from a scenario's shorthand states, independently of the reference
 * solution, which reads container statuses. Also returns the rules that decide the phase.
 */
export function decidePhase(
  { policy = 'Always', init = {}, main = {} }: Scenario,
  ended: boolean,
): { phase: string; rules: number[] } {
  const inits = Object.entries(init);
  const regularInits = inits.filter(([name]) => !name.startsWith('side')).map(([, state]) => state);
  const sidecars = inits.filter(([name]) => name.startsWith('side')).map(([, state]) => state);
  const mains = Object.values(main);
  const includesAny = (states: readonly StateShorthand[], ...candidates: StateShorthand[]) =>
    states.some((state) => candidates.includes(state));
  const running: StateShorthand[] = ['runs', 'runs, started', 'ready'];
  const notStarted: StateShorthand[] = ['waits', 'says nothing', 'says nothing after 1', null];

  const failed: StateShorthand[] = ['ended 1', 'ended 137', 'waits after 1'];
  const decide = (phase: string, ...rules: number[]) => ({ phase, rules });
  if (policy === 'Never' && includesAny(regularInits, ...failed)) return decide('Failed', 7);
  if (includesAny(regularInits, ...running, ...notStarted)) return decide('Pending', 8);
  if (
    includesAny(sidecars, 'runs') &&
    !includesAny(mains, ...running, 'ended 0', 'ended 1', 'ended 137')
  )
    return decide('Pending', 9);
  if (includesAny(mains, ...notStarted)) return decide('Pending', 2);
  if (includesAny(sidecars, ...notStarted)) return decide('Pending', 10, 2);
  if (includesAny(mains, ...running)) return decide('Running', 3);
  if (includesAny(sidecars, ...running)) return decide('Running', 10, 3);
  const allSucceeded = mains.every((state) => state === 'ended 0');
  if (ended) return decide(allSucceeded ? 'Succeeded' : 'Failed', 6);
  if (policy === 'Always') return decide('Running', 4);
  if (allSucceeded) return decide('Succeeded', 5);
  return decide(policy === 'Never' ? 'Failed' : 'Running', 5);
}
