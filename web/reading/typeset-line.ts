import type { GlossaryEntry, Wording } from '../../content/index.ts';
import { itemsOf } from '../../learner/index.ts';
import type { Line, Meaning, Span } from '../../text/index.ts';
import { Markup, markup } from '../../text/index.ts';
import type { Link } from '../frame/layout.ts';
import type { Words } from '../frame/words.ts';
import type { Course } from './course.ts';
import { itemAddress } from './item-address.ts';
import { termAnchor } from './sections.ts';

/** What the typesetter knows about the page. */
export interface Setting {
  readonly course: Course;
  readonly link: Link;
  /** Those of the text's language, which can differ from the page's. */
  readonly words: Words;
  readonly wording?: Wording;
  /** Collects the terms that the page has to explain. */
  readonly terms: Set<GlossaryEntry>;
  /** The id of the simulation that the text speaks of. */
  readonly simulation?: string;
  /** The text is itself something to click, so it holds no term and no link. */
  readonly isControl?: boolean;
}

/** The element of each meaning. Null where the text looks like all others, or only screens use the meaning. */
const elements: Readonly<Record<Meaning, string | null>> = {
  strong: 'strong',
  emphasis: 'em',
  code: 'code',
  muted: 'del',
  key: 'kbd',
  match: 'mark',
  keyword: 'span',
  string: 'span',
  number: 'span',
  comment: 'span',
  type: 'span',
  name: 'span',
  term: null,
  link: null,
  title: null,
  heading: null,
  accent: null,
  pass: null,
  partial: null,
  fail: null,
  differs: null,
  warning: null,
  note: null,
  history: null,
  selected: null,
  border: null,
  focus: null,
  added: null,
  removed: null,
};

/** Text with its looks, its links and its terms. */
export function typesetLine(line: Line, setting: Setting): Markup {
  if (setting.isControl) return markup`${line.map(typesetSpan)}`;
  const spans = [...line];
  const pieces: Markup[] = [];
  while (spans.length > 0) pieces.push(takePiece(spans, setting));
  return markup`${pieces}`;
}

/** Text with its looks alone. */
export function typesetSpan({ text, as = [] }: Span): Markup {
  return as.reduceRight(wrap, text === '\n' ? markup`<br>` : markup`${text}`);
}

function wrap(inner: Markup, meaning: Meaning): Markup {
  const element = elements[meaning];
  if (element === 'span') return markup`<span class="${meaning}">${inner}</span>`;
  return element ? new Markup(`<${element}>${inner.text}</${element}>`) : inner;
}

function takePiece(spans: Span[], setting: Setting): Markup {
  const { href, as, text } = spans[0]!;
  if (href) {
    const end = spans.findIndex((span) => span.href !== href);
    return markup`<a href="${href}">${spans.splice(0, end < 0 ? spans.length : end).map(typesetSpan)}</a>`;
  }
  const own = typesetSpan(spans.shift()!);
  const term = as?.includes('term') && setting.course.glossary.find(text);
  if (term) return typesetTerm(own, term, takePunctuation(spans), setting);
  const item =
    as?.includes('code') && itemsOf(setting.course.outline).find(({ id }) => id === text);
  return item ? markup`<a href="${setting.link(itemAddress(item))}">${own}</a>` : own;
}

/** Browsers break a line behind a button, even before a comma. */
function takePunctuation(spans: Span[]): string {
  const [next] = spans;
  const signs = next && !next.as ? /^[\p{Term}\p{Pe}\p{Pf}]*/u.exec(next.text)![0] : '';
  if (signs) spans[0] = { text: next!.text.slice(signs.length) };
  return signs;
}

function typesetTerm(word: Markup, entry: GlossaryEntry, signs: string, { terms }: Setting) {
  terms.add(entry);
  return markup`<span class="unbroken"><button type="button" class="term" popovertarget="${termId(entry)}">${word}</button>${signs}</span>`;
}

/** The id of the box that explains a term. */
export function termId(entry: GlossaryEntry): string {
  return `term_${termAnchor(entry)}`;
}

/** A translated term has the English one beside it. */
export function termTitle({ term, original = term }: GlossaryEntry, { words }: Course): string {
  const isSame = term.toLowerCase() === original.toLowerCase();
  return isSame ? term : words.say('glossary.withOriginal', { term, original });
}
