import { describe, expect, it } from 'vitest';
import { listQuestions } from '../../content/lesson.ts';
import { unescapeEntities } from '../../content/markdown/prose.ts';
import { parseMarkdown } from '../../content/typeset/parse.ts';
import { getFullPath } from '../../learner/index.ts';
import { searchDocuments } from '../../presenter/search/search-documents.ts';
import { markup } from '../../text/markup.ts';
import { lessonAddress } from '../frame/addresses.ts';
import { createFrontPage } from '../front/page.ts';
import { listReadingPages } from './pages.ts';
import { listPassages, type Passage } from './search/passages.ts';
import { english as course } from './testing/courses.ts';
import { typeset } from './typeset.ts';

const link = (address: string) => `/${address}`;
const pages = new Map(
  [await createFrontPage(course), ...listReadingPages(course)].map((page) => [
    page.address,
    page.body(link, 'assets').text,
  ]),
);
const pageOf = (lesson: string) => pages.get(lessonAddress(lesson))!;
const capture = (html: string, pattern: RegExp) => [...html.matchAll(pattern)].map(([, x]) => x!);
const idsOf = (html: string) => capture(html, / id="([^"]*)"/g);
const textOf = (html: string) =>
  unescapeEntities(html.replace(/<pre [^>]*aria-label="([^"]*)">|<[^>]*>/g, '$1'));
