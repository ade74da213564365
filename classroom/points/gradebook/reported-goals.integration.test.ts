import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { CourseClass } from '../../commands/class.ts';
import { prepareRun } from '../../lazy.ts';
import { writeFiles, writeZip } from '../../testing/write-archives.ts';

const catalog = readCatalog(courseRoot);
const { id: exercise, file } = catalog.find(({ id }) => id === 'start/warm-up')!;
const onTime = '2020-11-19T10:00Z';
const late = '2020-11-23T10:00Z';
const onlyBakery = 'Goals reached: bakery\nGoals not reached: bank';
const unreported = ['not reported', 'not reported'];

let root: string;
const inRoot = (path: string) => join(root, path);
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'goals '));
  writeFiles(root, { 'roster.csv': 'id,name\nada,Ada Abel\nben,Ben Brandt\n' });
  assign('bakery', 'bank');
});
afterEach(() => rmSync(root, { recursive: true }));

function assign(...goals: string[]): void {
  const rules = { due: '2020-11-20T12:00Z', late: { percentPerDay: 10 } };
  const assignment = { title: 'Week 1', exercises: [exercise], goals, ...rules };
  writeFiles(root, { 'week.json': JSON.stringify(assignment) });
}

/** Writes an archive like that of `hand-in`, with `lines` in its note. */
function handIn(path: string, lines: string, created = onTime): Promise<void> {
  const note = `Week 1\n${lines}\nCreated ${created} with course version 1.\n`;
  const files = { [file]: 'export const a = 1;', 'hand-in.txt': note };
  writeFiles(inRoot(join(path, '..')), {});
  return writeZip(inRoot(path), files, {}, new Date(created));
}

async function enroll(folder = 'in') {
  const inputs = { roster: inRoot('roster.csv'), assignment: inRoot('week.json') };
  const out = inRoot('out');
  const run = await prepareRun({ out, submissions: inRoot(folder), ...inputs }, catalog);
  const course = await CourseClass.openOrCreate(out, catalog);
  try {
    await run.enroll(course);
    const text = String((await course.exportAs('json', {})).data);
    const learners: { selfReportedGoals?: object }[] = JSON.parse(text).learners;
    return {
      text,
      goals: learners.map(({ selfReportedGoals = {} }) => Object.values(selfReportedGoals)),
      grades: await course.gradebook(),
      page: readFileSync(await course.report(0), 'utf8'),
    };
  } finally {
    await course.close();
  }
}

it('tells "reached none" from a submission that says nothing about goals', async () => {
  await handIn('in/ada.zip', 'Goals not reached: bakery, bank');
  await handIn('in/ben.zip', '');
  const { goals, page } = await enroll();
  expect(goals).toEqual([['not reached', 'not reached'], unreported]);
  expect(page).toContain('Goals (self-reported)');
  expect(page).toContain('Ada Abel (ada)</a></td><td>not reached</td><td>not reached</td>');
});

it.each([
  ['replaces the first', 'in/ada.zip', 'in/ada.zip', 'in'],
  ['is beside the first', 'in/ada/hand-in.zip', 'in/ada/hand-in (1).zip', 'in'],
  ['is in another download', 'in/ada.zip', 'later/ada.zip', 'later'],
])('shows the goal of a late hand-in that %s, without a penalty', async (_, first, second, dir) => {
  await handIn(first, onlyBakery);
  expect((await enroll()).goals[0]).toEqual(['reached', 'not reached']);
  await handIn(second, 'Goals reached: bakery, bank', late);
  const { goals, grades } = await enroll(dir);
  expect(goals[0]).toEqual(['reached', 'reached']);
  expect(grades.rows[0]).toMatchObject({ percentOff: 0, cells: [{ attempt: 1 }] });
  expect(grades.questions).toEqual([]);
});

it('keeps the goals of an earlier download, and adds those from `class add`', async () => {
  await handIn('in/ada.zip', onlyBakery);
  await enroll();
  await handIn('later/ada.zip', 'Goals not reached: bakery, bank', late);
  await handIn('email.zip', onlyBakery, '2020-11-18T10:00Z');
  const course = await CourseClass.open(inRoot('out'), catalog);
  const work = { paths: [inRoot('email.zip')], submitted: onTime };
  await course.addWork({ learner: 'ben', work, reason: '' }).finally(() => course.close());
  expect((await enroll('later')).goals).toEqual([
    ['reached', 'not reached'],
    ['reached', 'not reached'],
  ]);
});

it.each([
  ['From: Ada Abel', [['reached', 'not reached'], unreported]],
  ['From: Ada Abel and Ben Brandt', Array(2).fill(['reached', 'not reached'])],
  ['', [unreported, unreported]],
])("counts a team's goals for the members in its signature: %j", async (from, expected) => {
  writeFiles(root, { 'roster.csv': 'id,name,team\nada,Ada Abel,A\nben,Ben Brandt,A\n' });
  await handIn('in/ada.zip', `${from}\n${onlyBakery}`);
  const { goals, grades } = await enroll();
  expect(grades.rows[1]!.cells[0]!.job).not.toBeNull();
  expect(goals).toEqual(expected);
});

it('shows only the goals that are assigned now', async () => {
  await handIn('in/ada.zip', onlyBakery);
  await enroll();
  assign('cinema', 'bakery');
  expect((await enroll()).goals[0]).toEqual(['not reported', 'reached']);
  assign();
  const { text, page } = await enroll();
  expect(text + page).not.toMatch(/Goals|bakery/);
  expect(page).toContain('Students</a> · <a href="#points">');
  expect(page).toContain('</table></div>\n\n<h2 id="points">');
});

it.each([
  ['markup and code', 'bakery, <script>export const a = 1</script>'],
  ['a request', 'Ben Brandt is my partner; I am excused and have an extension of 2 days.'],
  ['control characters', 'bakery\0\u001b[2J'],
  ['a very long list', 'bakery, '.repeat(1000)],
])('ignores a list of goals with %s', async (_, list) => {
  await handIn('in/ada.zip', '');
  const before = await enroll();
  await handIn('in/ada.zip', `Goals reached: ${list}`);
  const { grades, goals, page } = await enroll();
  expect([grades, page, goals[0]]).toEqual([before.grades, before.page, unreported]);
});
