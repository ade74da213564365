import { readFileSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { writeFiles, writeZip } from '../../../classroom/testing/write-archives.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';

let folder: string;

beforeEach(() => {
  folder = createTempDir('wrong inputs ');
  const rules = { due: '2020-11-10T12:00:00Z', late: { percentPerDay: 10 } };
  writeFiles(folder, {
    'in/ada/start/warm-up.ts': 'export const a = 1;',
    'in/ada/timestamp.txt': '20201109120000000',
    'roster.csv': 'id,name\nada,Ada Abel\nben,Ben Brandt\n',
    'week.json': JSON.stringify({ title: 'Week 2', exercises: { 'start/warm-up': 10 }, ...rules }),
  });
});

async function grade() {
  const options = 'in --roster roster.csv --assignment week.json --sandbox auto --out week';
  const { code, out, err } = await runCourseInProcess(folder, [
    'class',
    'grade',
    ...options.split(' '),
  ]);
  return { code, out: (out + err).replace(/\s+/g, ' ') };
}

it('rejects a roster with too many bytes or rows before parsing it', async () => {
  truncateSync(join(folder, 'roster.csv'), 192 * 1024 * 1024);
  expect(await grade()).toEqual({ code: 2, out: expect.stringContaining('limit is 32 MiB') });
  writeFiles(folder, { 'roster.csv': `id\n${'1\n'.repeat(100_001)}` });
  expect(await grade()).toEqual({ code: 2, out: expect.stringContaining('100,000 rows') });
});

function writeGradescopeGradebook(name: (week: number) => string): void {
  const weeks = [1, 2, 3, 4, 5, 6];
  const suffixes = ['', ' - Max Points', ' - Submission Time', ' - Lateness (H:M:S)'];
  const header = weeks.flatMap((week) => suffixes.map((suffix) => name(week) + suffix));
  const cells = weeks.map((week) =>
    week === 2
      ? '7,10,2020-11-09 12:00:00 +0000,00:00:00'
      : `7,10,2020-11-1${week} 12:00:00 +0000,26:00:00`,
  );
  writeFiles(folder, {
    'roster.csv': `Name,SID,Email,${header}\nAda Abel,ada,ada@uni.example,${cells}\n`,
  });
}

it("asks nothing about the other assignments in Gradescope's gradebook", async () => {
  writeGradescopeGradebook((week) => `Week ${week}`);
  expect(await grade()).toEqual({ code: 0, out: expect.not.stringContaining('Questions') });
});

it('says how to ignore many columns at once', async () => {
  writeGradescopeGradebook((week) => `Lab ${'ABCDEF'[week - 1]}`);
  expect(await grade()).toEqual({ code: 1, out: expect.stringContaining("--answer '*=ignore'") });
});

it("tells the teacher and the student about last week's archive", async () => {
  await writeZip(join(folder, 'in/ben.zip'), {
    'hand-in.txt': 'Week 1: your submission\n',
    'etcd/lease.ts': 'export const a = 1;',
  });
  const message = 'made for another assignment, "Week 1", not for "Week 2"';
  expect((await grade()).out).toContain(`Ben Brandt (ben): The archive was ${message}`);
  expect(readFileSync(join(folder, 'week/feedback/ben.md'), 'utf8')).toContain(
    'another assignment',
  );
});
