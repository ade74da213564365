import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { applyMarkRequest } from '../../../classroom/commands/marking/apply-mark-request.ts';
import { getWorkView } from '../../../classroom/commands/marking/marking-view.ts';
import { reuseGradings } from '../../../classroom/testing/reuse-gradings.ts';
import { writeFiles, writeZip } from '../../../classroom/testing/write-archives.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';
import { withClass } from './change-class.ts';

reuseGradings();

const exercise = 'start/warm-up';
const code = 'export function chooseNode() {\n  return "nowhere";\n}\n';
const roster = `id,name,team,extension
1001,Ada Abel,Quorum,
1002,Ben Brandt,Quorum,
1003,Cy Cole,Quorum,5d
1004,Di Dorn,,
1005,Ed Ernst,,
1006,Flo Fink,Abel,
`;

const root = mkdtempSync(join(tmpdir(), 'teams '));
let folder = join(root, 'graded');

function runIn(out: string, command: string, ...args: string[]) {
  const sandbox = ['grade', 'add', 'merge'].includes(command) ? ['--sandbox', 'auto'] : [];
  const env = { COURSE_MARKER: out };
  return runCourseInProcess(folder, ['class', command, ...args, '--out', out, ...sandbox], env);
}
const run = (command: string, ...args: string[]) => runIn('week', command, ...args);
const grade = (out: string, ...args: string[]) =>
  runIn(out, 'grade', 'in', '--roster', 'roster.csv', '--assignment', 'week.json', ...args);
const setPoints = (name: string, points: string, ...args: string[]) =>
  run('override', name, exercise, points, '--reason', 'Read', ...args);
const readRows = (out = 'week') =>
  withClass(join(folder, out), async (course) => (await course.gradebook()).rows);
const readTotals = async () => (await readRows()).map(({ total }) => total);
const readExtensions = async (out?: string) =>
  (await readRows(out)).slice(0, 4).map(({ learner }) => learner.extension);

async function resubmit() {
  writeFiles(folder, { 'warm-up.ts': `export const version = 2;\n${code}` });
  await run('add', 'ada', 'warm-up.ts', '--submitted', '2020-03-09T12:00:00Z');
}

beforeAll(async () => {
  writeFiles(folder, {
    [`in/Quorum/${exercise}.ts`]: code,
    [`in/Team 2 - Di Dorn, Ed Ernst/${exercise}.ts`]: code,
    [`in/1006/${exercise}.ts`]: code,
    'week.json': JSON.stringify({ exercises: { [exercise]: 10 }, due: '2020-03-10T12:00:00Z' }),
    'roster.csv': roster,
  });
  expect(await grade('week', '--groups', 'teams')).toMatchObject({ code: 0 });
});
beforeEach(() => {
  folder = createTempDir('test ', root);
  cpSync(join(root, 'graded'), folder, { recursive: true });
});
afterEach(() => vi.unstubAllEnvs());
afterAll(() => rmSync(root, { recursive: true, force: true }));

it.each([
  ['ben --team', [7, 7, 7, 0, 0, 0]],
  ['quorum', [7, 7, 7, 0, 0, 0]],
  ['di --team', [0, 0, 0, 7, 7, 0]],
  ['flo --team', [0, 0, 0, 0, 0, 7]],
  ['ben', [0, 7, 0, 0, 0, 0]],
  ['abel', [7, 0, 0, 0, 0, 0]],
])('gives the points for "%s" to the right students', async (words, totals) => {
  const [name, ...args] = words.split(' ');
  await setPoints(name!, '7', ...args);
  expect(await readTotals()).toEqual(totals);
});

it('rejects a name that fits two teams, and a team where only a student will do', async () => {
  expect((await setPoints('abel', '7', '--team')).err).toContain('more than one team');
  expect((await run('excuse', 'quorum')).err).toContain('Name one of its members: Ada Abel (1001)');
});

