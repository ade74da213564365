// Follows the recipes in docs/term.md in one class, taking their commands from the page.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { readCsvRecords } from '../../../classroom/testing/independent-readers.ts';
import { writeFiles, writeZip } from '../../../classroom/testing/write-archives.ts';
import { courseRoot } from '../../../grader/course-root.ts';

const manual = readFileSync(join(courseRoot, 'docs/term.md'), 'utf8');
const dir = mkdtempSync(join(tmpdir(), 'recipes-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const week = 'results/week-01';
const assignment = {
  title: 'Week 1',
  exercises: { 'start/warm-up': 10, 'etcd/lease': 0 },
  due: '2020-11-20T23:59:00',
  timeZone: 'Europe/Berlin',
  late: { percentPerDay: 10 },
};
const students = [
  { number: 711, name: 'Ada Abel', day: 19, status: '' },
  { number: 712, name: 'Ben Brandt', day: 22, status: '' },
  {
    number: 713,
    name: 'Cem Celik',
    day: 21,
    status: ' - Extension granted until: 21 November 2020, 11:59 AM',
  },
];

function writeWorksheet({ hasNames }: { hasNames: boolean }): void {
  const header = `Identifier,${hasNames ? 'Full name,Email address,' : ''}Status,Grade,Maximum Grade,Last modified (submission),Last modified (grade)`;
  const rows = students.map(({ number, name, day, status }) => {
    const identity = hasNames ? `${name},${name.replace(' ', '.')}@example.org,` : '';
    return `Participant ${number},${identity}"Submitted for grading${status}",,10,"${day} November 2020, 9:00 AM",-`;
  });
  writeFiles(dir, { 'worksheet.csv': [header, ...rows].join('\n') });
}

/** Runs a `class` subcommand, and expects it to succeed without a question. */
async function run(command: string): Promise<string> {
  const args = command.match(/"[^"]*"|[^\s\\]+/g)!.map((word) => word.replaceAll('"', ''));
  if (args[0] === 'grade') args.push('--sandbox', 'auto', '--jobs', '1');
  const { code, out, err } = await runCourseInProcess(dir, ['class', ...args]);
  expect(code, `${command}\n${out}${err}`).toBe(0);
  return out;
}

async function follow(recipe: string): Promise<void> {
  const [, script] = /```sh\n([^`]*)/.exec(manual.split(`### ${recipe}\n`)[1]!)!;
  for (const command of script!.split('npx course class ').slice(1))
    await run(command.replace('results/week-*', week));
}

const read = (path: string): string => readFileSync(join(dir, path), 'utf8');
const exportWeek = (out = week): Promise<string> => run(`export --format csv --out ${out}`);
const readColumn = (csv: string, name = 'total'): number[] =>
  readCsvRecords(csv).map((row) => Number(row[name]));

beforeAll(async () => {
  const solution = readFileSync(
    join(courseRoot, 'grader/answer-keys/start/warm-up/reference.ts'),
    'utf8',
  );
  const uploads = students.map(({ number }) => [
    `Participant_${number}_assignsubmission_file/warm-up.ts`,
    solution,
  ]);
  await writeZip(join(dir, 'download.zip'), Object.fromEntries(uploads));
  writeFiles(dir, { 'assignments/week-01.json': JSON.stringify(assignment) });
  for (const { name } of students) writeFiles(dir, { [`in/${name}/warm-up.ts`]: solution });
});

it('keeps anonymous marks when the names are revealed', async () => {
  writeWorksheet({ hasNames: false });
  await follow('Anonymous marking');
  await run(`override 713 warm-up 7 --reason Untidy --out ${week}`);
  writeWorksheet({ hasNames: true });
  await follow('Anonymous marking');
  expect(readCsvRecords(await exportWeek())).toMatchObject([
    { name: 'Ada Abel', total: '10' },
    { name: 'Ben Brandt', total: '8' },
    { name: 'Cem Celik', total: '7' },
  ]);
});

it('counts a bonus beyond the maximum, in the week and in the term', async () => {
  await follow('Bonus exercises');
  expect(readColumn(await exportWeek())).toEqual([13, 8, 7]);
  expect(readColumn(await run(`term ${week} --format csv`))).toEqual([130, 80, 70]);
});

it('rejects a bonus that is a percentage of 0 points', async () => {
  const args = `class override ben lease 50% --bonus --reason Bonus --out ${week}`.split(' ');
  expect((await runCourseInProcess(dir, args)).err).toContain('etcd/lease is worth 0 points');
});

it("lifts the penalty for late days, and exports them along with Moodle's extensions", async () => {
  await follow('A budget of late days');
  expect(readColumn(read('term.csv'))).toEqual([130, 100, 70]);
  expect(readColumn(read('term.csv'), 'Week 1 extension days (read only)')).toEqual([0, 2, 0.5]);
});

it('fills in its own export, and reads marks from it', async () => {
  await run(`override ada lease none --out ${week}`);
  const filled = await run(`term ${week} --into term.csv --column total --out-of 100`);
  expect(filled).toBe(read('term.csv').replace('130', '100'));
  await run(`term ${week} --format csv --to term.csv`);
  const term = await run(`term ${week} "term.csv#Week 1 percent" --format csv`);
  expect(readColumn(term)).toEqual([100, 100, 70]);
});

it("doesn't carry extensions into a week whose roster is an export", async () => {
  await run(`override cem warm-up none --out ${week}`);
  writeFiles(dir, { 'grades.csv': await exportWeek() });
  await run('grade in --roster grades.csv --assignment assignments/week-01.json --out other');
  expect(readColumn(await exportWeek('other'))).toEqual([10, 8, 9]);
});
