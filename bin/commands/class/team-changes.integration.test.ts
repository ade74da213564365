import { cpSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { reuseGradings } from '../../../classroom/testing/reuse-gradings.ts';
import { writeFiles, writeZip } from '../../../classroom/testing/write-archives.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';
import { withClass } from './change-class.ts';

reuseGradings();

const exercise = 'start/warm-up';
const code = (author: string) => `export function chooseNode() {\n  return "${author}";\n}\n`;
const names = ['Ada Abel', 'Ben Brandt', 'Cy Cole', 'Di Dorn', 'Ed Ernst', 'Flo Fink'];
/** Ada and Cy hand in for their teams. Green has no work, and Flo has no team. */
const firstTeams = 'Red Red Blue Blue Green -';

const root = mkdtempSync(join(tmpdir(), 'teams '));
let folder = join(root, 'graded');

function runIn(out: string, command: string, ...args: string[]) {
  const sandbox = ['grade', 'add', 'merge'].includes(command) ? ['--sandbox', 'auto'] : [];
  const env = { COURSE_MARKER: out };
  return runCourseInProcess(folder, ['class', command, ...args, '--out', out, ...sandbox], env);
}
const run = (command: string, ...args: string[]) => runIn('week-1', command, ...args);
const inputs = ['in', '--roster', 'roster.csv', '--assignment', 'week.json'];
const gradeFirst = (out: string) => runIn(out, 'grade', ...inputs, '--groups', 'teams');
const setPoints = (name: string, points: string, ...args: string[]) =>
  run('override', name, exercise, points, '--reason', 'Read', '--no-late-penalty', ...args);
const readRows = () =>
  withClass(join(folder, 'week-1'), async (course) => (await course.gradebook()).rows);
const readTotals = async () => (await readRows()).map((row) => (row.undecided ? '?' : row.total));
const readDays = async () =>
  (await readRows()).map(({ learner }) => (learner.extension as { days: number })?.days ?? 0);
const readFeedback = (id: number) => readFileSync(join(folder, `week-1/feedback/${id}.md`), 'utf8');

/** Takes each student's team in turn. An `x` drops the student from the class. */
function writeTeams(teams: string, firstId = 1001) {
  const rows = teams
    .split(' ')
    .flatMap((team, index) => (team === 'x' ? [] : `${firstId + index},${names[index]},${team}\n`));
  writeFiles(folder, { 'roster.csv': `id,name,team\n${rows.join('')}` });
}

function regrade(teams: string, ...args: string[]) {
  writeTeams(teams);
  return run('grade', ...args);
}
const changeTeams = (teams: string) => regrade(teams, '--answer', 'roster=current');
/** Also says that the roster is right about the uploads whose senders have moved. */
const moveWork = (teams: string) =>
  regrade(teams, '--answer', 'roster=current', '--answer', 'authors=roster');

async function markBoth() {
  await setPoints('red', '7');
  await setPoints('blue', '4');
}

beforeAll(async () => {
  writeTeams(firstTeams);
  const late = { due: '2099-03-10T12:00:00Z', late: { percentPerDay: 10 } };
  writeFiles(folder, {
    [`in/Ada Abel/${exercise}.ts`]: code('Ada'),
    [`in/Cy Cole/${exercise}.ts`]: code('Cy'),
    'week.json': JSON.stringify({ exercises: { [exercise]: 10 }, ...late }),
  });
  expect(await gradeFirst('week-1')).toMatchObject({ code: 0 });
});
beforeEach(() => {
  folder = createTempDir('test ', root);
  cpSync(join(root, 'graded'), folder, { recursive: true });
});
afterEach(() => vi.unstubAllEnvs());
afterAll(() => rmSync(root, { recursive: true, force: true }));

describe("a team's marks", () => {
  it.each([
    ['a student joins', 'Red Red Blue Blue Green Red', [7, 7, 4, 4, 0, 7]],
    ['a student leaves', 'Red - Blue Blue Green -', [7, 0, 4, 4, 0, 0]],
    ['two members swap', 'Red Blue Blue Red Green -', [7, 4, 4, 7, 0, 0]],
    ['the teams swap names', 'Blue Blue Red Red Green -', [7, 7, 4, 4, 0, 0]],
    ['the uploader drops the class', 'x Red Blue Blue Green Red', [7, 4, 4, 0, 7]],
  ])('follow its work when %s, and come back', async (_, teams, totals) => {
    await markBoth();
    expect(await changeTeams(teams)).toMatchObject({ code: 0 });
    expect(await readTotals()).toEqual(totals);
    await changeTeams(firstTeams);
    expect(await readTotals()).toEqual([7, 7, 4, 4, 0, 0]);
  });

  it('follow an uploader who goes on alone, if the teacher says so, and come back', async () => {
    await markBoth();
    expect(await changeTeams('- Red Blue Blue Green -')).toMatchObject({ code: 1 });
    expect(await run('grade', '--answer', 'authors=roster')).toMatchObject({ code: 0 });
    expect(await readTotals()).toEqual([7, 0, 4, 4, 0, 0]);
    await moveWork(firstTeams);
    expect(await readTotals()).toEqual([7, 7, 4, 4, 0, 0]);
  });

  it("reach a student who is new to the class, along with the team's earlier uploads", async () => {
    await regrade('Red Red Blue Blue Green x');
    await markBoth();
    const files = {
      [`Ada Abel/${exercise}.ts`]: code('Again'),
      [`Cy Cole/${exercise}.ts`]: code('Cy'),
    };
    await writeZip(join(folder, 'new.zip'), files);
    await run('grade', 'new.zip');
    expect(await changeTeams('Red Red Blue Blue Green Red')).toMatchObject({ code: 0 });
    expect((await readRows())[5]).toMatchObject({ total: 7, cells: [{ attempts: 2 }] });
  });

  it('include comments, which a leaver no longer sees', async () => {
    await run('comment', 'red', 'Well done');
    await run('comment', 'red', exercise, '2', 'Why?');
    await changeTeams('Red Blue Blue Blue Green Red');
    expect(readFeedback(1006)).toMatch(/Well done.*Why\?/s);
    expect(readFeedback(1002)).not.toMatch(/Well done|Why\?/);
  });

  it('follow the upload that was marked when a team with two of them splits', async () => {
    writeFiles(folder, { [`in/Ben Brandt/${exercise}.ts`]: code('Ben') });
    await run('grade', '--groups', 'teams');
    const [, ben] = /Attempt (\d) is "Ben/.exec((await run('attempt', 'ada')).out)!;
    await run('attempt', 'ada', ben!);
    await setPoints('ada', '7', '--team');
    await run('attempt', 'ada', 'none');
    await moveWork('Red Gold Blue Blue Green Gold');
    expect(await readTotals()).toEqual([0, 7, 0, 0, 0, 7]);
  });

  it('follow work whose folder is edited or renamed', async () => {
    await markBoth();
    writeFiles(folder, { [`in/Ada Abel/${exercise}.ts`]: code('Ada again') });
    renameSync(join(folder, 'in/Cy Cole'), join(folder, 'in/1003'));
    await moveWork('Blue Red Red Blue Green -');
    expect(await readTotals()).toEqual([7, 4, 4, 7, 0, 0]);
  });

  it('follow its name until there is work, and then wait for an answer about both', async () => {
    await run('extend', 'green', '3d');
    await changeTeams('Red Red Blue Blue Green Green');
    await changeTeams('Red Red Blue Blue Lime Lime');
    expect(await readDays()).toEqual([0, 0, 0, 0, 3, 3]);
    writeFiles(folder, { [`in/Ed Ernst/${exercise}.ts`]: code('Ed') });
    await run('grade');
    expect(await changeTeams('Red Red Blue Blue - Lime')).toMatchObject({ code: 1 });
    await run('grade', '--answer', 'Ed Ernst=1005', '--answer', 'Green (no files)=1005');
    expect(await readDays()).toEqual([0, 0, 0, 0, 3, 0]);
  });

  it("stay with a team without work, not with a visitor's work", async () => {
    await run('extend', 'green', '3d');
    await changeTeams('Red Red Green Blue Green -');
    await run('grade', '--answer', 'roster=previous');
    expect(await readDays()).toEqual([0, 0, 0, 0, 3, 0]);
  });

  it('include an extension for what a member hands in afterwards', async () => {
    await run('extend', 'red', '3d');
    writeFiles(folder, { [`in/Ben Brandt/${exercise}.ts`]: code('Ben') });
    await run('grade', '--groups', 'teams');
    expect(await changeTeams('Red - Blue Blue Green -')).toMatchObject({ code: 1 });
    await run('grade', '--answer', 'authors=saved');
    expect(await readDays()).toEqual([3, 3, 0, 0, 0, 0]);
  });

  it("stay with a newcomer who alone has the work under a dropout's id", async () => {
    renameSync(join(folder, 'in/Ada Abel'), join(folder, 'in/1001'));
    await run('grade');
    await setPoints('red', '7');
    await changeTeams('Red Red Blue Blue Green Red');
    await changeTeams('x Red Blue Blue Green Red');
    await changeTeams('x - Blue Blue Green Red');
    expect(await readTotals()).toEqual([0, 0, 0, 0, 7]);
  });

  it("don't replace a newcomer's own points or longer extension", async () => {
    await setPoints('flo', '3');
    await run('extend', 'flo', '5d');
    await markBoth();
    await run('extend', 'red', '2d');
    await run('extend', 'di', '1d');
    await changeTeams('Red Red Blue Red Green Red');
    expect(await readTotals()).toEqual([7, 7, 4, 7, 0, 3]);
    expect(await readDays()).toEqual([2, 2, 0, 2, 0, 5]);
    expect((await setPoints('red', '8')).out).toMatch(/Flo Fink \(1006\), this replaces: 3 points/);
    await changeTeams(firstTeams);
    expect(await readDays()).toEqual([2, 2, 0, 1, 0, 5]);
  });

  it('wait if a team is left with two, until the teacher chooses', async () => {
    await markBoth();
    const { code, out } = await moveWork('Red Red Red Red Green -');
    expect([code, await readTotals()]).toEqual([1, ['?', '?', '?', '?', 0, 0]]);
    expect(out.split('Questions for you')[1]!.match(/What counts for/g)).toHaveLength(1);
    const [, command] = /class override (\S+ \S+ 4 .*) --out/.exec(out)!;
    await run('override', ...command!.split(' '));
    expect(await readTotals()).toEqual([4, 4, 4, 4, 0, 0]);
  });

  it("can be chosen without losing a teammate's own points", async () => {
    await markBoth();
    await setPoints('di', '3');
    const { out } = await moveWork('Red Red Red Red Green -');
    for (const [, command] of out.matchAll(/class override (\S+ \S+ 4 .*) --out/g))
      await run('override', ...command!.split(' '));
    expect(await readTotals()).toEqual([4, 4, 4, 3, 0, 0]);
  });

  it('stay with a folder whose owner has a new name, which it no longer matches', async () => {
    await markBoth();
    const roster = readFileSync(join(folder, 'roster.csv'), 'utf8');
    writeFiles(folder, { 'roster.csv': roster.replace('Ada Abel', 'Zoe Zorn') });
    const { code, err } = await run('grade', '--answer', 'student Zoe Zorn=1001');
    expect(code, err).toBe(0);
    expect(await readTotals()).toEqual([7, 7, 4, 4, 0, 0]);
  });

  it('stay with students who get new ids', async () => {
    await markBoth();
    writeTeams(firstTeams, 2001);
    const answers = names.flatMap((name, index) => ['--answer', `student ${name}=${1001 + index}`]);
    expect(await run('grade', ...answers)).toMatchObject({ code: 0 });
    expect((await readRows())[0]!.learner.id).toBe('2001');
    expect(await readTotals()).toEqual([7, 7, 4, 4, 0, 0]);
  });
});

describe('a merge', () => {
  const markCopy = (team: string, points: string) =>
    runIn('kim', 'override', team, exercise, points, '--reason', 'Read', '--no-late-penalty');
  beforeEach(() => cpSync(join(folder, 'week-1'), join(folder, 'kim'), { recursive: true }));

  it("gives a colleague's points to whoever has that work now", async () => {
    await markCopy('red', '7');
    await setPoints('flo', '3');
    await moveWork('x Blue Blue Red Red Red');
    await moveWork('Red Blue Blue Red Red Red');
    await setPoints('blue', '4');
    const { code, out } = await run('merge', 'kim');
    expect([code, out]).toEqual([0, expect.not.stringMatching(/conflict|check these/)]);
    expect(await readTotals()).toEqual([7, 4, 4, 7, 7, 3]);
    expect((await run('merge', 'kim')).out).toContain('Nothing new');
    await moveWork(firstTeams);
    expect(await readTotals()).toEqual([7, 7, 4, 4, 0, 3]);
  });

  it("replaces a member's own points that the colleague saw, but not a newcomer's own", async () => {
    await setPoints('ben', '3');
    await runIn('kim', 'merge', 'week-1');
    await markCopy('red', '7');
    await runIn('kim', 'extend', 'red', '2d');
    await setPoints('flo', '9');
    await run('extend', 'flo', '5d');
    await changeTeams('Red Red Blue Blue Green Red');
    await run('merge', 'kim');
    await run('grade', '--answer', 'authors=roster');
    expect(await readTotals()).toEqual([7, 7, 0, 0, 0, 9]);
    expect(await readDays()).toEqual([2, 2, 0, 0, 0, 5]);
  });

  it('recognizes points that both copies have, although the team differs by now', async () => {
    await setPoints('red', '7');
    await runIn('kim', 'merge', 'week-1');
    await changeTeams('Pink - Blue Blue Green Pink');
    await run('grade', '--answer', 'authors=roster');
    expect((await run('merge', 'kim')).out).toContain('Nothing new');
    await markCopy('red', '5');
    expect(await run('merge', 'kim')).toMatchObject({ code: 0 });
    expect(await readTotals()).toEqual([5, 0, 0, 0, 0, 5]);
  });

  it('keeps two teams apart that emailed the same file', async () => {
    writeFiles(folder, { 'warm-up.ts': code('Both') });
    const time = ['--submitted', '2099-03-09T12:00:00Z'];
    await run('add', 'cy', 'warm-up.ts', ...time);
    await runIn('kim', 'add', 'ada', 'warm-up.ts', ...time);
    await markCopy('red', '7');
    await run('merge', 'kim');
    expect(await readTotals()).toEqual([7, 7, 0, 0, 0, 0]);
  });

  it('asks about points for two uploads of one team, and settles that for good', async () => {
    await markCopy('red', '7');
    await moveWork('Red Red Red Red Green -');
    await run('attempt', 'ada', /Attempt (\d) is "Cy/.exec((await run('attempt', 'ada')).out)![1]!);
    await setPoints('ada', '5', '--team');
    expect((await run('merge', 'kim')).out).toContain('What counts for');
    expect(await readTotals()).toEqual(['?', '?', '?', '?', 0, 0]);
    await setPoints('red', '7');
    expect(await readTotals()).toEqual([7, 7, 7, 7, 0, 0]);
    await runIn('kim', 'merge', 'week-1');
    expect(await run('merge', 'kim')).toMatchObject({ code: 0 });
  });

  it("takes a settled conflict back to a leaver whose own points the team's replaced", async () => {
    await setPoints('ben', '3');
    await runIn('kim', 'merge', 'week-1');
    await setPoints('red', '5');
    await markCopy('red', '7');
    await changeTeams('Red - Blue Blue Green -');
    await run('merge', 'kim', '--keep', 'mine');
    expect((await runIn('kim', 'merge', 'week-1')).out).not.toContain('conflict');
  });

  it('finds a conflict about one piece of work, whoever had it', async () => {
    await markCopy('red', '7');
    await moveWork('x Blue Blue Blue Red Red');
    await setPoints('red', '5');
    expect((await run('merge', 'kim')).out).toContain('1 conflict');
    expect(await readTotals()).toEqual([0, 0, 0, 5, 5]);
    await run('merge', 'kim', '--keep', 'theirs');
    expect(await readTotals()).toEqual([0, 0, 0, 7, 7]);
  });
});

describe('the work of a member who drops the class', () => {
  const dropAda = (...args: string[]) => regrade('x Red Blue Blue Green -', ...args);
  const countAttempts = async () => (await readRows()).map(({ cells }) => cells[0]!.attempts);

  /** It's a question who gets the work if Red dissolves, and taking that back gives it to Ben. */
  async function expectToStayWithRed() {
    const [red, blue] = await countAttempts();
    await changeTeams('x Blue Blue Blue Green -');
    await run('grade', '--answer', 'roster=previous');
    expect((await countAttempts()).slice(0, 3)).toEqual([red, blue, blue]);
    await moveWork('x Blue Blue Red Green -');
    expect((await countAttempts())[2]).toBe(red);
    const [ben, cy] = await readRows();
    expect(ben!.cells[0]!.job).toBe(cy!.cells[0]!.job);
  }

  it.each<[string, () => Promise<unknown>]>([
    ['it stays in the folder', () => dropAda()],
    ['the teacher ignores it', () => dropAda('--answer', 'Ada Abel=ignore')],
    [
      'the teacher removes it',
      () => {
        rmSync(join(folder, 'in/Ada Abel'), { recursive: true });
        return dropAda();
      },
    ],
    [
      'the next download lacks it',
      async () => {
        await writeZip(join(folder, 'new.zip'), {
          [`Cy Cole/${exercise}.ts`]: code('Cy'),
          [`Flo Fink/${exercise}.ts`]: code('Flo'),
        });
        return dropAda('new.zip');
      },
    ],
  ])('stays with the team if %s', async (_, drop) => {
    expect(await drop()).toMatchObject({ code: 0 });
    expect(await run('grade')).toMatchObject({ code: 0 });
    expect((await countAttempts())[0]).toBe(1);
    await expectToStayWithRed();
  });

  it('goes to no one if the whole team drops', async () => {
    const result = await regrade('x x Blue Blue Green -', '--answer', 'Ada Abel=ignore');
    expect(result).toMatchObject({ code: 0 });
    expect(await countAttempts()).toEqual([1, 1, 0, 0]);
  });

  it("is offered to the team if the week's first run doesn't know the member", async () => {
    writeTeams('x Red Blue Blue Green -');
    expect((await gradeFirst('week-2')).out).toContain("--answer 'Ada Abel=Red (team)'");
  });

  it('stays with the team if it came by email', async () => {
    writeFiles(folder, { 'warm-up.ts': code('Ada again') });
    await run('add', 'ada', 'warm-up.ts', '--submitted', '2099-03-09T12:00:00Z');
    await dropAda();
    await run('grade');
    expect((await countAttempts())[0]).toBe(2);
    await expectToStayWithRed();
  });
});

describe('an upload that its author has replaced', () => {
  async function download(zip: string, files: Record<string, string>) {
    await writeZip(join(folder, zip), { [`Cy Cole/${exercise}.ts`]: code('Cy'), ...files });
    await run('grade', zip, '--groups', 'teams');
  }
  const listAttempts = async (name: string) => (await run('attempt', name)).out;

  it('goes with them although its name says nothing', async () => {
    const upload = (zip: string, ada: number, ben: number) => {
      const entries = Object.entries({ 'Ada Abel': ada, 'Ben Brandt': ben });
      const metadata = entries.map(
        ([name, id]) => `submission_${id}:\n  :submitters:\n  - :name: ${name}\n`,
      );
      const files = entries.map(([, id]) => [`submission_${id}/${exercise}.ts`, code(`${id}`)]);
      return download(zip, {
        ...Object.fromEntries(files),
        'submission_metadata.yml': metadata.join(''),
      });
    };
    await upload('first.zip', 501, 502);
    await upload('second.zip', 503, 504);
    await moveWork('Red - Blue Blue Green -');
    expect((await listAttempts('ben')).match(/submission_\d+/g)).toEqual([
      'submission_502',
      'submission_504',
    ]);
  });

  it('remains an attempt although a teammate handed in the same files', async () => {
    const bens = { [`Ben Brandt/${exercise}.ts`]: code('Ada') };
    await download('first.zip', { ...bens, [`Ada Abel/${exercise}.ts`]: code('Ada') });
    await download('second.zip', { ...bens, [`Ada Abel/${exercise}.ts`]: code('Ada again') });
    expect((await readRows())[0]!.cells[0]!.attempts).toBe(3);
  });
});

describe("a week's saved teams", () => {
  const swapped = 'Red Blue Blue Red Green -';

  it('only change once the teacher has seen who has moved', async () => {
    await markBoth();
    const { code, err } = await regrade(swapped);
    expect(code).toBe(2);
    expect(err.replace(/\s+/g, ' ')).toContain(
      'Ben Brandt (1002) had "Red", and now has "Blue". Di Dorn (1004) had "Blue", and now has "Red".',
    );
    expect(await run('grade', '--answer', 'roster=saved')).toMatchObject({ code: 0 });
    expect(await run('grade')).toMatchObject({ code: 0 });
    expect(await readTotals()).toEqual([7, 7, 4, 4, 0, 0]);
  });

  it('are also kept against another file', async () => {
    writeTeams(swapped);
    renameSync(join(folder, 'roster.csv'), join(folder, 'other.csv'));
    await markBoth();
    expect(await run('grade', '--roster', 'other.csv')).toMatchObject({ code: 2 });
    await run('grade', '--roster', 'other.csv', '--answer', 'roster=saved');
    expect(await readTotals()).toEqual([7, 7, 4, 4, 0, 0]);
  });

  it.each([
    ['a team has a new name', 'Ruby Ruby Blue Blue Green -'],
    ['a name is spelled differently', 'Red red BLUE Blue Green -'],
    ['a student drops the class', 'Red x Blue Blue Green -'],
  ])('raise no question if %s', async (_, teams) => {
    await markBoth();
    expect(await regrade(teams)).toMatchObject({ code: 0 });
    expect((await readTotals())[0]).toBe(7);
  });

  it('raise the question even if only students without work move', async () => {
    expect(await regrade('Red Red Blue Blue - Green')).toMatchObject({ code: 2 });
  });

  it.each([
    ['saved', swapped],
    ['previous', swapped],
    ['previous', 'Red - Blue - Green -'],
  ])('come back with roster=%s when the file says %s', async (answer, teams) => {
    await markBoth();
    expect((await changeTeams(swapped)).out).toContain('roster=previous');
    for (const _ of ['once', 'again']) {
      await regrade(teams, '--answer', `roster=${answer}`);
      expect(await readTotals()).toEqual([7, 7, 4, 4, 0, 0]);
    }
  });

  it("get a late upload, although next week's teams moved no grade before it came", async () => {
    writeTeams('Red Red Blue Blue Green Green');
    await gradeFirst('week-2');
    expect(await run('grade')).toMatchObject({ code: 2 });
    expect(await run('grade', '--answer', 'roster=saved')).toMatchObject({ code: 0 });
    writeFiles(folder, { [`in/Ed Ernst/${exercise}.ts`]: code('Ed') });
    await run('grade');
    expect((await readRows()).map(({ cells }) => cells[0]!.attempts)).toEqual([1, 1, 1, 1, 1, 0]);
  });
});
