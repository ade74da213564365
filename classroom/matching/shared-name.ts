import { distance } from 'fastest-levenshtein';
import { normalizeId } from './normalize.ts';

/** Words that tell what was handed in, not by whom. */
const things =
  /^(?:week|lab|hw|homework|assignment|exercise|task|submission|solution|final|version|group|team|woche|blatt|abgaben?|aufgabe|ubung|uebung|gruppe|losung|loesung|semaine|devoir|groupe|semana|tarea|grupo|entrega)s?$/;

/** Words that `course hand-in`, browsers and clocks put into the names of files. */
const fileWords = /^(?:hand|in|handin|copy|late|v|am|pm|zip|ts)$/;

/** Whether a folded word tells what was handed in, or when. */
export function isThing(word: string): boolean {
  return things.test(word) || fileWords.test(word);
}

/**
 * Whether two names can be one person's: they share a word, as `Bill Gates` and `Gates, William` do, or `gateswilliam`, which is
 * how Canvas writes it. True also where there is nothing to compare: no words, or words in different scripts.
 */
export function canBeOnePerson(one: string, other: string): boolean {
  const [ours, theirs] = [namesIn(one), namesIn(other)];
  if (!ours.some((word) => theirs.some((their) => isLatin(word) === isLatin(their)))) return true;
  const isJoined = ours.length === 1 || theirs.length === 1;
  return ours.some((word) => theirs.some((their) => isLike(word, their, isJoined)));
}

/** The words of a text that can be a person's names, in lower case and without accents. */
export function namesIn(text: string): string[] {
  return normalizeId(text)
    .split(/[^\p{L}]+/u)
    .filter((word) => (word.length > 1 || !isLatin(word)) && !things.test(word));
}

function isLatin(word: string): boolean {
  return /^[a-z]*$/.test(word);
}

/** The same word but for a letter, or the beginning of the other, such as a nickname; in a joined name also another part. */
function isLike(one: string, other: string, isJoined: boolean): boolean {
  const [short, long] = one.length < other.length ? [one, other] : [other, one];
  if (short === long || (short.length > 3 && distance(short, long) < 2)) return true;
  if (isJoined) return long.startsWith(short) || long.endsWith(short);
  return short.length > 2 && long.startsWith(short);
}
