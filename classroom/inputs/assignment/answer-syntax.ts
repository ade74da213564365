// How answers are written, compared and combined.
import { escapeControlChars } from '../../../text/index.ts';
import { ClassInputError } from '../common/class-input-error.ts';

/** An answer as the teacher typed it. */
type TypedAnswer = readonly [subject: string, answer: string];

/** Matches an answer that only applies to specific values: `excused:withdrawn,assistant`. */
export const valueListPattern = /^([a-z]+):(.*)$/s;

/**
 * Merges in an answer. Value lists accumulate, except that a new `excused` list replaces the old
 * one. A plain `ignore` replaces everything.
 */
export function addAnswer(earlier: string[], answer: string): string[] {
  const getSlot = (text: string) =>
    text.startsWith('excused:') ? 'excused' : valueListPattern.test(text) ? text : 'general';
  return [
    ...earlier.filter((existing) => answer !== 'ignore' && getSlot(existing) !== getSlot(answer)),
    answer,
  ];
}

/** Throws ClassInputError if an answer replaces another one from the same command. */
export function rejectConflicts(given: readonly TypedAnswer[]): void {
  for (const group of Map.groupBy(given, ([subject]) => normalize(subject)).values()) {
    const kept = group.map(([, answer]) => answer).reduce(addAnswer, []);
    // A longer list may repeat an earlier one.
    const isKept = (answer: string) => kept.some((one) => `${one},`.startsWith(`${answer},`));
    const lost = group.find(([, answer]) => !isKept(answer));
    if (lost)
      throw new ClassInputError(
        `The answer "${lost.join('=')}" has no effect, because a later --answer for "${lost[0]}" replaces it.`,
        'Remove one of the two, or list all values in one answer.',
      );
  }
}

/** Returns the values that an answer lists, or an empty string for a general answer. */
export function getValues(answer: string): string {
  return valueListPattern.exec(answer)?.[2] ?? '';
}

/** Checks whether a list has a value. It can't be split, because values may contain commas. */
export function listsValue(values: string, value: string): boolean {
  return normalizeList(values).includes(normalizeList(value));
}

/** Returns what is left of a list without the `known` values. */
export function listOtherValues(values: string, known: readonly string[]): string[] {
  const parts = new Set(known.flatMap((value) => normalizeList(value).split(',')));
  return values
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '' && !parts.has(normalize(part)));
}

function normalizeList(values: string): string {
  return `,${normalize(values).replace(/ ?, ?/g, ',')},`;
}

/** Normalizes a subject or a value, so that case and spacing don't matter. */
export function normalize(text: string): string {
  return escapeControlChars(text).normalize('NFKC').trim().replace(/\s+/g, ' ').toLowerCase();
}
