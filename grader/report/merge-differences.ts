import type { Difference } from '../verdict/record.ts';

/**
 * Merges differences with the same expected and received values into one, whose `at` lists all
 * their paths.
 */
export function mergeDifferences(differences: readonly Difference[]): Difference[] {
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
