import type { Difference, TestResult } from '../verdict/record.ts';
import { withReadablePath } from './readable-path.ts';

/** Matches an array that fits on one row next to its label. */
const shortArray = /^\[.{0,60}\]$/;

/**
 * Returns the differences for a failure's summary, or none if it should show both values whole. Two
 * short arrays are easier to compare than a list of their missing and extra items.
 */
export function summarizeDifferences({
  expected,
  received,
  differences = [],
}: TestResult): Difference[] {
  const areShortArrays = [expected, received].every((value) => shortArray.test(value ?? ''));
  const hasUnpaired = differences.some((each) => each.expected === null || each.received === null);
  return areShortArrays && hasUnpaired ? [] : mergeDifferences(differences.map(withReadablePath));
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
