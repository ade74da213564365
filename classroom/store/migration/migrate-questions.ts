// Earlier releases only recorded what a question was about in its text. These patterns match their
// wording, so they must not follow changes to today's.
import type { Question } from '../questions.ts';

const entryPattern = /^(?:Is "(.*)" another upload |Whose work is "(.*)"\? It isn't matched)/s;
const attemptPattern = /\d+ is "(.*?)"(?=, \d+ is "|\.$)/gs;
const valuePattern = / has "(.*?)"(?: struck through)?(?: and no work)?(?=, |\.$)/g;
/** A long question leaves out some values, and a formula without a result isn't quoted. */
const unquotedPattern = / and \d+ more\.$| has no result for /;

/** Gives each question the `basis` that its text describes. */
export function addBases(stored: readonly Question[]): readonly Question[] {
  if (stored.every(({ basis }) => basis !== undefined)) return stored;
  return stored.map((question) => ({ basis: parseBasis(question), ...question }));
}

function parseBasis({ about, text }: Question): string[] | null {
  if (about === 'owner') return parseEntry(text);
  if (about === 'attempt') return listMatches(text, attemptPattern).map(parseAttempt);
  if (about !== 'unread') return [];
  return unquotedPattern.test(text) ? null : [...new Set(listMatches(text, valuePattern))];
}

/** The entry's name is one part of the quoted path. */
function parseEntry(text: string): string[] {
  const [, upload, work] = entryPattern.exec(text) ?? [];
  return (upload ?? work)?.split('/') ?? [];
}

function parseAttempt(choice: string): string {
  return choice
    .replace(/^(.*), an earlier commit$/s, 'commit:$1')
    .replace(/^(.*), from another download$/s, 'kept:$1');
}

function listMatches(text: string, pattern: RegExp): string[] {
  return Array.from(text.matchAll(pattern), ([, match]) => match!);
}
