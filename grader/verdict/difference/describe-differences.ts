import { printBriefly } from '../print-briefly.ts';
import { printValue } from '../print-value.ts';
import type { Difference as PrintedDifference } from '../record.ts';
import { compareValues } from './compare-values.ts';
import { type Difference, Excerpt, missing } from './difference.ts';

/** The full values show any further differences. */
const maxDifferences = 6;
const maxValueChars = 200;

/**
 * Returns the first few differences between two values, printed. Empty if the mismatch can't be
 * traced to a field. With `isPartial`, the received value may have extra fields.
 */
export function describeDifferences(
  expected: unknown,
  received: unknown,
  isPartial = false,
): PrintedDifference[] {
  const [found] = [false, true]
    .map((strict) => takeFirst(compareValues(expected, received, { strict, isPartial })))
    .filter((differences) => differences.length > 0);
  return (found ?? []).map(printDifference);
}

function takeFirst(differences: Iterable<Difference>): Difference[] {
  const taken: Difference[] = [];
  for (const difference of differences) {
    taken.push(difference);
    if (taken.length === maxDifferences) break;
  }
  return taken;
}

function printDifference({ at, expected, received }: Difference): PrintedDifference {
  const printed = { at, expected: print(expected), received: print(received) };
  if (printed.expected !== printed.received || expected instanceof Excerpt) return printed;
  // They differ in something that the short form omits.
  const printInFull = (value: unknown) => printValue(value, { limit: maxValueChars });
  return { at, expected: printInFull(expected), received: printInFull(received) };
}

function print(value: unknown): string | null {
  if (value === missing) return null;
  return value instanceof Excerpt ? value.text : printBriefly(value, maxValueChars);
}
