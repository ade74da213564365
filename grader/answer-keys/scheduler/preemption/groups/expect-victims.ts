import { deepEqual } from 'course/kit';
import { expect } from 'vitest';
import type { Candidate } from '#exercise/scheduler/preemption';
import { pod, summarize } from '../objects.ts';

/** The Pod that needs room. */
export const shop = pod('shop', 100);

/** Checks a result of `selectVictims`. If it has the right victims, a mismatch cites rule 10. */
export function expectVictims(
  result: Candidate | undefined,
  expected: ReturnType<typeof summarize>,
  note: string,
): void {
  const actual = summarize(result);
  if (actual && expected && deepEqual(actual.victims.toSorted(), expected.victims.toSorted())) {
    const situation = note.replace(/^Rules? .*?: /, '');
    expect(
      actual.victims,
      `Rule 10: ${situation}. The most important victim comes first. Compared: the names of the victims`,
    ).toEqual(expected.victims);
    expect(
      actual.violations,
      `Rules 10 and 9: The victims are right, but the count of protected victims isn't. ${situation}. Compared: the field violations`,
    ).toEqual(expected.violations);
    expect(
      actual.nodeName,
      'Rule 10: The victims are right, but the result must also name their node. Compared: the field nodeName',
    ).toEqual(expected.nodeName);
  }
  expect(actual, `${note}. Compared: the result, with the victims by name`).toEqual(expected);
}

/** Returns the expected summary for these victims, with no violations. */
export function victims(...names: string[]) {
  return { nodeName: 'n1', victims: names, violations: 0 };
}
