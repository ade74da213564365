// What classroom/store/migration/released-classes.integration.test.ts doesn't cover. A directory has a class's
// inputs, its weeks without their pages, and what that release exported as grades.json or term.json.
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { withClass } from '../../../bin/commands/class/change-class.ts';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { getWorkView } from '../../../classroom/commands/marking/marking-view.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';
import { nightly } from '../../support/nightly.ts';
import { unpackStoredData } from './stored-data.ts';

const stored = unpackStoredData();
const grade = 'grade in --sandbox auto --jobs 1';

function restore(path: string, to = '') {
  const dir = createTempDir('stored class ');
  stored.copy(path, join(dir, to));
  const run = async (command: string) => {
    const { code, out, err } = await runCourseInProcess(dir, ['class', ...command.split(' ')]);
    expect(code, `${command}: ${out}${err}`).toBe(0);
    return out;
  };
  const readJson = (name: string) => JSON.parse(readFileSync(join(dir, name), 'utf8'));
  const exportGrades = async () => JSON.parse(await run('export --format json --out week'));
  return { dir, run, readJson, exportGrades };
}

const listTotals = ({ learners }: { learners: { total: number }[] }) =>
  learners.map(({ total }) => total);

// Ada and Ben were equally late, but the teacher answered that Ada's "Agreed" is a new deadline.
it('still applies an answer from f53757c9 after a regrade', nightly, async () => {
  const week = restore('classes/f53757c9');
  await week.run(`${grade} --roster roster.csv --assignment week.json --out week`);
  expect(listTotals(await week.exportGrades())).toEqual([10, 8]);
});

it('exports the same term as fab300bd', async () => {
  const term = restore('classes/fab300bd');
  expect(JSON.parse(await term.run('term week --format json'))).toMatchObject(
    term.readJson('term.json'),
  );
});

// The teacher answered that Ada Berg (2001) in week 2 is Ada Abel (1001) from week 1.
it('keeps a link between students from bee4f7cd', async () => {
  const term = restore('classes/bee4f7cd');
  const exported = JSON.parse(await term.run('term week-1 week-2 --format json'));
  expect(exported).toMatchObject(term.readJson('term.json'));
  expect(listTotals(exported)).toEqual([100]);
});

// A colleague marked Ada's work in the browser, in a copy of the week that the teacher then merged.
async function expectMergedMarks(week: ReturnType<typeof restore>): Promise<void> {
  expect(await week.exportGrades()).toMatchObject(week.readJson('grades.json'));
  expect(await week.run('history --out week')).toMatch(/colleague\n.*Explained in person/);
  const work = await withClass(join(week.dir, 'week'), (course) =>
    getWorkView(course, 'ada', 'start/warm-up'),
  );
  expect(work).toMatchObject({ points: 7, marked: true });
  expect(JSON.stringify(work)).toContain('Nicely named');
}

it('keeps the merged marks of ba41c135', () => expectMergedMarks(restore('classes/ba41c135')));

it('regrades a week of ba41c135 with its saved inputs, and keeps its marks', nightly, async () => {
  const week = restore('classes/ba41c135');
  for (const file of ['roster.csv', 'week.json']) rmSync(join(week.dir, file));
  expect(await week.run(`${grade} --out week`)).toContain('No grades changed.');
  await expectMergedMarks(week);
});

it('applies an extension that ba41c135 saved before the week was graded', nightly, async () => {
  const week = restore('classes/ba41c135');
  await week.run(`${grade} --roster roster.csv --assignment week.json --out next`);
  expect(await week.run('history --out next')).toContain(
    'ada: granted an extension of 2 days: Travel',
  );
});

it('grades the hand-ins of earlier releases without a warning', nightly, async () => {
  const week = restore('hand-ins', 'in');
  const assignment = { title: 'Week 1', exercises: { 'scheduler/taints-tolerations': 10 } };
  writeFileSync(join(week.dir, 'week.json'), JSON.stringify(assignment));
  const output = await week.run(`${grade} --assignment week.json --out week`);
  expect(output).not.toMatch(/recorded|version/);
  expect(listTotals(await week.exportGrades())).toEqual([10, 10, 10, 10]);
  expect(await week.run('attempt ba41c135 --out week')).toContain('course version 0.1.0.');
});

// Ada's project passed one stage, and Ben's failure didn't repeat. The teacher ignored guest.zip, and
// added a copy that Ada had emailed.
describe('a class with the final projects of 0.14.0', () => {
  it('keeps its points and its hold', async () => {
    const week = restore('classes/0.14.0');
    const grades = await week.exportGrades();
    expect(grades).toMatchObject(week.readJson('grades.json'));
    expect(listTotals(grades)).toEqual([20, null]);
    const work = await withClass(join(week.dir, 'week'), (course) =>
      getWorkView(course, 'ben', 'concierge'),
    );
    expect(work.isDecided).toBe(false);
    expect(work.failures[0]!.text).toContain('`spec`');
  });

  it('finds the projects in the archives, and still ignores the same upload', async () => {
    const week = restore('classes/0.14.0');
    const output = await week.run(`${grade} --dry-run --out week`);
    expect(output).toMatch(/ben\.zip, submitted .*\n +concierge: concierge\/run/);
    expect(output).toMatch(/aren't submissions:\n +guest\.zip/);
  });

  it('keeps the name on emailed work', async () => {
    const additions = await withClass(join(restore('classes/0.14.0').dir, 'week'), (course) =>
      course.store.data.adjustments.list('additions'),
    );
    expect(additions).toMatchObject([{ work: { signatures: ['Ada Abel', 'email.zip'] } }]);
  });
});
