import { foldForSearch, hasWide } from '../../../../text/index.ts';
import type { ItemRef, SearchDocument } from '../../ports.ts';
import { rememberLast } from '../../text/remember-last.ts';

/** A lesson, an exercise or a term in which all words of a query stand together. */
export interface Found {
  readonly text: SearchDocument;
  /** The words of the query, as they were looked for. */
  readonly words: readonly string[];
  /** The paragraph that is shown: the first one found. */
  readonly excerpt: string;
  /** How many paragraphs hold the words. */
  readonly places: number;
  /** What Enter opens; for a term the first lesson that marks it, else the first that holds it. */
  readonly opens: ItemRef | null;
  /** Of a term: the one of its names that this lesson has. */
  readonly name?: string;
}

/** What holds all words of a query in one paragraph: first where the title or the id does, then in the course's order. */
export const findInTexts = rememberLast(
  (texts: readonly SearchDocument[], query: string): readonly Found[] => {
    const found = findWords(texts, wordsOf(query));
    return found.length > 0 || !hasWide(query) ? found : findWords(texts, segment(query));
  },
);

function findWords(texts: readonly SearchDocument[], words: readonly string[]): Found[] {
  if (words.length === 0) return [];
  const found = texts.flatMap((text) => findInText(text, words, texts) ?? []);
  const isInTitle = ({ text }: Found) => isNamed(text, words);
  return [...found.filter(isInTitle), ...found.filter((one) => !isInTitle(one))];
}

/** The words of a script that puts no blanks between them. */
function segment(query: string): string[] {
  const parts = new Intl.Segmenter('en', { granularity: 'word' }).segment(foldForSearch(query));
  return [...parts].filter(({ isWordLike }) => isWordLike).map((part) => part.segment);
}

/** The words of a query, in lower case and half-width. */
export function wordsOf(query: string): string[] {
  return foldForSearch(query).split(/\s+/).filter(Boolean);
}

function findInText(
  text: SearchDocument,
  words: readonly string[],
  all: readonly SearchDocument[],
) {
  const paragraphs = paragraphsOf(text);
  const hits = paragraphs.filter((paragraph) => holdsAll(foldForSearch(paragraph), words));
  const titled = isNamed(text, words);
  if (hits.length === 0 && !titled) return undefined;
  const excerpt = hits[0] ?? paragraphs[0] ?? '';
  return { text, words, excerpt, places: hits.length, ...findItemToOpen(text, all) };
}

function findItemToOpen(
  { kind, id, title, names = [title] }: SearchDocument,
  all: readonly SearchDocument[],
): Pick<Found, 'opens' | 'name'> {
  if (kind !== 'term') return { opens: { kind, id } };
  const lessons = all.filter((other) => other.kind === 'lesson');
  for (const listForms of [listMarks, (name: string) => [name]])
    for (const name of names) {
      const forms = listForms(name.toLowerCase());
      const lesson = lessons.find(({ text }) => holdsAny(text.toLowerCase(), forms));
      if (lesson) return { opens: { kind: 'lesson', id: lesson.id }, name };
    }
  return { opens: null };
}

/** The whole mark, in the plural too: its beginning alone may belong to a longer term. */
function listMarks(name: string): string[] {
  return ['', 's', 'es'].map((ending) => `[[${name}${ending}]]`);
}

/** An id counts without its component, unless the query has a slash: `etcd` must not find all that is in etcd. */
function isNamed({ id, title, names = [] }: SearchDocument, words: readonly string[]): boolean {
  const name = words.some((word) => word.includes('/')) ? id : id.slice(id.indexOf('/') + 1);
  return [title, name, ...names].some((each) => holdsAll(foldForSearch(each), words));
}

function holdsAll(text: string, words: readonly string[]): boolean {
  return words.every((word) => text.includes(word));
}

function holdsAny(text: string, words: readonly string[]): boolean {
  return words.some((word) => text.includes(word));
}

const paragraphs = new WeakMap<SearchDocument, readonly string[]>();

/** The prose of a Markdown text without its marks. A quiz is left out: it would give its answers away. */
function paragraphsOf(text: SearchDocument): readonly string[] {
  const known = paragraphs.get(text);
  if (known) return known;
  const cut = text.text
    .replace(/^```quiz\n[\s\S]*?^```$/gm, '')
    .replace(/^```.*$/gm, '')
    .split(/\n\s*\n|\n(?=\s*(?:[-*|]|\d+\.)\s)/)
    .map(withoutMarks)
    .filter(Boolean);
  paragraphs.set(text, cut);
  return cut;
}

function withoutMarks(paragraph: string): string {
  return paragraph
    .replace(/^\s*(?:[#>*-]+|\d+\.)\s+/, '')
    .replace(/\[\[([^\]]*)\]\]/g, '$1')
    .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/\*\*|`|^alt:/g, '')
    .replace(/\s+/g, ' ')
    .trim();
}
