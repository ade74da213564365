import { SandboxLostError, SandboxUnavailableError } from '../boundary/loss-errors.ts';
import type { Part } from './part.ts';

/** Why a simulation with the learner's code cannot go on, as it is told. */
interface Ending {
  readonly sentences: readonly string[];
  /** Where the learner's code threw; the box's own words. */
  readonly stack: { readonly part: string; readonly text: string } | null;
}

/** What an error says of the learner's code; null when no code of the learner's takes part: then it is our bug. */
export function endIn(error: Error, parts: readonly Part[]): Ending | null {
  const own = parts.filter((part) => part.own);
  if (own.length === 0) return null;
  if (error instanceof SandboxUnavailableError)
    return { sentences: [`The simulation stopped: ${error.message}.`], stack: null };
  if (error instanceof SandboxLostError)
    return {
      sentences: [`The simulation stopped: ${error.message}.`, ...lastCall(own)],
      stack: null,
    };
  const thrower = own.find((part) => isLearners(part.own?.session.stackOf(error)));
  const what = `${error.name}: ${error.message}`;
  if (!thrower)
    return {
      sentences: [
        `The simulation stopped because it can't use what your code returned (${what}).`,
        ...lastCall(own),
      ],
      stack: null,
    };
  return {
    sentences: [`The simulation stopped because your code threw ${what}.`, ...lastCall([thrower])],
    stack: { part: thrower.id, text: thrower.own!.session.stackOf(error)! },
  };
}

/** In a box in which a whole simulation is played, its own code can throw, too. The learner's files end in `.ts`. */
function isLearners(stack: string | undefined): boolean {
  const [frame] = /[^\s(]+\.ts:\d|simulation\.js:\d/.exec(stack ?? '') ?? [];
  return stack !== undefined && !frame?.startsWith('simulation.js');
}

function lastCall(own: readonly Part[]): string[] {
  const calls = own.flatMap((part) => part.own!.session.log.read().slice(-1));
  return calls.length === 0 ? [] : [`The last call was ${calls.join(', ')}.`];
}
