import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { reuseGradings } from '../../../classroom/testing/reuse-gradings.ts';
import { writeFiles, writeTarGz, writeZip } from '../../../classroom/testing/write-archives.ts';
import { courseRoot } from '../../../grader/course-root.ts';

reuseGradings();

const referenceSource = readFileSync(
  join(courseRoot, 'grader/answer-keys/start/warm-up/reference.ts'),
  'utf8',
);
const assignment = {
  title: 'Week 1',
  exercises: { 'start/warm-up': 10 },
  due: '2020-11-20T23:59:00+01:00',
  late: { percentPerDay: 10 },
};
const roster = `id,name,email,login,submitted
ada,Ada Abel,ada@example.org,aabel,2020-11-22T09:00:00Z
ben,Ben Berg,ben@example.org,bberg,2020-11-20T09:00:00Z
`;
const submissions = { 'ada/warm-up.ts': referenceSource, 'ben/warm-up.ts': referenceSource };
const fileFlags = ['--roster', 'roster.csv', '--assignment', 'week.json'];

let root: string;
const at = (path: string) => join(root, path);
const run = (...args: string[]) => runCourseInProcess(root, ['class', ...args, '--out', 'results']);
const grade = (...args: string[]) => run('grade', ...args, '--sandbox', 'auto');
async function getTotals(): Promise<Record<string, number | null>> {
  const { learners } = JSON.parse((await run('export', '--format', 'json')).out);
  return Object.fromEntries(
    learners.map((one: { id: string; total: number }) => [one.id, one.total]),
  );
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'week '));
  writeFiles(root, { 'roster.csv': roster, 'week.json': JSON.stringify(assignment) });
  writeFiles(at('in'), submissions);
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

describe('a week that has already been graded', () => {
  beforeEach(async () => {
    expect(await grade('in', ...fileFlags)).toMatchObject({ code: 0 });
  });

  it("regrades with the current roster and assignment files, or the saved copies if they're missing", async () => {
    expect((await grade()).out).toContain('Using in, roster roster.csv, assignment week.json.');
    expect(await getTotals()).toEqual({ ada: 8, ben: 10 });
    writeFileSync(at('roster.csv'), roster.replace('11-22', '11-21'));
    expect((await grade('in')).out).toContain('roster.csv (changed since the last run)');
    for (const file of ['roster.csv', 'week.json']) rmSync(at(file));
    expect((await grade()).out).toContain("week.json (missing, so the class's saved copy is used)");
    expect(await getTotals()).toEqual({ ada: 9, ben: 10 });
    expect((await grade('--no-roster')).out).toContain('no roster');
    expect((await run('export', '--format', 'csv')).out).not.toContain('Ada Abel');
  });

  it('uses the copied files when the whole directory has been copied', async () => {
    for (const name of ['in', 'results', 'roster.csv', 'week.json'])
      cpSync(at(name), at(`copy/${name}`), { recursive: true });
    const { out } = await runCourseInProcess(at('copy'), [
      'class',
      'grade',
      '--out',
      'results',
      '--dry-run',
    ]);
    expect(out).toContain('Using in, roster roster.csv, assignment week.json.');
  });

  it("doesn't save the settings of a dry run, a preview or a rejected run", async () => {
    const doublePoints = { ...assignment, exercises: { 'start/warm-up': 20 } };
    writeFiles(root, {
      'more.json': JSON.stringify(doublePoints),
      'wrong.json': JSON.stringify({ ...doublePoints, excused: ['zed'] }),
    });
    expect((await grade('--assignment', 'more.json', '--dry-run')).code).toBe(0);
    expect((await grade('--assignment', 'more.json', '--preview')).out).toContain('16 of 20');
    expect((await grade('--assignment', 'wrong.json')).err).toContain('excuses "zed"');
    const withAnswer = await grade('--assignment', 'more.json', '--answer', 'Room=ignore');
    expect(withAnswer).toMatchObject({
      code: 2,
      err: expect.stringContaining('"Room" has no effect'),
    });
    expect(await getTotals()).toEqual({ ada: 8, ben: 10 });
    expect((await grade()).out).toMatch(/assignment week\.json\..*No grades changed/s);
  });

  it('uses the assignment.json among the submissions only when grading a different directory', async () => {
    writeFiles(at('in'), { 'assignment.json': JSON.stringify({ ...assignment, title: 'Week 2' }) });
    expect((await grade()).out).toContain('assignment week.json');
    renameSync(at('in'), at('in-2'));
    expect((await grade('in-2')).err).toContain(
      'already contains grades for a different assignment',
    );
    expect((await grade('in-2', '--replace')).code).toBe(0);
    expect((await grade()).out).toContain('assignment in-2/assignment.json');
  });

  it("applies a manual extension until it's removed", async () => {
    const { out } = await run('extend', 'ada@example.org', '1d', '--reason', 'ill');
    expect(out).toContain('Deadline for Ada Abel (ada): 21 Nov 2020, 23:59 UTC+01:00.');
    expect(readFileSync(at('results/feedback/ada.md'), 'utf8')).toContain('9 of 10');
    await run('extend', 'Abel, Ada', '2020-11-22');
    await grade();
    expect(await getTotals()).toEqual({ ada: 10, ben: 10 });
    await run('extend', 'aabel', 'none');
    expect(await getTotals()).toEqual({ ada: 8, ben: 10 });
    expect((await run('history', 'Ada Abel')).out).toMatch(
      /extension of 1d: ill.*extension until 2020-11-22.*removed the extension/s,
    );
    for (const invalid of ['soon', '2020-11-01', '2021-02-31', '99999999999d'])
      expect(await run('extend', 'ada', invalid)).toMatchObject({
        code: 2,
        err: expect.stringContaining(invalid),
      });
  });

  it("goes back to the roster's extension when a manual one is removed", async () => {
    const extended = roster.replace('submitted', 'extension,submitted');
    writeFileSync(
      at('roster.csv'),
      extended.replace('aabel', 'aabel,1d').replace('bberg', 'bberg,'),
    );
    await grade();
    await run('extend', 'ada', '2d');
    expect(await getTotals()).toEqual({ ada: 10, ben: 10 });
    expect((await run('extend', 'ada', 'none')).out).toContain('21 Nov 2020, 23:59');
    expect(await getTotals()).toEqual({ ada: 9, ben: 10 });
  });

  it('identifies a learner by name or email in exports and in the assignment', async () => {
    expect((await run('export', '--format', 'github', '--learner', 'Ada Abel')).out).toContain(
      '8 of 10',
    );
    writeFileSync(at('week.json'), JSON.stringify({ ...assignment, excused: ['BEN@example.org'] }));
    await grade();
    expect(await getTotals()).toEqual({ ada: 8, ben: null });
  });

  it('rejects an option that has no effect only if ignoring it would be misleading', async () => {
    const rejected = [
      await grade('--no-roster', '--sheet', 'A'),
      await grade('--no-roster', '--groups', 'teams'),
      await grade('--preview', '--dry-run'),
      await grade('--forget', 'Room'),
      await run('override', 'ada', 'start/warm-up', 'none', '--bonus', '--reason', 'r'),
    ];
    expect(rejected.map(({ code }) => code)).toEqual([2, 2, 2, 2, 2]);
    const accepted = await grade('--groups', 'teams', '--replace', '--jobs', '1');
    expect(accepted).toMatchObject({
      code: 0,
      out: expect.stringContaining('teams has no effect'),
    });
  });
});

