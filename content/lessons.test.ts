import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { AuthorError } from '../exercises/validate-content.ts';
import { readLessonHeads } from './lesson-heads.ts';
import { measureLesson } from './lesson-size.ts';
import { readLessons } from './lessons.ts';
import { createLesson, createLessonFolder, frontMatter } from './testing/lesson-folder.ts';

const text = `${frontMatter}Hello.\n`;
const ids = (files: Readonly<Record<string, string>>) =>
  readLessons(createLessonFolder(files)).map(({ id }) => id);

describe('lessons', () => {
  it('are sorted in course order: by component, then by number', () => {
    const files = {
      'proxy/01-overview/en.md': text,
      'etcd/10-raft/en.md': text,
      'etcd/02-watch/en.md': text,
      'course/01-the-whole/en.md': text,
      'README.md': '',
    };
    expect(ids(files)).toEqual(['course/the-whole', 'etcd/watch', 'etcd/raft', 'proxy/overview']);
  });

  it('are an empty array if the course has none', () => {
    expect(readLessons(createLessonFolder({}))).toEqual([]);
  });

  it('have the fields from their front matter', () => {
    const source = [
      '---',
      'title: "Revisions: 1, 2, 3"',
      'summary: Every change has a number.',
      'minutes: 12',
      'sources:',
      '  - etcd v3.4.23 mvcc/kvstore.go',
      '  - {title: Raft, url: "https://raft.github.io/raft.pdf"}',
      'outdated:',
      '  - {was: etcd v2 API, now: etcd v3 API}',
      '---',
      'Two words.',
    ].join('\n');
    const root = createLessonFolder({ 'etcd/01-revisions/en.md': source });
    expect(readLessons(root)[0]).toMatchObject({
      id: 'etcd/revisions',
      component: 'etcd',
      number: 1,
      language: 'en',
      minutes: 12,
      title: 'Revisions: 1, 2, 3',
      summary: 'Every change has a number.',
      body: 'Two words.',
      sources: [
        { title: 'etcd v3.4.23 mvcc/kvstore.go' },
        { title: 'Raft', url: 'https://raft.github.io/raft.pdf' },
      ],
      outdated: [{ was: 'etcd v2 API', now: 'etcd v3 API' }],
      file: join(root, 'lessons/etcd/01-revisions/en.md'),
    });
  });

  it('are read in the requested language, falling back to English', () => {
    const root = createLessonFolder({
      'etcd/01-revisions/en.md': text,
      'etcd/01-revisions/zh.md': `---\ntitle: 版本号\nsummary: 概要\n---\n${'字，'.repeat(600)}${' word'.repeat(100)}`,
      'wording.zh.yaml': '{ name: 中文, notice: 译文, pace: { words: 100, characters: 200 } }',
      'etcd/02-watch/en.md': text,
    });
    const titles = readLessonHeads(root, 'zh').map(({ title, language }) => [title, language]);
    expect(titles).toEqual([
      ['版本号', 'zh'],
      ['Revisions', 'en'],
    ]);
    const [original] = readLessonHeads(root);
    expect(readLessonHeads(root, 'zh')[0]).toMatchObject({
      minutes: 4,
      sources: original!.sources,
    });
  });

  it('count only the words of their prose, not code, diagrams or quizzes', () => {
    const body = [
      '## Two words',
      '',
      'A **bold** `code` [[lease]] and a [link](https://x.y).',
      '',
      '- one',
      '- two',
      '',
      '```go',
      'not counted',
      '```',
      '',
      '| a | b |',
      '|---|---|',
      '| c | d e |',
    ].join('\n');
    expect(measureLesson(createLesson(body, 'lease: a time limit')).words).toBe(2 + 7 + 2 + 5);
  });
});

describe('an authoring error is reported for', () => {
  const cases: [string, Record<string, string>, RegExp][] = [
    [
      'an unknown component',
      { 'etdc/01-a/en.md': text },
      /etdc: is not a known component. Fix: use one of start, course, etcd,/,
    ],
    [
      'a misnamed directory',
      { 'etcd/1-a/en.md': text },
      /1-a: is not a valid name for a lesson folder. Fix: name it NN-name/,
    ],
    ['a missing English version', { 'etcd/01-a/zh.md': text }, /en\.md: is missing/],
    [
      'a duplicate number',
      { 'etcd/01-a/en.md': text, 'etcd/01-b/en.md': text },
      /01-b.*has the same number as .*01-a/,
    ],
    [
      'a duplicate name',
      { 'etcd/01-a/en.md': text, 'etcd/02-a/en.md': text },
      /02-a.*has the same name as .*01-a/,
    ],
    [
      'missing front matter',
      { 'etcd/01-a/en.md': '# Hello\n' },
      /front matter is missing. Fix: start the file with ---/,
    ],
    ['empty front matter', { 'etcd/01-a/en.md': '---\n---\nHello\n' }, /front matter is missing/],
    ['a missing field', { 'etcd/01-a/en.md': text.replace(/minutes.*\n/, '') }, /minutes/],
    [
      'an unknown field',
      { 'etcd/01-a/en.md': text.replace('minutes', 'author: me\nminutes') },
      /author/,
    ],
    [
      'an empty list of sources',
      { 'etcd/01-a/en.md': text.replace('[the manual]', '[]') },
      /sources.*list at least one source/,
    ],
    [
      'a malformed source',
      { 'etcd/01-a/en.md': text.replace('the manual', '{titel: x}') },
      /sources\.0.*write a string, or a title and url/,
    ],
    [
      'invalid YAML',
      { 'etcd/01-a/en.md': text.replace('title: ', 'title: a: ') },
      /front matter is not valid YAML: .* line 1/,
    ],
  ];
  it.each(cases)('%s', (_, files, message) => {
    const read = () => readLessons(createLessonFolder(files));
    expect(read).toThrow(AuthorError);
    expect(read).toThrow(message);
  });

  it('an empty lesson directory', () => {
    const root = createLessonFolder({ 'etcd/01-a/en.md': text });
    mkdirSync(join(root, 'lessons/etcd/02-b'));
    expect(() => readLessonHeads(root)).toThrow(/02-b\/en\.md: is missing/);
  });
});
