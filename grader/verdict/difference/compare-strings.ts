import { tryParseJson } from '../print-value.ts';
import { type Compare, type Difference, Excerpt } from './difference.ts';

/** Strings up to this length are shown in full. */
const maxShortChars = 60;
/** The minimum context shown before the point where two longer strings diverge. */
const contextChars = 15;

/** Compares two strings as JSON if possible, or else by line or by character. */
export function* compareStrings(
  at: string,
  expected: string,
  received: string,
  compare: Compare,
): Iterable<Difference> {
  const objects = [expected, received].map(tryParseJson);
  if (objects.every((each) => each !== undefined)) {
    const differences = [...compare(`JSON.parse(${at || 'text'})`, objects[0], objects[1])];
    if (differences.length > 0) {
      yield* differences;
      return;
    }
  }
  if (expected.includes('\n') || received.includes('\n'))
    yield* compareLines(at, expected, received, compare);
  else if (Math.max(expected.length, received.length) <= maxShortChars)
    yield { at, expected, received };
  else yield compareCharacters(at, expected, received);
}

function* compareLines(
  at: string,
  expected: string,
  received: string,
  compare: Compare,
): Iterable<Difference> {
  for (const difference of compare('', expected.split('\n'), received.split('\n'))) {
    // Index `[4]` is line 5.
    const line = difference.at.replace(/^\[(\d+)\]/, (_, index) => `line ${Number(index) + 1}`);
    yield { ...difference, at: at ? `${line} of ${at}` : line };
  }
}

function compareCharacters(at: string, expected: string, received: string): Difference {
  let index = 0;
  while (index < expected.length && expected[index] === received[index]) index += 1;
  // With no common prefix, just show the start of each string.
  if (index === 0) return { at, expected: truncate(expected), received: truncate(received) };
  const from = wordStart(expected, index - contextChars);
  const excerpt = (text: string) => {
    const end = wordEnd(text, from + maxShortChars);
    const shown = JSON.stringify(text.slice(from, end));
    return new Excerpt(`${from > 0 ? '... ' : ''}${shown}${end < text.length ? ' ...' : ''}`);
  };
  const where = `character ${index + 1}`;
  return {
    at: at ? `${where} of ${at}` : where,
    expected: excerpt(expected),
    received: excerpt(received),
  };
}

/** How much is shown of a string that has no prefix in common with the other. */
const maxPrefixChars = 150;

function truncate(text: string): string | Excerpt {
  const end = wordEnd(text, maxPrefixChars);
  return end < text.length ? new Excerpt(`${JSON.stringify(text.slice(0, end))} ...`) : text;
}

/** Excerpts only cut through words longer than this. */
const maxWordChars = 30;

function wordStart(text: string, at: number): number {
  if (at <= 0) return 0;
  const space = text.lastIndexOf(' ', at);
  return at - space > maxWordChars ? at : space + 1;
}

function wordEnd(text: string, at: number): number {
  const space = text.indexOf(' ', at);
  const end = space < 0 ? text.length : space;
  return end - at > maxWordChars ? at : end;
}
