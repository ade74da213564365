import type { Pod } from 'course/kit';
import { expect } from 'vitest';
import { type Candidate, pickNode } from '#exercise/scheduler/preemption';
import { candidate } from '../objects.ts';

/** Checks which node `pickNode` picks. */
export function expectPick(candidates: readonly Candidate[], nodeName: string, note: string): void {
  const message = `${note}. Compared: the nodeName of the candidate that pickNode returned`;
  expect(pickNode(candidates)?.nodeName, message).toBe(nodeName);
}

/** Creates a case in which the second candidate is less disruptive. */
export function preferSecond(message: string, worse: Candidate, better: Candidate) {
  return { message, args: [[worse, better]] as [Candidate[]], expected: better };
}

/** Checks that the second set of victims wins, in either order of the candidates. */
export function expectSecondWins(
  pairs: readonly [message: string, worse: Pod[], better: Pod[]][],
): void {
  for (const [message, worse, better] of pairs) {
    const both = [candidate('n1', worse), candidate('n2', better)];
    for (const candidates of [both, both.toReversed()]) expectPick(candidates, 'n2', message);
  }
}
