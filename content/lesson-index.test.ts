import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { buildLessonIndex } from './build-lesson-index.ts';
import { readLessonHeads } from './lesson-heads.ts';
import { readLessonIndex } from './lesson-index.ts';
import { readIndexedHeads } from './read-indexed-heads.ts';
import { createLessonFolder, frontMatter } from './testing/lesson-folder.ts';

function buildIndex(): { root: string; lesson: string } {
  const root = createLessonFolder({
    'etcd/01-revisions/en.md': `${frontMatter}Hello.\n`,
    'etcd/01-revisions/zh.md': `${frontMatter.replace('Revisions', 'Revisions 修订')}你好\n`,
    'README.md': 'no lesson',
  });
  mkdirSync(join(root, 'dist'));
  buildLessonIndex(root);
  return { root, lesson: join(root, 'lessons/etcd/01-revisions/en.md') };
}

it('contains the front matter of every English lesson', () => {
  const { root } = buildIndex();
  expect(Object.values(readLessonIndex(root)).map(({ title }) => title)).toEqual(['Revisions']);
});

it('gives the same result as parsing the lessons', () => {
  const { root } = buildIndex();
  const heads = readLessonHeads(root);
  writeFileSync(join(root, 'dist/lesson-index.json'), 'not JSON');
  expect(readLessonHeads(root)).toEqual(heads);
});

it('is used instead of parsing the front matter', () => {
  const { root } = buildIndex();
  const path = join(root, 'dist/lesson-index.json');
  const text = JSON.stringify(readLessonIndex(root));
  writeFileSync(path, text.replaceAll('Revisions', 'From the index'));
  expect(readLessonHeads(root)[0]?.title).toBe('From the index');
});

it('is ignored for a lesson whose front matter has changed', () => {
  const { root, lesson } = buildIndex();
  const path = join(root, 'dist/lesson-index.json');
  writeFileSync(
    path,
    JSON.stringify(readLessonIndex(root)).replaceAll('Revisions', 'From the index'),
  );
  edit(lesson, 'title: Revisions', 'title: Revisions, edited');
  expect(readLessonHeads(root)[0]?.title).toBe('Revisions, edited');
});

it('provides all lesson heads on its own, or null if a lesson has changed', () => {
  const { root, lesson } = buildIndex();
  expect(readIndexedHeads(root)).toEqual(readLessonHeads(root));
  edit(lesson, 'title: Revisions', 'title: Revisions, edited');
  expect(readIndexedHeads(root)).toBeNull();
});

it('stays valid after a change below the front matter', () => {
  const { root, lesson } = buildIndex();
  appendFileSync(lesson, 'More.\n---\n');
  expect(readIndexedHeads(root)).toEqual(readLessonHeads(root));
});

function edit(file: string, find: string, replace: string): void {
  const text = readFileSync(file, 'utf8');
  expect(text).toContain(find);
  writeFileSync(file, text.replace(find, replace));
}
