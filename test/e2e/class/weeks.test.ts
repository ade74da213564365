// Several weeks that share their input files.
import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import {
  findPostgres,
  TestPostgres,
} from '../../../classroom/store/postgres/testing/start-postgres.ts';
import { reuseGradings } from '../../../classroom/testing/reuse-gradings.ts';
import { writeFiles, writeZip } from '../../../classroom/testing/write-archives.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { createTempDir } from '../../../learner/testing/temporary-course.ts';

reuseGradings();

const right = readFileSync(
  join(courseRoot, 'grader/answer-keys/start/warm-up/reference.ts'),
  'utf8',
);
const wrong = "export const chooseNode = () => 'nowhere';";
/** Ada is two days late. */
const roster = 'id,name,submitted\n1001,Ada Abel,2020-11-22 10:00\n1002,Ben Brandt,\n';
const withJoiner = `${roster}1003,Jo Lee,\n`;
const assignment = (title: string, fields = {}) =>
  JSON.stringify({
    title,
    exercises: { 'start/warm-up': 10 },
    due: '2020-11-20T23:59:00Z',
    late: { percentPerDay: 10 },
    ...fields,
  });
const files = ['--roster', 'roster.csv', '--assignment', 'week.json'];

let root: string;
const runIn = (out: string, command: string, ...args: string[]) => {
  const sandbox = ['grade', 'add'].includes(command) ? ['--sandbox', 'auto'] : [];
  return runCourseInProcess(root, ['class', command, ...args, ...sandbox, '--out', out]);
};
const run = (command: string, ...args: string[]) => runIn('results/week-01', command, ...args);
const add = (student: string, day = 21) =>
  run('add', student, 'warm-up.ts', '--submitted', `Nov ${day} at 10am`);
async function getTotals(out = 'results/week-01') {
  const { learners } = JSON.parse((await runIn(out, 'export', '--format', 'json')).out);
  return learners.map(({ total }: { total: number }) => total);
}

beforeEach(() => {
  root = createTempDir();
  writeFiles(root, {
    'roster.csv': roster,
    'week.json': assignment('Week 1'),
    'next.json': assignment('Week 2'),
    'in/1001/warm-up.ts': right,
    'in/1002/warm-up.ts': wrong,
    'warm-up.ts': right,
  });
});

describe("adding one student's work", () => {
  it('ignores every edit to the roster, the assignment and the submissions', async () => {
    await run('grade', 'in', ...files);
    writeFiles(root, {
      'roster.csv': withJoiner.replace('11-22', '11-23'),
      'week.json': assignment('Week 2', { late: { percentPerDay: 50 } }),
      'in/1001/warm-up.ts': wrong,
      'in/1002/warm-up.ts': right,
      'in/1003/warm-up.ts': right,
    });
    const { code, out } = await add('ben');
    expect([code, await getTotals()]).toEqual([0, [8, 9]]);
    expect(out).not.toContain('Ada');
    await run('add', 'ben', 'none');
    expect(await getTotals()).toEqual([8, 0]);
  });

  it('works in a copy that has none of the inputs, and keeps the earlier uploads', async () => {
    await run('grade', 'in', ...files);
    for (const name of ['in', 'roster.csv', 'week.json'])
      rmSync(join(root, name), { recursive: true });
    writeFiles(root, { 'warm-up.ts': wrong });
    expect([(await add('ada', 23)).code, await getTotals()]).toEqual([0, [0, 0]]);
    await run('add', 'ada', 'none');
    expect(await getTotals()).toEqual([8, 0]);
  });

  it("counts for the team, and leaves another student's question open", async () => {
    writeFiles(root, {
      'roster.csv':
        'id,name,team,Status\n1001,Ada Abel,,\n1002,Ben Brandt,T1,\n1003,Jo Lee,T1,\n1004,Li Wu,,withdrawn\n',
    });
    await run('grade', 'in', ...files, '--groups', 'teams');
    expect([(await add('jo')).code, await getTotals()]).toEqual([1, [10, 9, 9, null]]);
  });
});

