import { memoizeLast } from '../memoize-last.ts';
import type { ItemRef, SearchDocument } from '../ports/ports.ts';
import { parseQuery, type Query } from './parse-query.ts';
import { type Match, rankEntries } from './rank-entries.ts';
import { createSearchIndex } from './search-index.ts';

/** A lesson, exercise or glossary term that matches a query. */
export interface SearchResult {
  readonly doc: SearchDocument;
  /** The words that matched, normalized, in the forms that the excerpt and the title use. */
  readonly words: readonly string[];
  /** The paragraph that matches best. */
  readonly excerpt: string;
  /** The number of paragraphs that match equally well. */
  readonly matchCount: number;
  /** What was searched for instead, if the query had a typo. */
  readonly correctedQuery?: string;
  /** Whether the document lacks some of the query's words. */
  readonly isPartial: boolean;
  /**
   * What Enter opens. For a term, that's the first lesson that links to it, or else the first that
   * mentions it.
   */
  readonly opens: ItemRef | null;
  /** For a term, the name that the lesson in `opens` uses for it. */
  readonly name?: string;
}

const getIndex = memoizeLast(createSearchIndex);

/** A document that lacks some of the query's words is listed only among this many best results. */
const partialMatchRanks = 5;

/** Finds the documents that match a query, most relevant first. */
export const searchDocuments = memoizeLast(
  (documents: readonly SearchDocument[], text: string): readonly SearchResult[] => {
    const index = getIndex(documents);
    const query = parseQuery(text, index);
    return rankEntries(index, query)
      .filter((match, at) => !isPartial(match, query) || at < partialMatchRanks)
      .map((match) => toResult(match, query, documents));
  },
);

function isPartial({ keywordCount }: Match, { keywords }: Query): boolean {
  return keywordCount < keywords.length;
}

function toResult(match: Match, query: Query, documents: readonly SearchDocument[]): SearchResult {
  const { entry, bestParagraphs } = match;
  const { text, isCorrected, keywords } = query;
  const { doc, names, paragraphs, excerpts } = entry;
  // Among equally good paragraphs, prefer the words as typed to their inflections.
  const best =
    bestParagraphs.find((at) => paragraphs[at]!.includes(text)) ?? bestParagraphs[0] ?? 0;
  const words = [paragraphs[best], names[0]].flatMap((shown) =>
    keywords.flatMap(({ anywhere }) => shown?.match(anywhere)?.[0] ?? []),
  );
  return {
    doc,
    words: [...new Set(words)],
    excerpt: excerpts[best] ?? '',
    matchCount: bestParagraphs.length,
    correctedQuery: isCorrected ? text : undefined,
    isPartial: isPartial(match, query),
    ...findItemToOpen(doc, documents),
  };
}

function findItemToOpen(
  { kind, id, title, names = [title] }: SearchDocument,
  documents: readonly SearchDocument[],
): Pick<SearchResult, 'opens' | 'name'> {
  if (kind !== 'term') return { opens: { kind, id } };
  const lessons = documents.filter((other) => other.kind === 'lesson');
  for (const listForms of [termLinkForms, (name: string) => [name]]) {
    for (const name of names) {
      const forms = listForms(name.toLowerCase());
      const lesson = lessons.find(({ text }) => includesAny(text.toLowerCase(), forms));
      if (lesson) return { opens: { kind: 'lesson', id: lesson.id }, name };
    }
  }
  return { opens: null };
}

/**
 * Returns the `[[term]]` links for a name, including plurals. Matching only a prefix could find a
 * longer term.
 */
function termLinkForms(name: string): string[] {
  return ['', 's', 'es'].map((ending) => `[[${name}${ending}]]`);
}

function includesAny(text: string, words: readonly string[]): boolean {
  return words.some((word) => text.includes(word));
}
