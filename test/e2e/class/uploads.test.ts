import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import {
  findPostgres,
  TestPostgres,
} from '../../../classroom/store/postgres/testing/start-postgres.ts';
import { reuseGradings } from '../../../classroom/testing/reuse-gradings.ts';
import { writeFiles, writeZip } from '../../../classroom/testing/write-archives.ts';
import { courseRoot } from '../../../grader/course-root.ts';

reuseGradings();

const good = readFileSync(
  join(courseRoot, 'grader/answer-keys/start/warm-up/reference.ts'),
  'utf8',
);
const bad = "export function chooseNode() { throw new Error('wrong'); }";
const moodle = 'Ada Abel_77_assignsubmission_file/';
const canvasLate = 'abelada_LATE_41001_900_';

let root: string;
/** Noon on a day in November. The deadline is the end of the 10th, and each day costs a point. */
const noon = (day: number) => new Date(Date.UTC(2020, 10, day, 12));
const run = (...args: string[]) => runCourseInProcess(root, ['class', ...args, '--out', 'results']);

async function change(...args: string[]) {
  const { code, out, err } = await run(...args, '--sandbox', 'auto');
  const { learners } = JSON.parse((await run('export', '--format', 'json')).out);
  const totals = learners.map(({ total }: { total: number }) => total);
  return { result: `${totals.join(' ')}, exit ${code}`, text: out + err };
}
const grade = (...args: string[]) =>
  change('grade', ...args, '--roster', 'roster.csv', '--assignment', 'week.json');
const add = (path: string, day: number) =>
  change('add', '1001', path, '--submitted', noon(day).toISOString());

async function check(pending: ReturnType<typeof change>, expected: string): Promise<string> {
  const { result, text } = await pending;
  expect(result, text).toBe(expected);
  return text;
}

/** The file times in the zip are useless, as if a platform had repacked it. */
async function handIn(code: string, day: number, path = 'hand-in.zip'): Promise<Buffer> {
  const note = `From: Ada Abel, 1001\nCreated ${day} Nov 2020, 12:00 UTC with course version 0.1.0.`;
  await writeZip(join(root, path), { 'hand-in.txt': note, 'start/warm-up.ts': code }, {}, noon(1));
  return readFileSync(join(root, path));
}

/** Writes the download of a day. Work that isn't `packed` is a bare file. */
async function download(
  day: number,
  code: string,
  packed?: number,
  prefix = moodle,
): Promise<string> {
  const [name, content] = packed
    ? ['hand-in.zip', await handIn(code, packed)]
    : ['warm-up.ts', code];
  await writeZip(join(root, `${day}.zip`), { [prefix + name]: content }, {}, noon(day));
  return `${day}.zip`;
}

function writeAssignment(fields: object = {}): void {
  const rules = {
    title: 'Week 1',
    exercises: { 'start/warm-up': 10 },
    due: '2020-11-10T23:59',
    timeZone: 'UTC',
    late: { percentPerDay: 10 },
  };
  writeFiles(root, { 'week.json': JSON.stringify({ ...rules, ...fields }) });
}
const writeRoster = (text: string) => writeFiles(root, { 'roster.csv': text });
const writeColumn = (day: number) =>
  writeRoster(`id,name,submitted\n1001,Ada Abel,${noon(day).toISOString()}`);
const writeWorksheet = (day: number) =>
  writeRoster(`Identifier,Full name,ID number,Grade,Last modified (submission),Last modified (grade)
Participant 77,Ada Abel,1001,,"${day} November 2020, 12:00 PM",-`);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'uploads '));
  writeAssignment();
  writeRoster('id,name\n1001,Ada Abel');
  writeFiles(root, { 'warm-up.ts': good });
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

