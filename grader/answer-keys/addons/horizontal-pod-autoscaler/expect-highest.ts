import { expect } from 'vitest';
import { attachCalls } from '#suite';

/** The arguments of `ScaleDownWindow`'s constructor. */
export type Start = readonly [current: number, now: number];

/** The arguments of `highest`. */
export type Recommendation = readonly [wanted: number, now: number, windowMs: number];

/** Compares the results of calls to `highest`, and shows the calls up to the first wrong one. */
export function expectHighest(
  start: Start,
  calls: readonly Recommendation[],
  results: readonly unknown[],
  expected: readonly number[],
): void {
  const wrong = expected.findIndex((count, i) => !Object.is(results[i], count));
  if (wrong < 0) return;
  const made = calls.slice(0, wrong + 1);
  attachCalls(() => [
    `new ScaleDownWindow(${start.join(', ')})`,
    ...made.map((args, i) => `window.highest(${args.join(', ')}) -> ${results[i]}`),
  ]);
  const note = describeAges(start, made, [expected[wrong], results[wrong]]);
  expect(results[wrong], `${note} Compared: the result of the last call to highest`).toBe(
    expected[wrong],
  );
}

/** Says how old these counts are at the last call. */
function describeAges(
  start: Start,
  calls: readonly Recommendation[],
  counts: readonly unknown[],
): string {
  const [, now, windowMs] = calls.at(-1)!;
  const records = counts.map((count) => [start, ...calls].findLast(([each]) => each === count));
  const ages = records
    .filter((record) => record !== undefined)
    .map((record) => {
      if (record === calls.at(-1)) return `This call wants ${record[0]}.`;
      return `The ${record === start ? "constructor's " : ''}${record[0]} is ${now - record[1]} ms old.`;
    });
  const rules = records[0] === start ? 'Rules 11 and 10' : 'Rule 10';
  return `${rules}: ${ages.join(' ')} The window is ${windowMs} ms.`;
}
