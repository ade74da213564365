import { getNameWords } from '../common/name-words.ts';
import { normalizeId } from '../common/normalize.ts';
import type { LearnerSet, RosterIndex } from './roster-index.ts';
import type { RosterLearner } from './roster-learner.ts';

/** A token between separators in normalized text. */
export interface Word {
  readonly text: string;
  readonly start: number;
  readonly end: number;
  /** The separator before the word. */
  readonly gap: string;
}

/** A run of adjacent words that matches an id, login, email address, name or team on the roster. */
export interface Mention {
  /**
   * A `number` might also be a date or a platform's internal id, and a `word` might be an ordinary
   * word. An `id` is unambiguous.
   */
  readonly kind: 'name' | 'id' | 'number' | 'word';
  readonly text: string;
  readonly words: readonly Word[];
  readonly learners: LearnerSet;
  readonly isTeam?: boolean;
}

/** Scripts without spaces can directly adjoin digits and Latin letters: `1025张三`. */
const unspaced = String.raw`[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{scx=Hangul}]`;
const word = new RegExp(
  String.raw`(?:(?=\p{L})${unspaced})+|(?:(?!${unspaced})[\p{L}\p{N}])+`,
  'gu',
);
const maxMentionWords = 10;

export function splitWords(text: string): Word[] {
  const normalized = normalizeId(text);
  let last = 0;
  return [...normalized.matchAll(word)].map(({ 0: text, index: start }) => {
    const gap = normalized.slice(last, start);
    last = start + text.length;
    return { text, start, end: last, gap };
  });
}

/**
 * Finds all mentions in `words`, except those inside a longer mention: `Mary Ann Lee` doesn't
 * mention Ann Lee.
 */
export function findMentions(index: RosterIndex, words: readonly Word[]): Mention[] {
  const all = words.flatMap((_, first) =>
    words
      .slice(first, first + maxMentionWords)
      .flatMap((_, more) => matchWords(index, words.slice(first, first + more + 1))),
  );
  return all.filter(
    (one) => !all.some((other) => isInside(one, other) && !isComposite(other, all)),
  );
}

/** Checks that two mentions have different text and share no words. */
export function areIndependent(a: Mention, b: Mention): boolean {
  return a.text !== b.text && !a.words.some((word) => b.words.includes(word));
}

function isInside(inner: Mention, { words }: Mention): boolean {
  return words.length > inner.words.length && inner.words.every((one) => words.includes(one));
}

/**
 * Checks whether a mention could also be several clues to another student: `Ann Lee` followed by
 * her login `ott` looks like `Ann Lee-Ott`.
 */
function isComposite(mention: Mention, all: readonly Mention[]): boolean {
  const parts = all.filter((one) => !one.isTeam && isInside(one, mention));
  const covers = (learner: RosterLearner) =>
    mention.words.every((word) =>
      parts.some((one) => one.learners.has(learner) && one.words.includes(word)),
    );
  return parts.some(({ learners }) =>
    [...learners].some((one) => !mention.learners.has(one) && covers(one)),
  );
}

function matchWords(index: RosterIndex, words: readonly Word[]): Mention[] {
  const text = words.map((one, at) => (at > 0 ? one.gap : '') + one.text).join('');
  // A short number is usually a week, a day or a copy counter.
  if (/^(?:0*\d{1,2}|[a-z])$/.test(text)) return [];
  const byId = new Set([...index.fuzzyIds.find(text), ...index.mailboxes.find(text)]);
  const named = index.names.find(words.map((one) => one.text).join(''));
  const byName = new Set([...named].filter(({ id, name }) => id !== name || / /.test(name)));
  const isOneWord = [...byName].some(({ name }) => /^[a-z]+$/.test(normalizeId(name)));
  const members = index.findTeam(text);
  const mentions: Mention[] = [
    { kind: classifyId(text, byId), text, words, learners: byId },
    { kind: isOneWord ? 'word' : 'name', text, words, learners: byName },
  ];
  // `team (2).zip` is a copy of `team.zip`.
  if (members.size > 0 && !/\(\d+$/.test(text)) {
    const kind = getNameWords(text).length > 1 ? 'name' : /\p{L}/u.test(text) ? 'word' : 'number';
    mentions.push({ kind, text, words, learners: members, isTeam: true });
  }
  return mentions.filter(({ learners }) => learners.size > 0);
}

function classifyId(text: string, learners: LearnerSet): Mention['kind'] {
  if (!/\p{L}/u.test(text)) return 'number';
  if (/\d.*\d.*\d|@/.test(text)) return 'id';
  // A login derived from a name, like `aabel` for Ada Abel, isn't an ordinary word, but `ada` and
  // `abel` might be.
  const isDerivedFromName = [...learners].some(({ name }) => {
    const parts = getNameWords(name).filter((part) => part.length > 2 && text.includes(part));
    return normalizeId(name) !== text && parts.length > 0 && !parts.includes(text);
  });
  return isDerivedFromName ? 'id' : 'word';
}

/** Lists the students whom a signature names beyond doubt, in its order. */
export function listSigners(index: RosterIndex, signature: string): RosterLearner[] {
  const certain = findMentions(index, splitWords(signature)).filter(
    ({ isTeam, learners }) => !isTeam && learners.size === 1,
  );
  // A login such as `ada` is a name of its own, but not as a word of a longer one.
  const isAlone = ({ text }: Mention): boolean =>
    normalizeId(signature)
      .split(/\s*(?:[,;&+]|\band\b)\s*/)
      .includes(text);
  // Next to a name, an id is about the same student, even if it's mistyped.
  const names = certain.filter(({ kind }) => kind === 'name');
  const signers =
    names.length > 0 ? names : certain.filter((one) => one.kind !== 'word' || isAlone(one));
  return [...new Set(signers.flatMap(({ learners }) => [...learners]))];
}