describe('the time of an upload', () => {
  it.each([moodle, canvasLate, '1001/'])('is when it was packed in %s', async (prefix) => {
    await check(grade(await download(15, good, 13, prefix)), '7, exit 0');
  });

  it.each([
    ['worksheet', writeWorksheet],
    ['column', writeColumn],
  ])("isn't inherited from an outdated %s, in any order of downloads", async (_, write) => {
    write(9);
    await check(grade(await download(11, bad, 9)), '0, exit 0');
    await check(grade(await download(15, good, 12)), '8, exit 0');
    await check(grade(), '8, exit 0');
    write(13);
    await check(grade(), '7, exit 0');
    write(9);
    await check(grade('11.zip'), '7, exit 0');
    await check(grade('--replace'), '0, exit 0');
  });

  it.each([undefined, 8, 10])(
    'is asked for if new work may be later than it looks (%s)',
    async (packed) => {
      writeWorksheet(9);
      await grade(await download(10, bad));
      expect(await check(grade(await download(15, good, packed)), '10, exit 1')).toContain(
        'belongs to an earlier upload',
      );
      writeWorksheet(14);
      await check(grade(), '6, exit 0');
    },
  );

  it("is the platform's if the student's clock is ahead", async () => {
    writeWorksheet(9);
    const text = await check(grade(await download(15, good, 13)), '10, exit 1');
    await check(grade('--answer', /--answer '(.*)'/.exec(text)![1]!), '10, exit 0');
  });

  it("isn't taken from a worksheet that is newer than the download", async () => {
    writeWorksheet(14);
    await check(grade(await download(11, bad, 9)), '0, exit 1');
    await check(grade(await download(15, good, 13)), '6, exit 0');
  });

  it.each([
    ['last', good],
    ['best', bad],
  ])('still counts after a pointless resubmission under the rule %s', async (attempts, code) => {
    writeAssignment({ attempts });
    writeWorksheet(9);
    await grade(await download(11, good, 9));
    writeWorksheet(13);
    await check(grade(await download(15, code, 13)), '10, exit 0');
  });

  it('is asked for if the deadline moves after a late mark', async () => {
    await check(grade(await download(15, good, undefined, canvasLate)), '9, exit 0');
    writeAssignment({ due: '2020-11-13T23:59' });
    await check(grade(), '9, exit 1');
    writeColumn(12);
    await check(grade(), '10, exit 0');
  });

  it("is asked for if the roster still has last week's time", async () => {
    writeColumn(3);
    expect(await check(grade(await download(15, good, 13)), '10, exit 1')).toContain(
      'the roster is out of date',
    );
    // A time that the teacher enters after seeing the upload is a correction.
    writeColumn(9);
    await check(grade(), '10, exit 0');
  });

  it("isn't taken from next week's time in the same roster", async () => {
    await grade(await download(11, good, 9));
    writeColumn(18);
    expect(await check(grade(), '10, exit 1')).toContain('for another week');
  });

  it("holds back a zero if the worksheet's upload isn't in the download", async () => {
    writeWorksheet(12);
    appendFileSync(join(root, 'roster.csv'), '\nParticipant 78,Ben Berg,1002,,-,-');
    await writeZip(join(root, '11.zip'), { 'Ben Berg_78_assignsubmission_file/warm-up.ts': bad });
    expect((await grade('11.zip')).text).toContain('Where is the work of Ada Abel');
  });

  it("is asked for if the worksheet is another assignment's", async () => {
    writeWorksheet(3);
    const path = await download(15, good, undefined, moodle.replace('77', '91'));
    expect(await check(grade(path), '10, exit 1')).toContain('for another assignment');
  });

  it('is the new one if a student goes back to an earlier version', async () => {
    for (const [day, code, result] of [
      [9, good, '10, exit 0'],
      [10, bad, '0, exit 0'],
      [13, good, '7, exit 0'],
    ] as const) {
      writeWorksheet(day);
      await check(grade(await download(day + 1, code)), result);
    }
  });

  it('orders downloads that the teacher has unpacked', async () => {
    for (const [day, code] of [
      [12, good],
      [9, bad],
    ] as const) {
      writeFiles(join(root, `in-${day}/1001`), {});
      await handIn(code, day, `in-${day}/1001/hand-in.zip`);
    }
    await grade('in-9');
    await check(grade('in-12'), '8, exit 0');
    await grade('in-9');
    await run('attempt', '1001', '2');
    expect(await check(grade(), '8, exit 0')).toContain('Another download had newer work');
  });

  it('orders two files with the same signature', async () => {
    writeFiles(join(root, 'mail'), {});
    await handIn(good, 9, 'mail/hand-in.zip');
    await handIn(bad, 8, 'mail/hand-in (1).zip');
    await check(grade('mail'), '10, exit 0');
  });
});

