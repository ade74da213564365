import type { Difference, TestResult } from '../verdict/record.ts';
import { withReadablePath } from './readable-path.ts';

/** Matches a value that fits on one row next to its label. */
const shortValue = /^.{1,62}$/;

/**
 * Returns the differences for a failure's summary, or none if it should show both values whole. Two
 * short values are easier to compare than an item's index or a list of differences.
 */
export function summarizeDifferences({
  expected,
  received,
  differences = [],
}: TestResult): Difference[] {
  const areShort = [expected, received].every((value) => shortValue.test(value ?? ''));
  const isHardToFollow = differences.length > 1 || /\d\]$/.test(differences[0]?.at ?? '');
  return areShort && isHardToFollow ? [] : mergeDifferences(differences.map(withReadablePath));
}

/**
 * Merges differences with the same expected and received values into one, whose `at` lists all
 * their paths.
 */
function mergeDifferences(differences: readonly Difference[]): Difference[] {
  const byValues = new Map<string, Difference>();
  for (const difference of differences) {
    const values = JSON.stringify([difference.expected, difference.received]);
    const existing = byValues.get(values);
    byValues.set(
      values,
      existing ? { ...existing, at: `${existing.at}, ${difference.at}` } : difference,
    );
  }
  return [...byValues.values()];
}