it.each([
  ['override', exercise, '5', '--reason', 'Read'],
  ['comment', 'Good'],
  ['comment', exercise, '2', 'Why?'],
  ['extend', '2d'],
  ['attempt', '1'],
  ['excuse'],
])('names the teammates whom %s leaves alone (%#)', async (command, ...args) => {
  const { out } = await run(command!, 'ada', ...args);
  expect(out).toContain("isn't affected: Ben Brandt (1002) and Cy Cole (1003).");
});

it("quotes a member's own points and comments when the team's replace them", async () => {
  await setPoints('ben', '3');
  expect((await setPoints('quorum', '7')).out).toContain('(1002), this replaces: 3 points (Read)');
  expect((await setPoints('quorum', '8')).out).not.toMatch(/replaces|affected/);
  for (const place of [[], [exercise, '2']]) {
    await run('comment', 'ben', ...place, 'See me');
    expect((await run('comment', 'quorum', ...place, 'Good')).out).toContain('replaces: See me');
  }
});

it("doesn't shorten a member's longer extension, before or after grading", async () => {
  const expected = [{ days: 2 }, { days: 2 }, { days: 5 }, null];
  await run('extend', 'quorum', '3d');
  expect((await run('extend', 'ada', '2d', '--team')).out).toMatch(
    /Cy Cole.*longer extension stays/,
  );
  expect(await readExtensions()).toEqual(expected);
  await run('extend', 'quorum', 'none');
  expect(await readExtensions()).toEqual([null, null, { days: 5 }, null]);

  await runIn('other', 'extend', 'ada', '2d', '--team');
  await runIn('other', 'extend', 'ada', '4d');
  expect((await grade('other')).out).toContain('"2d", but not for Cy Cole (1003)');
  expect(await readExtensions('other')).toEqual(expected.with(0, { days: 4 }));
});

it("takes a member back to the team's points, and only then to the automatic score", async () => {
  await setPoints('quorum', '7');
  await setPoints('ben', '3');
  expect((await run('override', 'ben', exercise, 'none')).out).toContain("their team's points");
  expect(await readTotals()).toEqual([7, 7, 7, 0, 0, 0]);
  expect((await run('override', 'ben', exercise, 'none')).out).toContain('the automatic score');
  expect(await readTotals()).toEqual([7, 0, 7, 0, 0, 0]);
});

it("doesn't treat a section as a team", async () => {
  await grade('week', '--groups', 'sections', '--replace');
  await setPoints('ada', '7', '--team');
  expect((await readTotals()).slice(0, 3)).toEqual([7, 0, 0]);
});

it("keeps a team's comment on its line after a resubmission", async () => {
  await run('comment', 'ben', exercise, '2', 'Why?', '--team');
  await resubmit();
  for (const id of [1001, 1002, 1003])
    expect(readFileSync(join(folder, `week/feedback/${id}.md`), 'utf8')).toMatch(/line 3.*Why\?/i);
  await run('attempt', 'cy', '1');
  expect((await run('comment', 'quorum', exercise, '2', 'No')).err).toContain('counts for Cy Cole');
});

it('says when a resubmission hides a comment', async () => {
  await run('comment', 'quorum', exercise, '2', 'Why?');
  writeFiles(folder, { [`in/Quorum/${exercise}.ts`]: code.replace('nowhere', 'elsewhere') });
  expect((await grade('week')).out).toContain('comments are now hidden from Ada Abel');
  expect((await grade('week')).out).not.toContain('hidden');
});

it("gives members their own extensions back when the team's is shortened", async () => {
  await run('extend', 'ben', '3d');
  await run('extend', 'quorum', '10d');
  await run('extend', 'quorum', '1d');
  expect(await readExtensions()).toEqual([{ days: 1 }, { days: 3 }, { days: 5 }, null]);
});

it("doesn't take a team's extension for a member's own, although only one member got it", async () => {
  await run('extend', 'ben', '7d');
  await run('extend', 'cy', '7d');
  for (const time of ['5d', '10d', '1d']) await run('extend', 'quorum', time);
  expect(await readExtensions()).toEqual([{ days: 1 }, { days: 7 }, { days: 7 }, null]);
});

