import { expect } from 'vitest';
import { TaintQueue } from '#exercise/controllers/node-lifecycle';
import { attachCalls, callAll } from '#suite';
import { startMs } from '../objects.ts';

/** A `TaintQueue` method and its arguments. */
export type Call = readonly [method: string, ...args: unknown[]];

/**
 * Makes the calls on a new queue, and checks the result of each `next`. A failure shows the calls up
 * to the first wrong one.
 */
export function expectNext(
  calls: readonly Call[],
  expected: readonly (string | undefined)[],
  note: string,
): void {
  const steps = calls.map(([method, ...args]) => ({ on: 0, method, args }));
  const [, ...results] = callAll([{ new: TaintQueue, args: [] }, ...steps]);
  const indexes = calls.flatMap(([method], i) => (method === 'next' ? [i] : []));
  const wrong = indexes.findIndex((index, i) => results[index] !== expected[i]);
  if (wrong < 0) return;
  const last = indexes[wrong]!;
  attachCalls(() => calls.slice(0, last + 1).map((call, i) => describeCall(call, results[i])));
  const isWrongName = results[last] && expected[wrong] && !note.startsWith('Rule 8');
  let reason = note;
  const wasAddedOnce =
    calls.filter(([method, name]) => method === 'add' && name === results[last]).length === 1;
  if (wasAddedOnce && expected.slice(0, wrong).some((name) => name === results[last]))
    reason = `Rule 9: An earlier call to next already returned ${results[last]}, and had to remove it`;
  else if (isWrongName)
    reason = `Rules 8 and 9: The first name that is still waiting is ${expected[wrong]}`;
  else if (
    results[last] === undefined &&
    calls.slice(0, last).every(([method]) => method === 'add')
  )
    reason = `Rules 10 and 9: The queue is new, and ${expected[wrong]} is waiting for its first turn`;
  expect(results[last], `${reason}. Compared: the result of the last call to next`).toBe(
    expected[wrong],
  );
}

function describeCall([method, ...args]: Call, result: unknown): string {
  if (method === 'add' || method === 'remove') return `queue.${method}("${args[0]}")`;
  const call =
    method === 'next' ? `next(now) -> ${JSON.stringify(result)}` : `setRate(${args[0]}, now)`;
  return `queue.${call}  // at ${(Number(args.at(-1)) - startMs) / 1000} s`;
}
