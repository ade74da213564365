import { describe, expect, it } from 'vitest';
import { parseMarkdown } from '../../content/typeset/parse.ts';
import { searchDocuments } from '../../presenter/search/search-documents.ts';
import { withMessages } from '../../text/messages.ts';
import type { Course } from './course.ts';
import { lessonPage } from './lesson-page.ts';
import { excerptAround } from './search/excerpt-around.ts';
import { listPassages, type Passage } from './search/passages.ts';
import { chinese as course, english } from './testing/courses.ts';
import { typeset } from './typeset.ts';

const link = (address: string) => `/${address}`;
const pageOf = (id: string, source: Course) =>
  withMessages(
    source.words.catalog,
    () =>
      lessonPage(source.lessons.find((lesson) => lesson.id === id)!, source).body(link, 'assets')
        .text,
  );

describe.each(course.lessons.filter(({ wording }) => wording))(
  'the Chinese page for $id',
  ({ id }) => {
    const translated = pageOf(id, course);
    const original = pageOf(id, english);

    it('has the same anchors and simulation links as the original', () => {
      const anchorPattern = /<h\d id="[^"]*"|#simulation\/[^"]*/g;
      expect(translated.match(anchorPattern)).toEqual(original.match(anchorPattern));
    });

    it('says that a model translated it, and shows More in Chinese', () => {
      expect(translated).toContain('由模型译自英文');
      expect(translated).toContain('<h2 id="more">延伸阅读</h2>');
    });
  },
);

it('renders the first frame of a core-path simulation in Chinese', () => {
  expect(pageOf('etcd/revisions', course)).toMatch(/"simulation-entry">.*<p>[^<]*。</);
});

it('shows a notice on an untranslated lesson and marks it as English', () => {
  const untranslated = { ...course, lessons: english.lessons };
  const html = pageOf('etcd/revisions', untranslated);
  expect(html).toMatch(/<article lang="en">.*lang="zh-CN">这一课还没有翻译.*Below is a store/s);
  expect(html).not.toContain('由模型译自英文');
});

it.each([
  ['一次[[监视]]，然后', 'popovertarget="term_watch">监视</button>，</span>然后'],
  ['```\n│键，a\n```', '<i>│</i><i class="wide">键</i><i class="wide">，</i>a'],
])('typesets %j', (source, expected) => {
  const context = { course, link, words: course.words, terms: new Set<never>() };
  expect(typeset(parseMarkdown(source)[0]!, context).text).toContain(expected);
});

const passages = listPassages(course);

it('finds a term by any of its names', () => {
  for (const query of ['退避', '回退', 'back-off'])
    expect((searchDocuments(passages, query)[0]!.doc as Passage).address).toBe(
      'glossary/#back-off',
    );
});

it.each(['Leader 选举', '领导者选举', '选主'])('finds the same lesson for %s', (query) => {
  const best = searchDocuments(passages, query).slice(0, 5);
  expect(best.map(({ doc }) => (doc as Passage).address)).toContain(
    'lessons/controllers/leader-election/',
  );
});

it('centers a search excerpt on the match in a long paragraph without spaces', () => {
  const shown = excerptAround(`${'节点很多，'.repeat(100)}租约${'节点很多，'.repeat(100)}`, '租约');
  expect(shown).toMatch(/^… .{60,80}租约.{150,190} …$/);
});

it.each([true, false])('links to the English if the translation is stale: %s', (isStale) => {
  const lesson = course.lessons.find(({ wording }) => wording)!;
  const lessons = [{ ...lesson, wording: { ...lesson.wording!, isStale } }];
  const notice = `../lessons/${lesson.id}/?language=en" hreflang="en">译文已过时`;
  expect(pageOf(lesson.id, { ...course, lessons }).includes(notice)).toBe(isStale);
});
