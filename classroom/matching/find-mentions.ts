import type { RosterLearner } from '../assignment/roster-learner.ts';
import { foldId } from './fold.ts';
import type { People, RosterIndex } from './roster-index.ts';
import { namesIn } from './shared-name.ts';

/** What stands between separators in a folded text. */
export interface Word {
  readonly text: string;
  readonly start: number;
  readonly end: number;
  /** The separator before it. */
  readonly gap: string;
}

/** Neighbouring words that are an id, a login, an address or a whole name of the roster. */
export interface Mention {
  /** A `number` can be a date or a system's own, and a `word` can be any word. An `id` is nothing else. */
  readonly kind: 'name' | 'id' | 'number' | 'word';
  readonly text: string;
  readonly words: readonly Word[];
  readonly people: People;
}

/** Scripts without spaces stand directly beside numbers and Latin letters: `1025张三`. */
const unspaced = String.raw`[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Hangul}]`;
const word = new RegExp(
  String.raw`(?:(?=\p{L})${unspaced})+|(?:(?!${unspaced})[\p{L}\p{N}])+`,
  'gu',
);
const mostWords = 10;

export function splitWords(text: string): Word[] {
  const folded = foldId(text);
  let last = 0;
  return [...folded.matchAll(word)].map(({ 0: text, index: start }) => {
    const gap = folded.slice(last, start);
    last = start + text.length;
    return { text, start, end: last, gap };
  });
}

/** All mentions among some words, but for those inside a longer one: `Mary Ann Lee` does not mention Ann Lee. */
export function findMentions(index: RosterIndex, words: readonly Word[]): Mention[] {
  const all = words.flatMap((_, first) =>
    words
      .slice(first, first + mostWords)
      .flatMap((_, more) => readRun(index, words.slice(first, first + more + 1))),
  );
  return all.filter((one) => !all.some((other) => isInside(one, other) && !isMadeUp(other, all)));
}

/** Whether two mentions are different clues. */
export function areApart(one: Mention, other: Mention): boolean {
  return one.text !== other.text && !one.words.some((word) => other.words.includes(word));
}

function isInside(inner: Mention, { words }: Mention): boolean {
  return words.length > inner.words.length && inner.words.every((one) => words.includes(one));
}

/** Whether the words are just as well several clues of one learner: `Ann Lee` and her login `ott` read as `Ann Lee-Ott`. */
function isMadeUp(whole: Mention, all: readonly Mention[]): boolean {
  const parts = all.filter((one) => isInside(one, whole));
  const covers = (learner: RosterLearner) =>
    whole.words.every((word) =>
      parts.some((one) => one.people.has(learner) && one.words.includes(word)),
    );
  return parts.some(({ people }) =>
    [...people].some((one) => !whole.people.has(one) && covers(one)),
  );
}

function readRun(index: RosterIndex, words: readonly Word[]): Mention[] {
  const text = words.map((one, at) => (at > 0 ? one.gap : '') + one.text).join('');
  // A short number is that of a week, a day or a copy.
  if (/^(?:0*\d{1,2}|[a-z])$/.test(text)) return [];
  const byId = new Set([...index.likeIds.find(text), ...index.mailboxes.find(text)]);
  const named = index.names.find(words.map((one) => one.text).join(''));
  const byName = new Set([...named].filter(({ id, name }) => id !== name || / /.test(name)));
  const isOneWord = [...byName].some(({ name }) => /^[a-z]+$/.test(foldId(name)));
  const mentions: Mention[] = [
    { kind: kindOfId(text, byId), text, words, people: byId },
    { kind: isOneWord ? 'word' : 'name', text, words, people: byName },
  ];
  return mentions.filter(({ people }) => people.size > 0);
}

function kindOfId(text: string, people: People): Mention['kind'] {
  if (!/\p{L}/u.test(text)) return 'number';
  if (/\d.*\d.*\d|@/.test(text)) return 'id';
  // `aabel` of Ada Abel is no word, but `ada` and `abel` can be.
  const isMadeOfName = [...people].some(({ name }) => {
    const parts = namesIn(name).filter((part) => part.length > 2 && text.includes(part));
    return foldId(name) !== text && parts.length > 0 && !parts.includes(text);
  });
  return isMadeOfName ? 'id' : 'word';
}
