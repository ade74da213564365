import { appendFileSync, copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/index.ts';
import { smallWorkspace, temporaryFolder } from '../../learner/testing/temporary-course.ts';
import { course } from '../testing/course-process.ts';
import { savePage } from './built-page.ts';
import { builtWords } from './wording.ts';

it('a page never takes the place of what a person wrote, and is not saved twice', () => {
  const { workspace } = smallWorkspace();
  const first = join(workspace.dir, 'what-i-built.md');
  expect(savePage(workspace, 'page\n')).toBe('what-i-built.md');
  expect(savePage(workspace, 'page\n')).toBe('what-i-built.md');
  appendFileSync(first, 'my words\n');
  mkdirSync(join(workspace.dir, 'what-i-built-2.md'));
  expect(savePage(workspace, 'page\n')).toBe('what-i-built-3.md');
  expect(readFileSync(first, 'utf8')).toBe('page\nmy words\n');
});

it('a file that fails now, or has no verdict, claims no tests that it did not pass', () => {
  const failing = { lines: 10, tests: { passed: 3, all: 5 } };
  expect(builtWords.tests(failing)).toBe('3 of 5 tests');
  expect(builtWords.written('I', 1, [failing])).toContain('10 lines that pass 3 tests');
  expect(builtWords.written('I', 2, [failing, { lines: 5, tests: null }])).toMatch(/15 lines\.$/);
});

it('each part of the cluster says what it does', () => {
  const silent = readCatalog(courseRoot).filter(({ does, id }) => !does && id !== 'start/warm-up');
  expect(silent.map(({ id }) => id)).toEqual([]);
});

it('grade names the scene after a pass, and built then prints and saves the part', async () => {
  const folder = temporaryFolder();
  const { id, file, answerKey } = readCatalog(courseRoot).find(
    (each) => each.id === 'scheduler/node-resources-fit',
  )!;
  await course(folder, ['init']);
  expect(await course(folder, ['built'])).toMatchObject({ code: 2, out: '' });
  const path = join(folder, 'my-cluster', file);
  writeFileSync(path, 'export {};\n');
  expect((await course(folder, ['grade', id])).out).not.toContain('npx course scene');
  copyFileSync(join(answerKey, 'reference.ts'), path);
  expect((await course(folder, ['grade', id])).out).toContain(`npx course scene ${id}`);
  const { out } = await course(folder, ['built']);
  const lines = readFileSync(path, 'utf8').match(/^.*\S.*$/gm)!.length;
  expect(out).toContain(`[${file}](${file}), ${lines} lines |`);
  expect(out).toMatch(/The other \d+ components are the course's reference solutions/);
  await course(folder, ['built', '--save']);
  expect(readFileSync(join(folder, 'my-cluster', 'what-i-built.md'), 'utf8')).toBe(out);
});
