// One roster serves the whole term, so its cells and students may be meant for another week.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { reuseGradings } from '../../../classroom/testing/reuse-gradings.ts';
import { writeFiles, writeZip } from '../../../classroom/testing/write-archives.ts';
import { courseRoot } from '../../../grader/index.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';

reuseGradings();

const solution = readFileSync(
  join(courseRoot, 'grader/answer-keys/start/warm-up/reference.ts'),
  'utf8',
);
let folder: string;

beforeEach(() => {
  folder = createTempDir('term roster ');
});

async function run(week: number, ...args: string[]) {
  const all = ['class', ...args, '--out', `results/week-${week}`];
  const { code, out, err } = await runCourseInProcess(folder, all);
  return { code, out, text: (out + err).replace(/\s+/g, ' ') };
}

function writeRoster(column: string, cell: string, ...rows: string[]): void {
  const lines = [`id,name,${column}`, `1001,Ada Abel,${cell}`, '1002,Ben Brandt,', ...rows];
  writeFiles(folder, { 'roster.csv': lines.join('\n') });
}

const regrade = (week: number, ...args: string[]) =>
  run(week, 'grade', '--sandbox', 'auto', ...args);

/** Grades a week in which Ada is this many days late, at 10% a day. */
async function grade(week: number, daysLate = 2, ...args: string[]) {
  const dueMs = Date.UTC(2020, 10, 7 * week, 23, 59);
  const assignment = {
    title: `Week ${week}`,
    exercises: { 'start/warm-up': 10 },
    due: new Date(dueMs).toISOString(),
    timeZone: 'UTC',
    late: { percentPerDay: 10 },
  };
  writeFiles(folder, { [`week-${week}.json`]: JSON.stringify(assignment) });
  writeFiles(join(folder, `in-${week}`), {});
  const packed = new Date(dueMs + (daysLate - 0.5) * 86_400_000);
  const work = { 'start/warm-up.ts': solution };
  await writeZip(join(folder, `in-${week}/Ada Abel.zip`), work, {}, packed);
  const files = ['--roster', 'roster.csv', '--assignment', `week-${week}.json`];
  return regrade(week, `in-${week}`, ...files, ...args);
}

async function exportTotal(week: number, id = '1001') {
  const { code, out } = await run(week, 'export', '--format', 'csv');
  const [header, ...rows] = out.split(/\r?\n/).map((line) => line.split(','));
  return [code, rows.find((cells) => cells.includes(id))![header!.indexOf('total')]];
}

describe('a cell that another week has used', () => {
  it.each([
    ['extension', '3 days', 'extension', '10'],
    ['Extension (days)', '3', 'extension', '10'],
    ['excused', 'yes', 'excuse', ''],
  ])('holds the grade until the teacher answers: %s', async (column, cell, noun, total) => {
    writeRoster(column, cell);
    expect((await grade(1, 0)).code).toBe(0);
    const { code, text } = await grade(2);
    expect(text).toContain(`has the same ${noun} as in results/week-1`);
    expect(code).toBe(1);
    expect(await exportTotal(2)).toEqual([1, '']);
    expect((await regrade(1)).code).toBe(0);
    expect((await regrade(2, '--answer', '*=ignore')).code).toBe(1);
    expect((await regrade(2, '--answer', `repeated ${noun}=wek`)).code).toBe(2);
    expect((await regrade(2, '--answer', `repeated ${noun}=week:1001`)).code).toBe(0);
    expect(await exportTotal(2)).toEqual([0, total]);
    writeRoster(column, '');
    expect((await regrade(2)).code).toBe(0);
    expect(await exportTotal(2)).toEqual([0, '8']);
    expect(await exportTotal(1)).toEqual([0, total]);
  });

  it('makes the grade provisional if it has a submission time', async () => {
    writeRoster('submitted', '2020-11-07 20:00');
    expect((await grade(1, 0)).code).toBe(0);
    await grade(2);
    expect(await exportTotal(2)).toEqual([1, '10']);
  });

  it('raises no question once it applies all term', async () => {
    writeRoster('extension', '3 days');
    await grade(1);
    await grade(2, 2, '--answer', 'repeated extension=term:1001');
    expect((await grade(3)).code).toBe(0);
  });

  it('raises none if `class extend` replaces it', async () => {
    writeRoster('extension', '3 days');
    await grade(1);
    await run(2, 'extend', '1001', '1d', '--reason', 'ill');
    expect((await grade(2)).code).toBe(0);
    expect(await exportTotal(2)).toEqual([0, '9']);
  });

  it('raises none for work on time, until late work is added', async () => {
    writeRoster('extension', '3 days');
    await grade(1);
    expect((await grade(2, 0)).code).toBe(0);
    writeFiles(folder, { 'warm-up.ts': `${solution}\nexport const version = 2;` });
    const add = ['add', '1001', 'warm-up.ts', '--submitted', '2020-11-16 10:00'];
    expect((await run(2, ...add, '--sandbox', 'auto')).text).toContain('the same extension');
  });

  it("doesn't include Canvas's EX in each week's own column", async () => {
    const gradebook =
      'Student,ID,SIS User ID,Section,Week 1 (7),Week 2 (8)\nAda Abel,1,1001,A,EX,EX';
    writeFiles(folder, { 'roster.csv': gradebook });
    await grade(1);
    expect((await grade(2)).code).toBe(0);
  });
});

it("holds a late joiner's zero until they're excused, or it's confirmed", async () => {
  writeRoster('email', '');
  await grade(1);
  writeRoster('email', '', '1003,Jo Lee,', '1004,Kim Park,');
  await regrade(1);
  expect((await regrade(1)).text).toContain("--answer 'new students=zero:1003,1004'");
  expect(await exportTotal(1, '1003')).toEqual([1, '']);
  await regrade(1, '--answer', 'new students=zero:1004');
  await run(1, 'excuse', '1003', '--reason', 'joined later');
  expect(await exportTotal(1, '1004')).toEqual([0, '0']);
  expect(await exportTotal(1, '1002')).toEqual([0, '0']);
});

describe('a forgotten --roster', () => {
  it.each([[['1002']], [['Ada Abel', '--team']]])('keeps the extension for %s', async (who) => {
    writeRoster('email', '');
    await run(1, 'extend', ...who, '3d', '--reason', 'ill');
    const { code, text } = await grade(1, 2, '--no-roster');
    expect([code, text]).toEqual([2, expect.stringContaining('add --roster FILE')]);
    expect((await grade(1)).text).toContain('Entered before grading');
  });

  it('is pointed out by an export that leaves cells blank', async () => {
    await grade(1, 0, '--no-roster');
    const rows = ['Points Possible,,,,10', 'Ada Abel,1,1001,A,', 'Ben Brandt,2,1002,A,'];
    const lines = ['Student,ID,SIS User ID,Section,Week 1 (7)', ...rows, '"Student, Test",3,,A,'];
    writeFiles(folder, { 'canvas.csv': lines.join('\n') });
    const { text } = await run(1, 'export', '--into', 'canvas.csv');
    expect(text).toContain('because the class has no roster: Ben Brandt. ');
  });
});
