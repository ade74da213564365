import type { Difference } from '../verdict/record.ts';

/** Places with the same two values become one difference, whose `at` names them all. */
export function joinAlike(differences: readonly Difference[]): Difference[] {
  const alike = new Map<string, Difference>();
  for (const difference of differences) {
    const values = JSON.stringify([difference.expected, difference.received]);
    const known = alike.get(values);
    alike.set(values, known ? { ...known, at: `${known.at}, ${difference.at}` } : difference);
  }
  return [...alike.values()];
}