describe('class add', () => {
  it('counts for the team, survives downloads, and can be corrected and taken back', async () => {
    writeRoster('id,name,team\n1001,Ada Abel,A\n1002,Ben Berg,A');
    await grade(await download(11, bad, 9), '--groups', 'teams');
    expect(await check(add('warm-up.ts', 12), '8 8, exit 0')).toContain('0 of 10 -> 8 of 10');
    await check(grade(await download(15, bad, 9), '--replace'), '8 8, exit 0');
    await check(add('warm-up.ts', 8), '0 0, exit 0');
    await check(add('warm-up.ts', 10), '10 10, exit 0');
    await check(change('add', '1001', 'none'), '0 0, exit 0');
    await check(change('add', '1001', 'none'), '0 0, exit 2');
    for (const path of ['missing.zip', 'week.json']) await check(add(path, 9), '0 0, exit 2');
    expect((await run('history')).out).toMatch(/added "warm-up.ts", submitted 12 Nov.*took back/s);
  });

  it("doesn't pass its time on to an undated upload", async () => {
    await grade(await download(11, good, undefined, 'abelada_41001_900_'));
    await check(add('warm-up.ts', 14), '10, exit 0');
  });

  it.each([
    ['the download', 11, moodle],
    ['the late mark', 15, 'abelada_41001_900_'],
  ])('asks which is newer if %s shows that the clock is ahead', async (_, day, prefix) => {
    await grade(await download(day, bad, 12, prefix));
    const { text } = await change('add', '1001', 'warm-up.ts', '--submitted', '2020-11-10 18:00');
    expect(text).toContain('Which attempt of Ada Abel (1001) counts?');
  });

  it('says when manual points hide the new work', async () => {
    await grade(await download(11, bad, 9));
    await run('override', '1001', 'start/warm-up', '9', '--no-late-penalty', '--reason', 'effort');
    const note = 'has changed since you set their points: 1001';
    expect(await check(add('warm-up.ts', 12), '9, exit 0')).toContain(note);
    expect((await grade()).text).not.toContain(note);
  });

  it('holds a grade whose manual points are below what the new work earns', async () => {
    await grade(await download(11, bad, 9));
    const setPoints = () => run('override', '1001', 'start/warm-up', '4', '--reason', 'effort');
    await setPoints();
    const question = 'What counts for Ada Abel (1001)? You gave 4 points';
    expect(await check(add('warm-up.ts', 10), ', exit 1')).toContain(question);
    await setPoints();
    await check(grade(), '4, exit 0');
  });

  it('leaves a student who has joined since to the next regrade, which asks about the zero', async () => {
    await grade(await download(11, bad, 9));
    writeRoster('id,name\n1001,Ada Abel\n1002,Ben Berg');
    await check(add('warm-up.ts', 10), '10, exit 0');
    expect(await check(grade(), '10 , exit 1')).toContain(
      'new in the roster and submitted nothing: Ben Berg (1002).',
    );
  });

  it('keeps the chosen upload when its number changes', async () => {
    await grade(await download(11, bad, 9));
    await run('attempt', '1001', '1');
    await check(add('warm-up.ts', 8), '0, exit 0');
  });

  it('is suggested for work that was copied into a download', async () => {
    await grade(await download(11, bad));
    const [hash] = readdirSync(join(root, 'results/downloads'));
    writeFiles(join(root, 'results/downloads', hash!, moodle), { 'warm-up.ts': good });
    await check(grade(), '10, exit 0');
    const text = await check(grade(await download(15, bad)), '10, exit 2');
    await check(add(/add STUDENT '(.*)'/.exec(text)![1]!, 12), '8, exit 0');
    // The copy overwrote the original, which has no date and so may be a new upload.
    expect((await grade('15.zip')).text).toContain('1 is "warm-up.ts"');
    await run('attempt', '1001', '1');
    await check(grade(), '8, exit 0');
  });

  it.skipIf(!findPostgres())('keeps the files and a corrected time in PostgreSQL', async () => {
    const server = await TestPostgres.start();
    try {
      await grade(await download(11, bad, 9), '--database', server.address);
      await check(add('warm-up.ts', 12), '8, exit 0');
      await run('attempt', '1001', '--submitted', noon(11).toISOString());
      for (const path of ['warm-up.ts', 'results/submissions'])
        rmSync(join(root, path), { recursive: true });
      await check(grade(await download(15, bad, 10)), '9, exit 0');
    } finally {
      await server.destroy();
    }
  });
});
