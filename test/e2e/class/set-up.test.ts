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
import { courseHere } from '../../../bin/testing/course-here.ts';
import { writeFiles, writeTarGz, writeZip } from '../../../classroom/testing/write-archives.ts';
import { courseRoot } from '../../../grader/course-root.ts';

const right = readFileSync(
  join(courseRoot, 'grader/answer-keys/start/warm-up/reference.ts'),
  'utf8',
);
const rules = {
  title: 'Week 1',
  exercises: { 'start/warm-up': 10 },
  due: '2020-11-20T23:59:00+01:00',
  late: { percentPerDay: 10 },
};
const roster = `id,name,email,login,submitted
ada,Ada Abel,ada@example.org,aabel,2020-11-22T09:00:00Z
ben,Ben Berg,ben@example.org,bberg,2020-11-20T09:00:00Z
`;
const works = { 'ada/warm-up.ts': right, 'ben/warm-up.ts': right };
const files = ['--roster', 'roster.csv', '--assignment', 'week.json'];

let root: string;
const at = (path: string) => join(root, path);
const run = (...args: string[]) => courseHere(root, ['class', ...args, '--out', 'results']);
const grade = (...args: string[]) => run('grade', ...args, '--sandbox', 'auto');
async function totals(): Promise<Record<string, number | null>> {
  const { learners } = JSON.parse((await run('export', '--format', 'json')).out);
  return Object.fromEntries(
    learners.map((one: { id: string; total: number }) => [one.id, one.total]),
  );
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'week '));
  writeFiles(root, { 'roster.csv': roster, 'week.json': JSON.stringify(rules) });
  writeFiles(at('in'), works);
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

describe('a graded week', () => {
  beforeEach(async () => {
    expect(await grade('in', ...files)).toMatchObject({ code: 0 });
  });

  it('is graded again with its files as they are now, or else with their copies', async () => {
    expect((await grade()).out).toContain('Using in, roster roster.csv, assignment week.json.');
    expect(await totals()).toEqual({ ada: 8, ben: 10 });
    writeFileSync(at('roster.csv'), roster.replace('11-22', '11-21'));
    expect((await grade('in')).out).toContain('roster.csv (changed since the last run)');
    for (const file of ['roster.csv', 'week.json']) rmSync(at(file));
    expect((await grade()).out).toContain("week.json (missing, so the class's saved copy is used)");
    expect(await totals()).toEqual({ ada: 9, ben: 10 });
    expect((await grade('--no-roster')).out).toContain('no roster');
    expect((await run('export', '--format', 'csv')).out).not.toContain('Ada Abel');
  });

  it('uses the files that were copied with it', async () => {
    for (const name of ['in', 'results', 'roster.csv', 'week.json'])
      cpSync(at(name), at(`copy/${name}`), { recursive: true });
    const { out } = await courseHere(at('copy'), [
      'class',
      'grade',
      '--out',
      'results',
      '--dry-run',
    ]);
    expect(out).toContain('Using in, roster roster.csv, assignment week.json.');
  });

  it('remembers nothing of a dry run, a preview or a refused run', async () => {
    const more = { ...rules, exercises: { 'start/warm-up': 20 } };
    writeFiles(root, {
      'more.json': JSON.stringify(more),
      'wrong.json': JSON.stringify({ ...more, excused: ['zed'] }),
    });
    expect((await grade('--assignment', 'more.json', '--dry-run')).code).toBe(0);
    expect((await grade('--assignment', 'more.json', '--preview')).out).toContain('16 of 20');
    expect((await grade('--assignment', 'wrong.json')).err).toContain('excuses "zed"');
    const answered = await grade('--assignment', 'more.json', '--answer', 'Room=ignore');
    expect(answered).toMatchObject({
      code: 2,
      err: expect.stringContaining('"Room" has no effect'),
    });
    expect(await totals()).toEqual({ ada: 8, ben: 10 });
    expect((await grade()).out).toMatch(/assignment week\.json\..*No grades changed/s);
  });

  it("takes the learners' copy of the assignment only from another week's folder", async () => {
    writeFiles(at('in'), { 'assignment.json': JSON.stringify({ ...rules, title: 'Week 2' }) });
    expect((await grade()).out).toContain('assignment week.json');
    renameSync(at('in'), at('in-2'));
    expect((await grade('in-2')).err).toContain(
      'already contains grades for a different assignment',
    );
    expect((await grade('in-2', '--replace')).code).toBe(0);
    expect((await grade()).out).toContain('assignment in-2/assignment.json');
  });

  it('keeps an extension above the roster, until it is taken back', async () => {
    const { out } = await run('extend', 'ada@example.org', '1d', '--reason', 'ill');
    expect(out).toContain('Deadline for ada: 21 Nov 2020, 23:59 UTC+01:00.');
    expect(readFileSync(at('results/feedback/ada.md'), 'utf8')).toContain('9 of 10');
    await run('extend', 'Abel, Ada', '2020-11-22');
    await grade();
    expect(await totals()).toEqual({ ada: 10, ben: 10 });
    await run('extend', 'aabel', 'none');
    expect(await totals()).toEqual({ ada: 8, ben: 10 });
    expect((await run('history', 'Ada Abel')).out).toMatch(
      /extension of 1d: ill.*extension until 2020-11-22.*removed the extension/s,
    );
    for (const wrong of ['soon', '2020-11-01', '2021-02-31', '99999999999d'])
      expect(await run('extend', 'ada', wrong)).toMatchObject({
        code: 2,
        err: expect.stringContaining(wrong),
      });
  });

  it('knows a learner by name or address in exports and in the assignment', async () => {
    expect((await run('export', '--format', 'github', '--learner', 'Ada Abel')).out).toContain(
      '8 of 10',
    );
    writeFileSync(at('week.json'), JSON.stringify({ ...rules, excused: ['BEN@example.org'] }));
    await grade();
    expect(await totals()).toEqual({ ada: 8, ben: null });
  });

  it('refuses an option without effect where it would mislead', async () => {
    const refused = [
      await grade('--no-roster', '--sheet', 'A'),
      await grade('--no-roster', '--groups', 'teams'),
      await grade('--preview', '--dry-run'),
      await grade('--forget', 'Room'),
      await run('override', 'ada', 'start/warm-up', 'none', '--bonus', '--reason', 'r'),
    ];
    expect(refused.map(({ code }) => code)).toEqual([2, 2, 2, 2, 2]);
    const harmless = await grade('--groups', 'teams', '--replace', '--jobs', '1');
    expect(harmless).toMatchObject({
      code: 0,
      out: expect.stringContaining('teams has no effect'),
    });
  });
});

