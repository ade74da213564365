// Combines two weeks into one term grade, using the same commands as a teacher.
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { startCourse, waitForExit } from './course-process.ts';

const dir = mkdtempSync(join(tmpdir(), 'term '));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const at = (path: string) => join(dir, path);
const run = (...args: readonly string[]) => waitForExit(startCourse('class', ...args));
const grade = (week: number, out: string, ...extraArgs: readonly string[]) =>
  run('grade', at(`in-${week}`), '--out', at(out), '--sandbox', 'auto', ...extraArgs);

it('keeps each week in its own directory and sums the weeks into a term grade', {
  timeout: 240_000,
}, async () => {
  const reference = join(courseRoot, 'grader/answer-keys/etcd/mvcc-store/reference.ts');
  const assignment = (title: string, weight: number) =>
    JSON.stringify({ title, weight, count: 'steps', exercises: ['etcd/mvcc-store'] });
  writeFiles(dir, {
    'in-1/assignment.json': assignment('Week 1', 3),
    'in-1/ada/etcd/mvcc-store.ts': readFileSync(reference, 'utf8'),
    'in-2/assignment.json': assignment('Week 2', 1),
    'in-2/ada/etcd/mvcc-store.ts': 'export class {',
  });
  const copied = 'etcd/mvcc-store, identical to a course solution: ada';
  expect((await grade(1, 'week-1')).out).toContain(copied);
  const override = (points: string) =>
    run('override', 'ada', 'etcd/mvcc-store', points, '--out', at('week-1'));
  expect([(await override('5')).code, (await override('none')).code]).toEqual([2, 0]);
  const rejected = await grade(2, 'week-1');
  expect([rejected.code, rejected.err]).toEqual([2, expect.stringContaining('add --replace')]);

  const term = ['term', at('week-1'), at('week-2'), '--format', 'csv', '--out', at('term')];
  const early = await run(...term);
  expect([early.code, early.out]).toEqual([1, expect.stringContaining('ungraded,,100,100')]);

  // A first run that's rejected leaves a store without a class.
  expect((await grade(2, 'week-2', '--answer', 'nothing=ignore')).code).toBe(2);
  expect(await run(...term)).toEqual(early);

  await grade(2, 'week-2');
  const done = await run(...term);
  expect([done.code, done.out]).toEqual([0, expect.stringContaining(',graded,75,100,75')]);
  const page = readFileSync(at('term/index.html'), 'utf8');
  expect(page).toContain(`Week 1: ${copied}`);
  const links = [...page.matchAll(/<a href="(.+?)"/g)].map(([, link]) => at(`term/${link}`));
  expect(links.map(existsSync)).toEqual([true, true, true, true]);

  writeFiles(dir, { 'own.csv': 'Login;Week 1 /20;Term\nada;;\n' });
  const gradebookFlags = ['--into', at('own.csv'), '--to', at('own.csv')];
  expect((await run('export', '--out', at('week-1'), ...gradebookFlags)).code).toBe(0);
  expect((await run('term', at('week-1'), at('week-2'), ...gradebookFlags)).code).toBe(0);
  expect(readFileSync(at('own.csv'), 'utf8')).toBe('Login;Week 1 /20;Term\nada;20;75\n');

  writeFiles(dir, { 'exam.csv': 'Login;Exam /20\nada;8,5\n' });
  const withExam = await run(...term, at('exam.csv'), '--weight', `${at('exam.csv')}=4`);
  expect([withExam.code, withExam.out]).toEqual([0, expect.stringContaining(',graded,58.75,')]);

  expect((await grade(2, 'week-1', '--replace')).code).toBe(0);
});
