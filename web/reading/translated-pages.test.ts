import { describe, expect, it } from 'vitest';
import { searchDocuments } from '../../bin/tui/screens/find/search-documents.ts';
import { parseMarkdown } from '../../content/typeset/parse.ts';
import { readCourseFiles } from '../course-files.ts';
import { type Course, readCourse } from './course.ts';
import { lessonPage } from './lesson-page.ts';
import { listPassages, type Passage } from './search/passages.ts';
import { shorten } from './search/shorten.ts';
import { typeset } from './typeset.ts';

const english = await readCourse();
const course = await readCourse('zh-CN', english);
const link = (address: string) => `/${address}`;
const pageOf = (id: string, of: Course) =>
  lessonPage(of.lessons.find((lesson) => lesson.id === id)!, of).body(link, 'assets').text;

describe.each(course.lessons.filter(({ wording }) => wording))(
  'the Chinese page of $id',
  ({ id }) => {
    const [own, original] = [pageOf(id, course), pageOf(id, english)];

    it("has the original's anchors and links to simulations", () => {
      const places = /<h\d id="[^"]*"|#simulation\/[^"]*/g;
      expect(own.match(places)).toEqual(original.match(places));
    });

    it('says that a model translated it, and shows More in Chinese', () => {
      expect(own).toContain('由模型译自英文');
      expect(own).toContain('<h2 id="more">延伸阅读</h2>');
    });
  },
);

it('a lesson that is not translated says so, and is marked as English', () => {
  const untranslated = { ...course, lessons: english.lessons };
  const html = pageOf('etcd/revisions', untranslated);
  expect(html).toMatch(/<article lang="en">.*lang="zh-CN">这一课还没有翻译.*>Open<\/a> a store/s);
  expect(html).not.toContain('由模型译自英文');
});

it.each([
  ['按 `p` 打开一个存储。', 'target="workbench">打开</a>一个存储。'],
  ['先按 `p`，再按空格键。', 'target="workbench">打开模拟</a>，再按空格键。'],
  ['一次[[监视]]，然后', 'popovertarget="term_watch">监视</button>，</span>然后'],
  ['```\n│键，a\n```', '<i>│</i><i class="wide">键</i><i class="wide">，</i>a'],
])('typesets %j', (source, expected) => {
  const setting = { course, link, words: course.words, terms: new Set<never>(), simulation: 'a/b' };
  expect(typeset(parseMarkdown(source)[0]!, setting).text).toContain(expected);
});

it('the search finds a term by each of its names', () => {
  const passages = listPassages(course);
  for (const query of ['退避', '回退', 'back-off'])
    expect((searchDocuments(passages, query)[0]!.doc as Passage).address).toBe(
      'glossary/#back-off',
    );
});

it('a result shows the place of the word in a long paragraph without blanks', () => {
  const shown = shorten(`${'节点很多，'.repeat(100)}租约${'节点很多，'.repeat(100)}`, '租约');
  expect(shown).toMatch(/^… .{60,80}租约.{150,190} …$/);
});

it('the English workbench loads no translation', () => {
  const listChinese = (language: string) =>
    Object.keys(readCourseFiles(language)).filter((path) => path.includes('zh-CN'));
  expect(listChinese('en')).toEqual([]);
  expect(listChinese('zh-CN')).toContain('exercises/start/warm-up/brief.zh-CN.md');
});