it('a class of an older version is not graded again without its roster and assignment', async () => {
  const old = join(courseRoot, 'classroom/store/testing/class-of-december.db.gz');
  mkdirSync(at('results'));
  writeFileSync(at('results/class.db'), gunzipSync(readFileSync(old)));
  const before = await totals();
  expect((await grade('in')).err).toContain('Add --roster FILE and --assignment FILE');
  expect((await grade('in', '--assignment', 'week.json', '--replace')).err).toContain(
    'Add --roster FILE one more time',
  );
  expect(await totals()).toEqual(before);
  await run('extend', 'bob@example.org', '2d');
  expect(await totals()).toEqual({ ...before, bob: 10 });
});

describe('a download that is one archive', () => {
  it('is graded as it is, also when it is gone', async () => {
    await writeZip(at('all.zip'), { ...works, 'assignment.json': JSON.stringify(rules) });
    expect((await grade('all.zip', '--roster', 'roster.csv', '--dry-run')).code).toBe(0);
    expect(existsSync(at('results'))).toBe(false);
    expect((await grade('all.zip', '--roster', 'roster.csv')).code).toBe(0);
    rmSync(at('all.zip'));
    expect((await grade()).out).toMatch(/all\.zip \(missing, so.*No grades changed/s);
    expect(await totals()).toEqual({ ada: 8, ben: 10 });
  });

  it("is found alone in a folder, where one learner's archive stays an entry", async () => {
    mkdirSync(at('one'));
    await writeTarGz(at('one/all.tar.gz'), works);
    expect((await grade('one', ...files)).code).toBe(0);
    expect(await totals()).toEqual({ ada: 8, ben: 10 });
    cpSync(at('one/all.tar.gz'), at('one/all (1).tar.gz'));
    expect((await grade()).err).toContain('contains several downloads');
    mkdirSync(at('own'));
    await writeZip(at('own/ada.zip'), works);
    expect((await grade('own', '--dry-run')).out).toContain('Using own, roster');
  });

  it('replaces an older one only if no work is lost', async () => {
    await writeZip(at('all.zip'), works);
    await grade('all.zip', ...files);
    await writeZip(at('all.zip'), { 'ada/warm-up.ts': right });
    const { code, err } = await grade();
    expect([code, await totals()]).toEqual([2, { ada: 8, ben: 10 }]);
    expect(err).toContain('missing from these submissions: ben (start/warm-up)');
    const [, from, to] = /from\s+(\S+)\s+into\s+(\S+),/.exec(err)!;
    cpSync(at(`${from}/ben`), at(`${to}/ben`), { recursive: true });
    expect((await grade()).out).toContain('No grades changed');
  });

  it('gives no zero for a link', async () => {
    await writeZip(
      at('all.zip'),
      { 'ada/warm-up.ts': right },
      { 'ben/warm-up.ts': '../ada/warm-up.ts' },
    );
    expect((await grade('all.zip', ...files)).code).toBe(1);
    expect(await totals()).toEqual({ ada: 8, ben: null });
  });
});