it("doesn't regrade a class saved by an older version without its roster and assignment", async () => {
  const old = join(courseRoot, 'classroom/store/testing/class-of-december.db.gz');
  mkdirSync(at('results'));
  writeFileSync(at('results/class.db'), gunzipSync(readFileSync(old)));
  const before = await getTotals();
  expect((await grade('in')).err).toContain('Add --roster FILE and --assignment FILE');
  expect((await grade('in', '--assignment', 'week.json', '--replace')).err).toContain(
    'Add --roster FILE one more time',
  );
  expect(await getTotals()).toEqual(before);
  await run('extend', 'bob@example.org', '2d');
  expect(await getTotals()).toEqual({ ...before, bob: 10 });
});

describe('a download that is a single archive', () => {
  it('is graded directly, and can be regraded after the archive is deleted', async () => {
    await writeZip(at('all.zip'), {
      ...submissions,
      'assignment.json': JSON.stringify(assignment),
    });
    expect((await grade('all.zip', '--roster', 'roster.csv', '--dry-run')).code).toBe(0);
    expect(existsSync(at('results'))).toBe(false);
    expect((await grade('all.zip', '--roster', 'roster.csv')).code).toBe(0);
    rmSync(at('all.zip'));
    expect((await grade()).out).toMatch(/all\.zip \(missing, so.*No grades changed/s);
    expect(await getTotals()).toEqual({ ada: 8, ben: 10 });
  });

  it("is detected when it's alone in a directory, unless it's one learner's archive", async () => {
    mkdirSync(at('one'));
    await writeTarGz(at('one/all.tar.gz'), submissions);
    expect((await grade('one', ...fileFlags)).code).toBe(0);
    expect(await getTotals()).toEqual({ ada: 8, ben: 10 });
    cpSync(at('one/all.tar.gz'), at('one/all (1).tar.gz'));
    expect((await grade()).err).toContain('contains several downloads');
    mkdirSync(at('own'));
    await writeZip(at('own/ada.zip'), submissions);
    expect((await grade('own', '--dry-run')).out).toContain('Using own, roster');
  });

  it('replaces an older download only if no submission would be lost', async () => {
    await writeZip(at('all.zip'), submissions);
    await grade('all.zip', ...fileFlags);
    await writeZip(at('all.zip'), { 'ada/warm-up.ts': referenceSource });
    const { code, err } = await grade();
    expect([code, await getTotals()]).toEqual([2, { ada: 8, ben: 10 }]);
    expect(err).toContain('missing from these submissions: ben (start/warm-up)');
    const [, from, to] = /from\s+(\S+)\s+into\s+(\S+),/.exec(err)!;
    cpSync(at(`${from}/ben`), at(`${to}/ben`), { recursive: true });
    expect((await grade()).out).toContain('No grades changed');
  });

  it('leaves a symlinked file ungraded instead of scoring it zero', async () => {
    await writeZip(
      at('all.zip'),
      { 'ada/warm-up.ts': referenceSource },
      { 'ben/warm-up.ts': '../ada/warm-up.ts' },
    );
    expect((await grade('all.zip', ...fileFlags)).code).toBe(1);
    expect(await getTotals()).toEqual({ ada: 8, ben: null });
  });
});
