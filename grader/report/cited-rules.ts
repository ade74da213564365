// Suites cite the brief's rules at the end of a test's name, or in a failure's note.
import type { TestResult } from '../verdict/record.ts';

const citation = String.raw`[Rr]ules? (\d+(?:(?:, | and | to )\d+)*)`;
const inName = new RegExp(String.raw` \(${citation}\)$`);
const leading = new RegExp(String.raw`^${citation}(?:[:;.]\s+|\.?$)`, 'm');
const trailing = new RegExp(String.raw`, ${citation}(?=\.?$)`, 'm');
const anywhere = new RegExp(String.raw`\b${citation}`);

/**
 * Returns the numbers of the rules that a test cites, in the suite's order. The note takes
 * precedence over the name, because it's about one specific case.
 */
export function listCitedRules({ name, message }: TestResult): number[] {
  const cited =
    leading.exec(message) ?? trailing.exec(message) ?? inName.exec(name) ?? anywhere.exec(message);
  // Learner code can put any text into a message, so a range has at most two digits.
  return [...(cited?.[1] ?? '').matchAll(/\b(\d\d?)\b(?: to (\d\d?)\b)?/g)].flatMap(
    ([, first, last = first]) =>
      Array.from({ length: Number(last) - Number(first) + 1 }, (_, i) => Number(first) + i),
  );
}

/** Returns whether the suite has named the rules that this very case breaks. */
export function citesRulesInNote({ message }: TestResult): boolean {
  return leading.test(message);
}

export function stripRulesFromName(name: string): string {
  return name.replace(inName, '');
}

export function stripRulesFromNote(note: string): string {
  return note.replace(leading, '').replace(trailing, '');
}
