import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { parse } from 'csv-parse/sync';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { CourseClass } from '../../commands/class.ts';
import { isDecided } from '../../points/gradebook/cell.ts';
import type { GradebookRow } from '../../points/gradebook/gradebook.ts';

// The same class as in store/migrate.test.ts, with late, unreadable, missing and shared work, and
// manual points.
const fixture = join(import.meta.dirname, '../../store/testing/class-of-december.db.gz');
let out: string;
let course: CourseClass;
let rows: readonly GradebookRow[];

beforeAll(async () => {
  out = mkdtempSync(join(tmpdir(), 'exported class '));
  writeFileSync(join(out, 'class.db'), gunzipSync(readFileSync(fixture)));
  course = await CourseClass.open(out, readCatalog(courseRoot));
  rows = (await course.gradebook()).rows;
});
afterAll(async () => {
  await course.close();
  rmSync(out, { recursive: true });
});

const exportFor = async (format: 'gradescope' | 'junit' | 'github', learner: string) => {
  const { data, complete } = await course.exportAs(format, { learner });
  return { text: data as string, complete };
};
// Hal isn't on the roster, so his work might belong to Dan, who has no submission.
const isGraded = ({ cells }: GradebookRow) => cells.every(isDecided);

it("the Gradescope export has the gradebook's score, explains a 0, and omits an unknown score", async () => {
  for (const row of rows) {
    const { text, complete } = await exportFor('gradescope', row.learner.id);
    const { score, output, tests = [] } = JSON.parse(text);
    expect([row.learner.id, score, complete]).toEqual([
      row.learner.id,
      isGraded(row) ? row.total : undefined,
      isGraded(row),
    ]);
    if (row.total === 0) expect(output).toMatch(/Nothing was submitted|could not|couldn't/);
    // Without a late penalty or manual points, the test scores add up to the total.
    const sum = tests.reduce(
      (total: number, test: { score?: number }) => total + (test.score ?? 0),
      0,
    );
    if (score !== undefined && row.percentOff === 0) expect(sum).toBeCloseTo(score, 1);
  }
});

it("the JUnit and GitHub exports have the gradebook's points", async () => {
  for (const row of rows) {
    const junit = await exportFor('junit', row.learner.id);
    const points = [...junit.text.matchAll(/name="points" value="([\d.]+)"/g)].map(([, value]) =>
      Number(value),
    );
    const decided = row.cells.filter(isDecided).map((cell) => cell.points);
    expect(points.toSorted()).toEqual(decided.toSorted());
    const github = await exportFor('github', row.learner.id);
    if (isGraded(row)) expect(github.text).toContain(`**${row.total} of `);
    expect([junit.complete, github.complete]).toEqual([isGraded(row), isGraded(row)]);
  }
});

it('manual points for unreadable work are exported like any other grade', async () => {
  const override = { learner: 'cleo', points: 4, reason: 'read on paper' };
  for (const { id } of course.rules().exercises)
    await course.override({ latePenalty: false, ...override, exercise: id });
  const { text, complete } = await exportFor('gradescope', 'cleo');
  expect([JSON.parse(text).score, complete]).toEqual([8, true]);
  expect(text).toContain('read on paper');
  const csv = await course.exportAs('csv', {});
  expect(csv.data).toMatch(/^cleo,.*,8,20,4,/m);
});

it('all formats agree on who has a grade, and give no one else points', async () => {
  await course.excuse({ learner: 'bob', excused: true, reason: 'ill' });
  const page = readFileSync(await course.report(0), 'utf8');
  const json = JSON.parse((await course.exportAs('json', {})).data as string);
  const table = parse((await course.exportAs('csv', {})).data as string) as string[][];
  const moodle = (await course.exportAs('moodle', {})).data as string;
  const currentRows = (await course.gradebook()).rows;
  expect(currentRows.map(({ excused, undecided }) => excused || undecided > 0)).toContain(false);
  for (const [index, row] of currentRows.entries()) {
    const { id } = row.learner;
    const total = row.excused || !isGraded(row) ? null : row.total;
    expect(json.learners[index].total, `${id} in JSON`).toBe(total);
    expect(table[index + 1]![7], `${id} in CSV`).toBe(String(total ?? ''));
    const blank = json.learners[index].exercises.map(
      ({ points }: { points: unknown }) => points === null,
    );
    expect(
      table[index + 1]!.slice(9, 9 + 2 * row.cells.length)
        .filter((_, column) => column % 2 === 0)
        .map((text) => text === ''),
      id,
    ).toEqual(blank);
    expect(new RegExp(`^${id},`, 'm').test(moodle), `${id} for Moodle`).toBe(total !== null);
    const inPage = page.match(
      new RegExp(
        `<tr><td class="name">[^\n]*\\(?${id}\\)?</a></td>(?:<td class="group">[^<]*</td>)?<td class="number" data-sort="([^"]*)"`,
      ),
    );
    expect(inPage?.[1], `${id} on the page`).toBe(String(total ?? -1));
    const { score } = JSON.parse((await exportFor('gradescope', id)).text);
    expect(score ?? null, `${id} for Gradescope`).toBe(total);
    const { text } = await exportFor('github', id);
    expect(/^\*\*[\d.]+ of \d+ points\*\*$/m.test(text), `${id} for GitHub`).toBe(total !== null);
  }
  await course.excuse({ learner: 'bob', excused: false, reason: 'well' });
});

it('a student who may have submitted under another name gets a 0 only with --zeros', async () => {
  const withoutZeros = await course.exportAs('moodle', {});
  expect(withoutZeros.data).not.toMatch(/^dan,/m);
  expect(withoutZeros).toMatchObject({ complete: false });
  expect(withoutZeros.remarks.join()).toMatch(/no work was found for them.*: dan\./);
  const zeros = await course.exportAs('moodle', { zeros: true });
  expect(zeros.data).toMatch(/^dan,.*,0,/m);
  expect(zeros).toMatchObject({ complete: true, remarks: [] });
});