it("leaves a team's replaced upload with the team when a member moves", async () => {
  const download = async (name: string, text: string) => {
    const files = { 'week-1-kueken/warm-up.ts': text, 'Paxos/warm-up.ts': 'export {};' };
    await writeZip(join(folder, name), files);
    await runIn('other', 'grade', name, '--roster', 'teams.csv', '--assignment', 'week.json');
  };
  const writeTeams = (team: string) =>
    writeFiles(folder, { 'teams.csv': `id,team\nada,Küken\nben,${team}\ncy,Paxos\n` });
  writeTeams('Küken');
  await download('1.zip', code);
  await download('2.zip', code.replace('nowhere', 'elsewhere'));
  writeTeams('Paxos');
  await runIn('other', 'grade', '--answer', 'roster=current');
  expect((await readRows('other')).map(({ cells }) => cells[0]!.attempts)).toEqual([2, 1, 1]);
});

it('merges a change for a team as one change, and a conflict as one conflict', async () => {
  cpSync(join(folder, 'week'), join(folder, 'kim'), { recursive: true });
  await setPoints('quorum', '7');
  await runIn('kim', 'override', 'quorum', exercise, '9', '--reason', 'Read');
  await runIn('kim', 'comment', 'quorum', 'Good');
  const { out } = await run('merge', 'kim');
  expect(out).toMatch(/Merged 1 change by kim.*1 conflict,.*Ada Abel.*Ben Brandt.*Cy Cole/s);
  const theirs = /\[(\w+)\] theirs/.exec(out)![1]!;
  expect((await run('merge', 'kim', '--keep', theirs)).out).toContain('Settled 1 conflict.');
  expect(await readTotals()).toEqual([9, 9, 9, 0, 0, 0]);
  expect((await run('history', 'quorum')).out.match(/from 7 to 9/g)).toHaveLength(3);
});

describe('the marking page', () => {
  const view = (learner: string) =>
    withClass(join(folder, 'week'), (course) => getWorkView(course, learner, exercise));
  const mark = (fields: object) =>
    withClass(join(folder, 'week'), async (course) => {
      const request = { learner: '1001', exercise, team: true, was: null, ...fields };
      return (await applyMarkRequest(course, request as never)).work.savedFor;
    });
  const points = { do: 'points', group: null, points: 7, reason: 'Go' };

  it("skips a teammate's own value, and keeps typing out of the history", async () => {
    await setPoints('ben', '3');
    expect((await view('ben')).team.caution).toContain('of their own');
    expect((await view('ada')).team.caution).toBe('');
    await mark(points);
    expect(await mark({ ...points, was: 7, reason: 'Good' })).toEqual(['1001', '1003']);
    expect(await readTotals()).toEqual([7, 3, 7, 0, 0, 0]);
    expect((await view('cy')).history).toMatchObject([
      { text: 'set the points to 7, for the team: Good' },
    ]);
    expect((await run('history')).out).not.toMatch(/Go$/m);
    expect(await mark({ do: 'extend', text: '2d' })).toEqual(['1001', '1002']);
    expect(await mark({ do: 'excuse', excused: true, reason: '', was: false })).toEqual(['1001']);
  });

  it('only marks the code that the marker saw', async () => {
    const comment = { do: 'comment', line: 2, text: 'Why?' };
    const { upload } = await view('ada');
    await resubmit();
    await expect(mark({ ...comment, upload })).rejects.toThrow('Another upload now counts');
    await run('attempt', 'cy', '1');
    expect(await mark(comment)).toEqual(['1001', '1002', '1003']);
    const cy = (await readRows())[2]!;
    const onSameCode = await withClass(join(folder, 'week'), (course) =>
      course.findComment(cy, exercise, 1),
    );
    expect(onSameCode).toBe('Why?');
  });
});
