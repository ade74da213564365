import { sum } from '../../platform/index.ts';
import type { Keyword, Query } from './parse-query.ts';
import type { IndexEntry, SearchIndex } from './search-index.ts';

/** What each sign of relevance is worth. A text that's full of the keywords earns up to 1. */
const weights = {
  inName: 0.6,
  wholeName: 1,
  together: 1,
  phraseWord: 0.5,
  insideWord: 0.3,
  repeat: 0.8,
};
/** Most queries are questions, which a lesson answers better than an exercise's brief. */
const kindWeights = { term: 1, lesson: 1, exercise: 0.75 };

export interface Match {
  readonly entry: IndexEntry;
  /** How many of the query's keywords the document contains. */
  readonly keywordCount: number;
  /** The indexes of the paragraphs that match best. */
  readonly bestParagraphs: readonly number[];
  readonly score: number;
}

/** Returns the documents that have any of the keywords, most relevant first. */
export function rankEntries({ entries, wholeLessons }: SearchIndex, query: Query): Match[] {
  const shares = weighByRarity(query.keywords, entries);
  const lessons = wholeLessons.map((entry) => matchEntry(entry, query, shares));
  const matches = entries
    .map((entry) => matchEntry(entry, query, shares))
    .filter(({ keywordCount }) => keywordCount > 0)
    .map((match) => ({ ...match, score: scoreInContext(match, lessons, query) }))
    .sort(byScore);
  return matches.map(demoteRepeat).sort(byScore);
}

function byScore(a: Match, b: Match): number {
  return b.score - a.score;
}

/** Keeps the sections of one lesson from crowding out everything else. */
function demoteRepeat(match: Match, rank: number, matches: readonly Match[]): Match {
  const { within } = match.entry.doc;
  if (!within) return match;
  const repeats = matches
    .slice(0, rank)
    .filter(({ entry: { doc } }) => (doc.within ?? doc.title) === within);
  return { ...match, score: match.score * weights.repeat ** repeats.length };
}

/**
 * A section counts for more in a relevant lesson. An introduction stands for its whole lesson if it
 * has at least half of the keywords.
 */
function scoreInContext(match: Match, lessons: readonly Match[], { keywords }: Query): number {
  const { doc } = match.entry;
  const lesson = lessons.find(({ entry }) => entry.doc === doc || entry.doc.title === doc.within);
  if (!lesson) return match.score;
  const standsForLesson = !doc.within && match.keywordCount >= keywords.length / 2;
  return standsForLesson ? lesson.score : (match.score + lesson.score) / 2;
}

/**
 * Returns each keyword's share of the query, by inverse document frequency. A word that the course
 * never uses, such as a Pod's name in a pasted error, gets none.
 */
function weighByRarity(keywords: readonly Keyword[], entries: readonly IndexEntry[]): number[] {
  const rarities = keywords.map((keyword) => {
    const count = entries.filter((entry) => contains(entry, keyword)).length;
    return count === 0 ? 0 : Math.log(1 + entries.length / (1 + count));
  });
  return rarities.map((rarity) => rarity / sum(rarities));
}

function contains({ doc, names, paragraphs }: IndexEntry, { text, anywhere }: Keyword): boolean {
  return [...names, ...paragraphs].some((each) => anywhere.test(each)) || isInId(doc.id, text);
}

function isInId(id: string, text: string): boolean {
  return text.includes('/') && id.includes(text);
}

function matchEntry(entry: IndexEntry, query: Query, shares: readonly number[]): Match {
  const { doc, names, paragraphs } = entry;
  const { keywords } = query;
  const average = (rate: (keyword: Keyword) => number) =>
    sum(keywords.map((keyword, at) => rate(keyword) * shares[at]!));
  const cover = (text: string) => average((keyword) => rateMatch(text, keyword));
  const coverages = paragraphs.map(cover);
  const bestCoverage = Math.max(0, ...coverages);
  const isVerbatim = [...names, ...paragraphs].some((text) => text.includes(query.text));
  const nameScores = names.map(
    (name) =>
      cover(name) * weights.inName +
      (cover(name) * getMatchedShare(name, keywords)) ** 2 * weights.wholeName,
  );
  const score =
    average((keyword) => saturate(sum(paragraphs.map((text) => rateMatch(text, keyword))))) +
    Math.max(...nameScores) +
    Math.max(bestCoverage, ...names.map(cover)) * weights.together +
    (isVerbatim ? (query.text.split(' ').length - 1) * weights.phraseWord : 0);
  const topic = keywords.map(({ text }) => text).join(' ');
  const isNamed = isInId(doc.id, topic) || (doc.kind === 'term' && names.includes(topic));
  return {
    entry,
    keywordCount: keywords.filter((keyword) => contains(entry, keyword)).length,
    bestParagraphs: coverages.flatMap((each, at) => (each > 0 && each === bestCoverage ? at : [])),
    score: isNamed ? Number.MAX_VALUE : score * kindWeights[doc.kind],
  };
}

function rateMatch(text: string, { anywhere, atWordStart }: Keyword): number {
  if (!anywhere.test(text)) return 0;
  return atWordStart.test(text) ? 1 : weights.insideWord;
}

/** Returns how much of a name the keywords make up, from 0 to 1. */
function getMatchedShare(name: string, keywords: readonly Keyword[]): number {
  const rest = keywords.reduce((text, { anywhere }) => text.replace(anywhere, ''), name);
  return 1 - rest.trim().length / name.length;
}

/** Maps a count to between 0 and 1, with diminishing returns, as BM25 does. */
function saturate(count: number): number {
  return count / (count + 3);
}
