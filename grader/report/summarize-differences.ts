import type { Difference, TestResult } from '../verdict/record.ts';
import { withReadablePath } from './readable-path.ts';

/** A value of this length fits on two rows next to its label. */
const maxWholeLength = 120;

/**
 * Returns the differences for a failure's summary. Two short values are shown whole, because that's
 * easier to follow than an item's index or a list of differences.
 */
export function summarizeDifferences({
  expected,
  received,
  differences = [],
}: TestResult): Difference[] {
  const whole = { at: '', expected: inlineIfShort(expected), received: inlineIfShort(received) };
  const isHardToFollow = differences.length > 1 || /\d\]$/.test(differences[0]?.at ?? '');
  return isHardToFollow && whole.expected && whole.received
    ? [whole]
    : mergeDifferences(differences.map(withReadablePath));
}

/** Puts a printed array or object on one line. Returns null if it's long, or something else. */
function inlineIfShort(value: string | null): string | null {
  const text = (value ?? '')
    .replace(/(?<=\[)\n *|,?\n *(?=\])/g, '')
    .replace(/,?\n *(?=\})|\n */g, ' ');
  return /^[[{]/.test(text) && text.length <= maxWholeLength ? text : null;
}

/**
 * Merges differences with the same expected and received values into one, whose `at` lists all
 * their paths.
 */
function mergeDifferences(differences: readonly Difference[]): Difference[] {
  const byValues = Map.groupBy(differences, (each) =>
    JSON.stringify([each.expected, each.received]),
  );
  return Array.from(byValues.values(), (same) => ({
    ...same[0]!,
    at: same.map(({ at }) => at).join(', '),
  }));
}
