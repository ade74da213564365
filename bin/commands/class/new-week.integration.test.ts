import { existsSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import {
  findPostgres,
  TestPostgres,
} from '../../../classroom/store/postgres/testing/start-postgres.ts';
import { reuseGradings } from '../../../classroom/testing/reuse-gradings.ts';
import { writeFiles, writeZip } from '../../../classroom/testing/write-archives.ts';
import { getStub } from '../../../classroom/uploads/unpacking/exercise-files/stubs.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';

reuseGradings();

const warmUp = readCatalog(courseRoot).find(({ id }) => id === 'start/warm-up')!;

let folder: string;

beforeEach(() => {
  folder = createTempDir('new week ');
  writeFiles(folder, {
    'week.json': JSON.stringify({ title: 'Week 1', exercises: { 'start/warm-up': 10 } }),
    'all.json': '{}',
  });
});

async function run(...args: string[]) {
  const { code, out, err } = await runCourseInProcess(folder, ['class', ...args]);
  return { code, out: (out + err).replace(/\s+/g, ' ') };
}

function grade(args: string, out = 'results/week-1') {
  return run('grade', ...args.split(' '), '--sandbox', 'auto', '--out', out);
}

function read(path: string): string {
  return readFileSync(join(folder, path), 'utf8');
}

function handIn(path: string, from: string, title = 'Week 1'): Record<string, string> {
  return {
    [`${path}/hand-in.txt`]: `${title}: your submission\nFrom: ${from}\n\n  start/warm-up.ts  0 of 10 points\n`,
    [`${path}/start/warm-up.ts`]: `export const path = '${path}';`,
  };
}

const plainWork = {
  'in/ben/start/warm-up.ts': 'export const b = 1;',
  'in/cy/start/warm-up.ts': 'export const c = 1;',
};

async function startDatabase(): Promise<string> {
  const server = await TestPostgres.start();
  onTestFinished(() => server.destroy());
  return `--database ${server.address}`;
}

describe('a class without --assignment', () => {
  it.each(['in', 'in --dry-run', 'in --preview', 'download.zip'])(
    'stops and stores nothing if most archives name one: %s',
    async (args) => {
      writeFiles(folder, handIn('in/ada', 'Ada'));
      await writeZip(join(folder, 'download.zip'), {
        ...handIn('Ada Abel_1_assignsubmission_file_', 'Ada Abel'),
        ...handIn('Ben Brandt_2_assignsubmission_file_', 'Ben Brandt'),
      });
      expect(await grade(args)).toEqual({
        code: 2,
        out: expect.stringMatching(/such as "Week 1".*Add --assignment FILE.*contains \{\}/),
      });
      expect(existsSync(join(folder, 'results'))).toBe(false);
    },
  );

  it.skipIf(!findPostgres())('stores nothing in PostgreSQL', async () => {
    const database = await startDatabase();
    writeFiles(folder, handIn('in/ada', 'Ada'));
    const before = await run('status', ...database.split(' '));
    expect((await grade(`in ${database}`)).code).toBe(2);
    expect(await run('status', ...database.split(' '))).toEqual(before);
    expect(existsSync(join(folder, 'results'))).toBe(false);
  });

  it("escapes and shortens an archive's title", async () => {
    writeFiles(folder, handIn('in/ada', 'Ada', `\u001B[2J" ${'x'.repeat(150)}`));
    expect((await grade('in')).out).toContain(`such as "\\u001b[2J\\" ${'x'.repeat(54)}" (1 of`);
  });

  it('only warns, and blames no student, if few archives name one', async () => {
    writeFiles(folder, { ...handIn('in/ada', 'Ada'), ...plainWork });
    const { code, out } = await grade('in');
    expect(code).toBe(0);
    expect(out).toMatch(/This class has no assignment.*contains \{\}/);
    expect(out + read('results/week-1/feedback/ada.md')).not.toContain('another assignment');
  });

  it('continues once it is graded, and can switch to one week', async () => {
    writeFiles(folder, plainWork);
    await grade('in');
    writeFiles(folder, { ...handIn('in/ben', 'Ben'), ...handIn('in/cy', 'Cy') });
    expect(await grade('in')).toEqual({ code: 0, out: expect.stringContaining('contains {}') });
    expect((await grade('in --assignment all.json')).out).not.toContain('no assignment');
    expect((await grade('in --assignment week.json --replace')).out).toContain(' 1 exercise.');
  });

  it("keeps a download that has the teacher's assignment.json", async () => {
    await writeZip(join(folder, 'download.zip'), {
      ...handIn('ada', 'Ada'),
      ...handIn('ben', 'Ben'),
      'assignment.json': read('week.json'),
    });
    expect((await grade('download.zip')).out).toContain('2 students, 1 exercise.');
    expect(readdirSync(join(folder, 'results/week-1/downloads'))).not.toEqual([]);
  });

  it('is rejected for a single archive too, as on Gradescope', async () => {
    writeFiles(folder, handIn('in/learner', 'Ada'));
    expect((await grade('in')).code).toBe(2);
  });
});

describe("last week's --groups", () => {
  const roster = 'id,group\nada,A\nben,A\ncy,B\ndev,B\n';
  const question = "Are the roster's groups teams";
  const asked = { code: 1, out: expect.stringContaining(question) };
  const everyone = 'ada ben cy dev';

  function gradeWeek(week: number, uploaders: string, options = '') {
    for (const id of uploaders.split(' '))
      writeFiles(folder, { [`in-${week}/${id}/start/warm-up.ts`]: `export const ${id} = 1;` });
    const args = `in-${week} --roster roster.csv --assignment week.json ${options}`;
    return grade(args.trim(), `results/week-${week}`);
  }

  beforeEach(() => writeFiles(folder, { 'roster.csv': roster }));

  it.each([
    ['teams', 'ada cy'],
    ['teams', everyone],
    ['sections', everyone],
  ])("isn't reused for %s with uploads from %s, but this week's is", async (meaning, uploaders) => {
    await gradeWeek(1, uploaders, `--groups ${meaning}`);
    expect(await gradeWeek(2, uploaders)).toEqual(asked);
    await gradeWeek(2, uploaders, `--groups ${meaning}`);
    const { out } = await gradeWeek(2, uploaders);
    expect(out).toContain(`groups as ${meaning}`);
    expect(out).not.toContain(question);
  });

  it.skipIf(!findPostgres())("isn't reused in PostgreSQL", async () => {
    const database = await startDatabase();
    await gradeWeek(1, 'ada cy', `--groups teams ${database}`);
    expect(await gradeWeek(2, 'ada cy', database)).toEqual(asked);
  });

  it("doesn't keep a week from changing its own answer", async () => {
    await gradeWeek(1, 'ada cy', '--groups teams');
    await gradeWeek(2, 'ada cy', '--groups teams');
    expect((await gradeWeek(2, 'ada cy', '--groups sections')).out).toContain('not submitted 2');
    expect(await gradeWeek(3, 'ada cy')).toEqual(asked);
  });

  it.each([
    ['teams now work alone', 'teams', 'ada cy', everyone, roster],
    ['sections now submit once', 'sections', everyone, 'ada cy', roster],
    ['one student replaces another', 'teams', 'ada cy', 'ada cy', roster.replace('dev', 'eve')],
    ['the groups are new', 'teams', 'ada cy', 'ada cy', roster.replaceAll(',A', ',C')],
    ['students moved', 'teams', 'ada cy', 'ada cy', 'id,group\nada,A\nben,B\ncy,B\ndev,A\n'],
    ['the column is now "team"', 'sections', everyone, everyone, roster.replace('group', 'team')],
  ])('is asked again if %s', async (_, meaning, before, now, newRoster) => {
    await gradeWeek(1, before, `--groups ${meaning}`);
    writeFiles(folder, { 'roster.csv': newRoster });
    expect(await gradeWeek(2, now)).toEqual(asked);
  });
});

describe('whose work it is', () => {
  it("goes by the signature if a workshop's archives share a name", async () => {
    writeFiles(folder, {
      ...handIn('in/hand-in-day-1', 'Ada Abel'),
      ...handIn('in/hand-in-day-1 (1)', 'Ben Brandt'),
    });
    expect((await grade('in --assignment week.json')).code).toBe(0);
    writeFiles(folder, handIn('in/hand-in-day-1 (2)', 'Ben Brandt, 1002'));
    const { out } = await grade('in --assignment week.json');
    expect(out).toContain('Is "hand-in-day-1 (2)" another upload from Ben');
    expect(out).not.toContain('another upload from Ada');
  });

  it.each([
    ['quill-final', 'quill-final=1003'],
    ['otter77', 'otter77=STUDENT'],
  ])('considers students with no submission for %s', async (entry, answer) => {
    writeFiles(folder, {
      'roster.csv': 'id,name\n1002,Ben Brandt\n1003,Cy Quill\n',
      'in/1002/start/warm-up.ts': getStub(warmUp).text,
      [`in/${entry}/start/warm-up.ts`]: 'export const a = 1;',
    });
    const { out } = await grade('in --roster roster.csv --assignment week.json');
    expect(out).toContain(`--answer '${answer}' it is their work`);
  });
});

it("names the class's current folder in suggested commands", async () => {
  const rules = { due: '2020-11-10T12:00:00Z', late: { percentPerDay: 10 } };
  writeFiles(folder, {
    'week.json': JSON.stringify({ exercises: ['start/warm-up'], ...rules }),
    'in/ada_LATE_41001_900_warm-up.ts': 'export const a = 1;',
    'in/ben/v1/start/warm-up.ts': 'export const b = 1;',
    'in/ben/final/start/warm-up.ts': 'export const b = 2;',
  });
  const option = "--out 'week $& <1>'";
  expect((await grade('in --assignment week.json', 'week $& <1>')).out).toContain(option);
  expect((await grade('in --dry-run', 'week $& <1>')).out).toContain(option);
  expect(read('week $& <1>/index.html')).toContain('/week $&amp; &lt;1&gt;&#39;');
  renameSync(join(folder, 'week $& <1>'), join(folder, 'moved'));
  expect((await run('export', '--format', 'csv', '--out', 'moved')).out).toContain('--out moved`');
  await run('comment', 'ben', 'Fine', '--out', 'moved');
  await run('term', 'moved', '--out', 'term');
  for (const page of [read('moved/index.html'), read('term/index.html')]) {
    expect(page).toContain('/moved&#39;');
    expect(page).not.toContain('FOLDER');
  }
});
