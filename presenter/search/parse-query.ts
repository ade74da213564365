import { foldForSearch, hasWideChar } from '../../text/index.ts';
import type { SearchIndex } from './search-index.ts';
import { shortNames } from './short-names.ts';
import type { Vocabulary } from './vocabulary.ts';

/** A word to search for, with its inflections. */
export interface Keyword {
  readonly text: string;
  /** Also matches inside a longer word, such as "affinity" in "nodeaffinity". */
  readonly anywhere: RegExp;
  readonly atWordStart: RegExp;
}

export interface Query {
  /** The normalized query, with any typos corrected. */
  readonly text: string;
  readonly isCorrected: boolean;
  readonly keywords: readonly Keyword[];
}

/** Words that phrase a question without saying what it's about. */
const stopWords: ReadonlySet<string> = new Set(
  `a about am an and are aren't at be been being between but by can can't cannot could did didn't
  difference do does doesn't don't each explain for from get gets getting had happen happens has
  have how i if in into is isn't it its k8s keep keeps kubernetes me mean means my not of on or other
  please should so still stuck that the their there this to use versus vs was we what what's when
  where which who why will with won't would you your
  为什么 为何 什么 怎么 怎么办 怎样 如何 哪些 哪个 区别 工作 一直 处于 一个 我的
  的 了 和 与 是 在 吗 呢 被 把 我 会`.split(/\s+/),
);

/** A shorter word is unlikely to be several words that are written as one. */
const minCompoundLength = 6;

/** Extracts the keywords from what somebody typed, which may be a question and may have typos. */
export function parseQuery(query: string, { vocabulary, aliases }: SearchIndex): Query {
  const folded = foldForSearch(query).replaceAll('’', "'").trim();
  const text = folded.replace(/[a-z\d']+/g, (word) =>
    stopWords.has(word) || shortNames.has(word) ? word : (vocabulary.correct(word) ?? word),
  );
  // "Work" is filler in "how do Services work", but not in "work queue".
  const words = splitAtAliases(text.replace(/ work(?:s|ing)?\??$/, ''), [
    ...aliases.keys(),
  ]).flatMap((chunk) => (aliases.has(chunk) ? chunk : splitChunk(chunk, vocabulary)));
  const joined = joinCompounds(words, vocabulary);
  const topical = joined.filter((word) => !isStopWord(word));
  const keywords = [...new Set(topical.length > 0 ? topical : joined)].map((word) =>
    toKeyword(word, vocabulary, aliases.get(word)),
  );
  return { text, isCorrected: text !== folded, keywords };
}

/** A count, such as "0/3" in a pasted error, says nothing about the topic. */
function isStopWord(word: string): boolean {
  return stopWords.has(word) || isLoneCharacter(word) || /^\d\d?(?:\/\d+)?$/.test(word);
}

/** A Chinese character that's no part of a word is nearly always a particle or a pronoun. */
function isLoneCharacter(word: string): boolean {
  return word.length === 1 && hasWideChar(word);
}

/**
 * Splits text at spaces and around aliases, which word segmentation would break up. An alias of one
 * or two characters is too often part of another word.
 */
function splitAtAliases(text: string, aliases: readonly string[]): string[] {
  const alias = aliases.find((each) => each.length > 2 && text.includes(each));
  if (!alias) return text.split(/\s+/);
  return text
    .split(alias)
    .flatMap((part) => [alias, ...splitAtAliases(part, aliases)])
    .slice(1);
}

/** Keeps an id or a phrase whole if the course has it, and otherwise splits it into words. */
function splitChunk(chunk: string, vocabulary: Vocabulary): string[] {
  const bare = chunk.replace(/^["'`“‘(]+|(?:'s)?["'`”),.:;!?]*$/g, '') || chunk;
  if (vocabulary.has(bare)) return bare ? [bare] : [];
  const parts = new Intl.Segmenter('en', { granularity: 'word' }).segment(
    bare.replaceAll('.', ' '),
  );
  return [...parts].filter(({ isWordLike }) => isWordLike).map(({ segment }) => segment);
}

function joinCompounds(words: readonly string[], vocabulary: Vocabulary): string[] {
  const [first, second] = words;
  if (!first) return [];
  return second && !stopWords.has(first) && isOneWord(first, second, vocabulary)
    ? [first + second, ...joinCompounds(words.slice(2), vocabulary)]
    : [first, ...joinCompounds(words.slice(1), vocabulary)];
}

/** Word segmentation breaks technical words that it doesn't know, like 镜像, into characters. */
function isOneWord(first: string, second: string, vocabulary: Vocabulary): boolean {
  return [first, second].every(isLoneCharacter)
    ? !stopWords.has(second) && vocabulary.has(first + second)
    : vocabulary.isCompound(first, second);
}

function toKeyword(
  word: string,
  vocabulary: Vocabulary,
  synonyms: readonly string[] = [],
): Keyword {
  const text = shortNames.get(word) ?? word;
  const wholeWords = [
    ...vocabulary.listForms(text),
    ...(text === word ? [] : [`${word}s?`]),
    ...(isPossibleCompound(text) ? [`${[...text].join('[ -]?')}s?`] : []),
  ];
  const source = [
    ...[text, ...synonyms].map(RegExp.escape),
    ...wholeWords.map((pattern) => `\\b${pattern}\\b`),
  ].join('|');
  const boundary = /^\w/.test(text) ? '\\b' : '';
  return {
    text,
    anywhere: new RegExp(source),
    atWordStart: new RegExp(`${boundary}(?:${source})`),
  };
}

/** Prose may spell a name like "nodeport" with spaces or hyphens. */
function isPossibleCompound(word: string): boolean {
  return word.length >= minCompoundLength && /^[a-z]+$/.test(word);
}
