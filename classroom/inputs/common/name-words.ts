import { distance } from 'fastest-levenshtein';
import { normalizeId } from './normalize.ts';

/** Words that describe what was submitted rather than who submitted it. */
const assignmentWords =
  /^(?:week|lab|hw|homework|assignment|exercise|task|submission|solution|final|version|group|team|woche|blatt|abgaben?|aufgabe|ubung|uebung|gruppe|losung|loesung|semaine|devoir|groupe|semana|tarea|grupo|entrega)s?$/;

/** Words that `course hand-in`, browsers and timestamps add to file names. */
const fileWords = /^(?:hand|in|handin|previous|copy|late|v|am|pm|zip|ts)$/;

/** Checks whether a normalized word says what was submitted or when, rather than by whom. */
export function isGenericWord(word: string): boolean {
  return assignmentWords.test(word) || fileWords.test(word);
}

/**
 * Checks whether two names could be the same person's, meaning that they share a word: `Bill Gates`
 * matches `Gates, William` and Canvas's `gateswilliam`. Also returns true if there's nothing to
 * compare (no words, or different scripts).
 */
export function couldBeSamePerson(a: string, b: string): boolean {
  const wordsA = getNameWords(a);
  const wordsB = getNameWords(b);
  if (!wordsA.some((word) => wordsB.some((otherWord) => isLatin(word) === isLatin(otherWord))))
    return true;
  const isJoined = wordsA.length === 1 || wordsB.length === 1;
  return wordsA.some((word) =>
    wordsB.some((otherWord) => isSimilarWord(word, otherWord, isJoined)),
  );
}

/** Returns the words that could be part of a person's name, in lowercase and without accents. */
export function getNameWords(text: string): string[] {
  return normalizeId(text)
    .split(/[^\p{L}]+/u)
    .filter((word) => (word.length > 1 || !isLatin(word)) && !assignmentWords.test(word));
}

function isLatin(word: string): boolean {
  return /^[a-z]*$/.test(word);
}

/**
 * Checks whether two words differ by one letter at most, or one is a prefix of the other, like a
 * nickname. In a name without spaces, a suffix counts too.
 */
function isSimilarWord(a: string, b: string, isJoined: boolean): boolean {
  const [short, long] = a.length < b.length ? [a, b] : [b, a];
  if (short === long || (short.length > 3 && distance(short, long) < 2)) return true;
  if (isJoined) return long.startsWith(short) || long.endsWith(short);
  return short.length > 2 && long.startsWith(short);
}
