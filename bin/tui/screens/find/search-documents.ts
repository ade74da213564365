import { foldForSearch, hasWideChar } from '../../../../text/index.ts';
import type { ItemRef, SearchDocument } from '../../ports.ts';
import { memoizeLast } from '../../text/memoize-last.ts';

/** A lesson, exercise or glossary term that matches a query. */
export interface SearchResult {
  readonly doc: SearchDocument;
  /** The normalized words of the query. */
  readonly words: readonly string[];
  /** The first matching paragraph. */
  readonly excerpt: string;
  /** The number of matching paragraphs. */
  readonly matchCount: number;
  /**
   * What Enter opens. For a term, that's the first lesson that links to it, or else the first that
   * mentions it.
   */
  readonly opens: ItemRef | null;
  /** For a term, the name that the lesson in `opens` uses for it. */
  readonly name?: string;
}

/**
 * Finds the documents that have all words of the query in one paragraph. Title and id matches come
 * first, and the rest follow in course order.
 */
export const searchDocuments = memoizeLast(
  (documents: readonly SearchDocument[], query: string): readonly SearchResult[] => {
    const results = findWords(documents, splitQuery(query));
    return results.length > 0 || !hasWideChar(query)
      ? results
      : findWords(documents, segment(query));
  },
);

function findWords(documents: readonly SearchDocument[], words: readonly string[]): SearchResult[] {
  if (words.length === 0) return [];
  const results = documents.flatMap((text) => searchDocument(text, words, documents) ?? []);
  const isInTitle = ({ doc }: SearchResult) => matchesName(doc, words);
  return [...results.filter(isInTitle), ...results.filter((result) => !isInTitle(result))];
}

/** Splits a query into words, for scripts that don't use spaces. */
function segment(query: string): string[] {
  const parts = new Intl.Segmenter('en', { granularity: 'word' }).segment(foldForSearch(query));
  return [...parts].filter(({ isWordLike }) => isWordLike).map((part) => part.segment);
}

/** Splits a query into lowercase, half-width words. */
export function splitQuery(query: string): string[] {
  return foldForSearch(query).split(/\s+/).filter(Boolean);
}

function searchDocument(
  doc: SearchDocument,
  words: readonly string[],
  documents: readonly SearchDocument[],
) {
  const paragraphs = paragraphsOf(doc);
  const hits = paragraphs.filter((paragraph) => includesAll(foldForSearch(paragraph), words));
  const matchesTitle = matchesName(doc, words);
  if (hits.length === 0 && !matchesTitle) return undefined;
  const excerpt = hits[0] ?? paragraphs[0] ?? '';
  return {
    doc,
    words,
    excerpt,
    matchCount: hits.length,
    ...findItemToOpen(doc, documents),
  };
}

function findItemToOpen(
  { kind, id, title, names = [title] }: SearchDocument,
  documents: readonly SearchDocument[],
): Pick<SearchResult, 'opens' | 'name'> {
  if (kind !== 'term') return { opens: { kind, id } };
  const lessons = documents.filter((other) => other.kind === 'lesson');
  for (const listForms of [termLinkForms, (name: string) => [name]])
    for (const name of names) {
      const forms = listForms(name.toLowerCase());
      const lesson = lessons.find(({ text }) => includesAny(text.toLowerCase(), forms));
      if (lesson) return { opens: { kind: 'lesson', id: lesson.id }, name };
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

/**
 * Returns whether the title, id or a name matches. The id's component only counts if the query has
 * a slash, so that `etcd` doesn't match every etcd item.
 */
function matchesName({ id, title, names = [] }: SearchDocument, words: readonly string[]): boolean {
  const name = words.some((word) => word.includes('/')) ? id : id.slice(id.indexOf('/') + 1);
  return [title, name, ...names].some((each) => includesAll(foldForSearch(each), words));
}

function includesAll(text: string, words: readonly string[]): boolean {
  return words.every((word) => text.includes(word));
}

function includesAny(text: string, words: readonly string[]): boolean {
  return words.some((word) => text.includes(word));
}

const paragraphs = new WeakMap<SearchDocument, readonly string[]>();

/**
 * Splits Markdown into plain-text paragraphs. Quizzes are skipped, since they'd give away their
 * answers.
 */
function paragraphsOf(doc: SearchDocument): readonly string[] {
  const cached = paragraphs.get(doc);
  if (cached) return cached;
  const parsed = doc.text
    .replace(/^```quiz\n[\s\S]*?^```$/gm, '')
    .replace(/^```.*$/gm, '')
    .split(/\n\s*\n|\n(?=\s*(?:[-*|]|\d+\.)\s)/)
    .map(stripMarkdown)
    .filter(Boolean);
  paragraphs.set(doc, parsed);
  return parsed;
}

function stripMarkdown(paragraph: string): string {
  return paragraph
    .replace(/^\s*(?:[#>*-]+|\d+\.)\s+/, '')
    .replace(/\[\[([^\]]*)\]\]/g, '$1')
    .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/\*\*|`|^alt:/g, '')
    .replace(/\s+/g, ' ')
    .trim();
}