describe('grading a week again', () => {
  const gradeNext = (...args: string[]) =>
    runIn(
      'results/week-02',
      'grade',
      'in',
      '--roster',
      'roster.csv',
      '--assignment',
      'next.json',
      ...args,
    );

  it("picks up a roster's edits, and lists the grades that appear and disappear", async () => {
    await run('grade', 'in', ...files);
    cpSync(join(root, 'results/week-01'), join(root, 'results/week-01-kim'), { recursive: true });
    writeFiles(root, { 'roster.csv': withJoiner });
    cpSync(join(root, 'in'), join(root, 'again'), { recursive: true });
    await runIn('results/week-01-kim', 'grade', 'again');
    const { out } = await run('grade', '--answer', 'new students=zero');
    expect(out).toContain('Jo Lee (1003): no grade -> 0 of 10');
    writeFiles(root, { 'roster.csv': roster });
    expect((await run('grade')).out).toContain('Jo Lee (1003): 0 of 10 -> no grade');
  });

  it('accepts an assignment from a pipe, which can only be read once', async () => {
    await run('grade', 'in', ...files);
    const script =
      '"$0" "$1" class grade --assignment <(cat week.json) --sandbox auto --out results/week-01';
    const args = ['-c', script, process.execPath, builtFile('course.js')];
    expect(spawnSync('bash', args, { cwd: root }).status).toBe(0);
  });

  async function checkReusedRoster(...options: string[]) {
    await run('grade', 'in', ...files, ...options);
    writeFiles(root, { 'roster.csv': withJoiner });
    await gradeNext(...options);
    expect(await run('grade', 'in', ...files)).toMatchObject({
      code: 2,
      err: expect.stringMatching(/results.week-02.*Jo Lee \(1003\) joined.*roster=saved/s),
    });
    await run('grade', '--answer', 'roster=saved');
    expect([(await run('grade', 'in', ...files)).code, await getTotals()]).toEqual([0, [8, 0]]);
    await run('grade', '--replace');
    expect(await getTotals()).toEqual([8, 0]);
    writeFiles(root, { 'roster.csv': withJoiner.replace('11-22', '11-21') });
    expect((await run('grade')).code).toBe(2);
    await run('grade', '--answer', 'roster=current');
    expect(await getTotals()).toEqual([9, 0, null]);
  }

  it('asks about a roster that a later week was graded with', () => checkReusedRoster());

  it.skipIf(!findPostgres())('asks the same if the weeks are in PostgreSQL', async () => {
    const server = await TestPostgres.start();
    await checkReusedRoster('--database', server.address).finally(() => server.destroy());
  });

  it("can keep its assignment and download after both were replaced by next week's", async () => {
    const download = (code: string) =>
      writeZip(
        join(root, 'all.zip'),
        { '1001/warm-up.ts': code, '1002/warm-up.ts': wrong },
        {},
        new Date('2020-11-25T12:00Z'),
      );
    await download(right);
    await run('grade', 'all.zip', ...files);
    await download(wrong);
    writeFiles(root, { 'week.json': assignment('Week 2') });
    expect((await run('grade')).err).toContain('--answer assignment=saved');
    expect((await run('grade', '--answer', 'assignment=saved')).err).toContain('download=saved');
    await run('grade', '--answer', 'assignment=saved', '--answer', 'download=saved');
    expect([(await run('grade')).code, await getTotals()]).toEqual([0, [8, 0]]);
  });

  it("doesn't lose work when its folder was refilled for another week", async () => {
    await run('grade', 'in', ...files);
    writeFiles(root, { 'in/1001/warm-up.ts': wrong });
    await gradeNext();
    expect((await run('grade')).err).toContain('the work that was graded for Ada Abel (1001).');
    expect((await run('grade', '--answer', 'download=saved')).code).toBe(2);
    expect(await getTotals()).toEqual([8, 0]);
    await run('grade', '--answer', 'download=current');
    expect(await getTotals()).toEqual([0, 0]);
  });
});

it("tells namesakes apart by Canvas's ids in a plain roster, and takes points as they're typed", async () => {
  writeFiles(root, {
    'roster.csv': 'id,name\n4103,Wei Chen\n4104,Wei Chen\n',
    'canvas/chenwei_4103_90001_warm-up.ts': wrong,
    'canvas/chenwei_4104_90002_warm-up.ts': right,
  });
  expect([(await run('grade', 'canvas', ...files)).code, await getTotals()]).toEqual([0, [0, 10]]);
  await run('override', '4103', 'warm-up', '6/12', '--reason', 'half');
  await run('override', '4104', 'Warm up', '7,5', '--reason', 'style');
  expect(await getTotals()).toEqual([5, 7.5]);
});

describe('a request before grading', () => {
  it("applies to its week's first run, and doesn't hold up the term", async () => {
    await run('extend', 'Abel', 'Sat 21 Nov', '--reason', 'flu');
    await run('excuse', 'ben');
    await runIn('results/week-02', 'extend', 'ada', '1 week');
    expect((await run('grade', 'in', ...files)).out).toContain(
      'before grading for Ada Abel (1001)',
    );
    expect(await getTotals()).toEqual([9, null]);
    expect((await run('history')).out).toContain('flu');
    await run('extend', 'ada', 'none');
    await run('grade');
    expect(await getTotals()).toEqual([8, null]);
    expect(await runIn('term', 'term', 'results/week-01', 'results/week-02')).toMatchObject({
      code: 0,
      out: expect.stringContaining("week-02 isn't graded yet"),
    });
  });

  it('is never lost to a typo', async () => {
    expect((await run('extend', 'ada', 'soon')).code).toBe(2);
    await run('extend', 'adda', '2d');
    await runIn('results/week-1', 'extend', 'ben', '2d');
    expect((await run('grade', 'in', ...files)).err).toContain('class extend adda none');
    await run('extend', 'adda', 'none');
    expect((await run('grade', 'in', ...files)).out).toMatch(/week-1 has a request .*ben/);
    for (const out of ['results', 'results/week1', 'week-01'])
      expect((await runIn(out, 'extend', 'ada', '2d')).err).toContain('results/week-01 does');
  });
});