const stripSyntax = (text: string) => text.replace(/[\s`*_|\\[\]"'-]/g, '');

/**
 * Splits Markdown into lines with the markup syntax removed. Deliberately shares no code with the
 * parser.
 */
function listLines(body: string): string[] {
  return body
    .replace(/^- id: .*\n {2}checkpoint: true(\n .*)+/gm, '')
    .replace(/^- id: .*\n {2}question: .*\n {2}bug:(\n .*)+/gm, '')
    .replace(/^(setup|tasks):.*|^ {4,}(predict|options|answer|do):.*/gm, '')
    .replace(/^ *(- instruction|result): /gm, '')
    .replace(/^```simulation\n.*|^ *```.*|^ *(- id|choices|correct):.*|^[|: -]+$/gm, '')
    .replace(/^ *(question|- text|why): (>-?$)?|^(alt:|#+|\$|>) |^ *\d+\. /gm, '')
    .replace(/\]\(http\S*\)/g, '')
    .split(/\n|(?<=\|)/);
}

it('lists every item in the sidebar once, by milestone', () => {
  const [sidebar] = capture(pageOf('etcd/watch'), /<nav class="side"(.*?)<\/nav>/gs);
  const ids = capture(sidebar!, / data-id="([^"]*)"/g);
  const path = getFullPath(course.outline).map(({ id }) => id);
  expect(ids).toEqual([...path, 'course/typescript']);
  const [json] = capture(sidebar!, /data-milestones="([^"]*)"/g);
  const milestones: { items: number[] }[] = JSON.parse(unescapeEntities(json!));
  expect(milestones.map(({ items }) => items.map((index) => ids[index]))).toEqual(
    course.outline.milestones.map(({ items }) => items.map(({ id }) => id)),
  );
});

describe.each(course.lessons)('the page for $id', (lesson) => {
  const html = pageOf(lesson.id);

  it('contains every line and block of the Markdown', () => {
    const text = stripSyntax(textOf(html));
    expect(listLines(lesson.body).filter((line) => !text.includes(stripSyntax(line)))).toEqual([]);
    for (const type of ['diagram', 'simulation', 'try'])
      expect(html.split(`class="${type}"`).length - 1).toBe(
        lesson.blocks.filter((block) => block.type === type).length,
      );
    for (const { url } of lesson.sources) {
      if (url) expect(html).toContain(markup`"${url}"`.text);
    }
  });

  it('lists quiz choices in the same order as the terminal', () => {
    const choices = listQuestions(lesson).flatMap((question) => question.choices);
    expect(capture(html, /class="choice (\w+)"/g)).toEqual(
      choices.map(({ correct }) => (correct ? 'right' : 'wrong')),
    );
  });

  it('has unique ids, a popover for every term, and no prompt to press p', () => {
    const ids = idsOf(html);
    expect(ids).toEqual([...new Set(ids)]);
    expect(ids).toEqual(expect.arrayContaining(capture(html, /popovertarget="([^"]*)"/g)));
    expect(html).not.toMatch(/press <code>p<\/code>/i);
  });
});

it('shows the first frame of a simulation, and links to it in the workbench', () => {
  const { sentences } = course.simulations.get('etcd/mvcc-store')!.initialState.moments[0]!;
  expect(pageOf('etcd/revisions')).toContain(markup`${sentences.join(' ')}`.text);
  expect(pageOf('etcd/revisions')).toContain('"/workbench.html#simulation/etcd/mvcc-store"');
});

it('links to mentioned lessons, and from a goal to the install instructions', () => {
  expect(pageOf('course/the-whole')).toContain(
    '<a href="/lessons/addons/overview/"><code>addons/overview</code></a>',
  );
  expect(pageOf('etcd/revisions')).toMatch(/Goals let you use .*href="\/\.\/#install"/);
});

it('links Next along the path', () => {
  const neighbors = (id: string) =>
    capture(pageOf(id), /class="(?:next|previous|later)" href="\/([^"]*)"/g);
  expect(neighbors('etcd/revisions')).toEqual([
    'workbench.html#etcd/mvcc-store',
    'workbench.html#apiserver/registry',
    'lessons/etcd/watch/',
  ]);
  expect(neighbors('etcd/overview')).toEqual([
    'lessons/etcd/transactions/',
    'lessons/addons/cascading-failures/',
  ]);
});

it.each([
  ['> [!WARNING]\n> Hot', '<strong>Warning</strong><p>Hot</p>'],
  ['> Said', '<blockquote><p>Said</p></blockquote>'],
  ['3. a\n   - [x] b', '<ol start="3"><li><p>a</p><ul><li class="checked"><p>b</p>'],
  ['| a |\n|--:|\n| 1 |', '<td style="text-align: right">1</td>'],
  ['[a `b`](https://c/) `<i>`', '<a href="https://c/">a <code>b</code></a> <code>&lt;i&gt;</code>'],
  ['```ts\nlet a\n\nb\n```', '<span class="keyword">let</span> a\n\nb'],
  ['a [[lease]], b', 'popovertarget="term_lease">lease</button>,</span> b'],
])('typesets %j', (source, expected) => {
  const context = { course, link, words: course.words, terms: new Set<never>() };
  expect(typeset(parseMarkdown(source)[0]!, context).text).toContain(expected);
});

describe('the search', () => {
  const passages = listPassages(course);
  const find = (query: string) =>
    searchDocuments(passages, query).map(({ doc }) => (doc as Passage).address);

  it('finds terms, lessons, sections and exercises, but not quiz answers', () => {
    expect(find('tombstone')[0]).toBe('glossary/#tombstone');
    expect(find('etcd/revisions')[0]).toBe('lessons/etcd/revisions/');
    expect(find('deletions and tombstones')[0]).toBe(
      'lessons/etcd/revisions/#deletions-and-tombstones',
    );
    expect(find('old changes are kept')[0]).toBe('workbench.html#etcd/mvcc-store');
    const fromQuiz = searchDocuments(passages, 'ConfigMap compaction 8000');
    expect(fromQuiz.filter(({ isPartial }) => !isPartial)).toEqual([]);
  });

  it("finds a lesson by a source's title, and opens the lesson instead of its sources", () => {
    const lesson = course.lessons.find(({ sources }) => sources.some(({ url }) => url))!;
    const found = find(lesson.sources.find(({ url }) => url)!.title);
    expect(found).toContain(lessonAddress(lesson.id));
    expect(found.filter((address) => address.endsWith('#sources'))).toEqual([]);
  });

  it('links only to anchors that exist', () => {
    const dead = passages.filter(({ address }) => {
      const [page, anchor = 'main'] = address.split('#');
      return page !== 'workbench.html' && !idsOf(pages.get(page!)!).includes(anchor);
    });
    expect(dead).toEqual([]);
  });
});
