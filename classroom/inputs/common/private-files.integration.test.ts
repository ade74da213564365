import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, readFileSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { reportSkipped } from '../../../test/support/report-skipped.ts';
import { writeFiles, writeZip } from '../../testing/write-archives.ts';

const canSwitchUser = process.getuid?.() === 0;
if (!canSwitchUser) reportSkipped('only root can read a class as another user');

let dir: string;
const run = (command: string) => runCourseInProcess(dir, ['class', ...command.split(' ')]);
const grade = (input = 'in') =>
  run(`grade ${input} --assignment week.json --sandbox auto --out results/week`);
const getMode = (path: string) => statSync(join(dir, path)).mode & 0o777;

beforeEach(() => {
  dir = createTempDir('private ');
  writeFiles(dir, {
    'week.json': JSON.stringify({ exercises: { 'start/warm-up': 10 } }),
    'in/ada/start/warm-up.ts': 'export const a = 1;',
  });
  mkdirSync(join(dir, 'results'));
  for (const path of ['.', 'results', 'week.json']) chmodSync(join(dir, path), 0o755);
});

describe.skipIf(process.platform === 'win32')("a class's files", () => {
  it.runIf(canSwitchUser)('can be read by their owner, but not by another user', async () => {
    await grade();
    await run('export --out results/week --format csv --to grades.csv');
    await run('export --out results/week --format json --to grades.json');
    await run('term results/week --out term');
    await run('term results/week --format csv --to term.csv');
    await run('extend ada 2d --reason illness --out results/next');
    const isReadableByOther = (path: string) =>
      spawnSync('cat', [join(dir, path)], { uid: 61_234, gid: 61_234, cwd: '/' }).status === 0;
    const files = [
      ...['class.db', 'index.html', 'feedback/ada.md'].map((name) => `results/week/${name}`),
      ...['grades.csv', 'grades.json', 'term/index.html', 'term.csv'],
      'results/next/before-grading.json',
    ];
    expect(files.filter((path) => readFileSync(join(dir, path)).length === 0)).toEqual([]);
    expect([...files, 'week.json'].filter(isReadableByOther)).toEqual(['week.json']);
  });

  it('are closed when they are next written, but not their parents', async () => {
    await grade();
    writeFiles(dir, { 'grades.csv': 'old' });
    for (const path of ['results/week', 'grades.csv']) chmodSync(join(dir, path), 0o755);
    await run('comment ada Hello --out results/week');
    await run('export --out results/week --format csv --to grades.csv');
    expect(['results/week', 'grades.csv', 'results'].map(getMode)).toEqual([0o700, 0o700, 0o755]);
  });

  it.each([
    'export --out results/week --format csv',
    'term results/week --format csv',
    'grade --out results/week --dry-run',
    'grade --out results/week --sandbox auto --preview',
  ])('are closed by `%s`, which only reads them', async (command) => {
    await grade();
    chmodSync(join(dir, 'results/week'), 0o755);
    expect(await run(command)).toMatchObject({ code: 0 });
    expect(getMode('results/week')).toBe(0o700);
  });

  it('include the download of a run that is rejected', async () => {
    await writeZip(join(dir, 'all.zip'), { 'ada/a.ts': 'a', 'ben/a.ts': 'b' });
    expect(await grade('all.zip --answer nothing=here')).toMatchObject({ code: 2 });
    expect(getMode('results/week')).toBe(0o700);
  });

  it('stay open to the group of a setgid parent', async () => {
    await grade();
    chmodSync(join(dir, 'results'), 0o2775);
    chmodSync(join(dir, 'results/week'), 0o775);
    await grade();
    expect(getMode('results/week')).toBe(0o770);
    symlinkSync('results/week', join(dir, 'link'));
    expect(await run('export --out link --format csv')).toMatchObject({ code: 0 });
    expect(getMode('results/week'), 'after a read through a link').toBe(0o770);
  });
});
