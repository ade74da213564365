import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { parse } from 'csv-parse/sync';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { CourseClass } from '../class.ts';
import { isDecided } from '../gradebook/cell.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';

// The same class as in store/migrate.test.ts: late, unreadable, missing and shared work, and points by hand.
const made = join(import.meta.dirname, '../store/testing/class-of-december.db.gz');
let out: string;
let course: CourseClass;
let rows: readonly GradebookRow[];

beforeAll(async () => {
  out = mkdtempSync(join(tmpdir(), 'exported class '));
  writeFileSync(join(out, 'class.db'), gunzipSync(readFileSync(made)));
  course = await CourseClass.open(out, readCatalog(courseRoot));
  rows = (await course.gradebook()).rows;
});
afterAll(async () => {
  await course.close();
  rmSync(out, { recursive: true });
});

const exportOf = async (format: 'gradescope' | 'junit' | 'github', learner: string) => {
  const { data, complete } = await course.exportAs(format, { learner });
  return { text: data as string, complete };
};
// Hal is not in the roster, so his work can be that of Dan, from whom nothing was found.
const isGraded = ({ cells }: GradebookRow) => cells.every(isDecided);

it('Gradescope gets the score that the gradebook has, also 0 with the reason, and none where none is known', async () => {
  for (const row of rows) {
    const { text, complete } = await exportOf('gradescope', row.learner.id);
    const { score, output, tests = [] } = JSON.parse(text);
    expect([row.learner.id, score, complete]).toEqual([
      row.learner.id,
      isGraded(row) ? row.total : undefined,
      isGraded(row),
    ]);
    if (row.total === 0) expect(output).toMatch(/Nothing was submitted|could not|couldn't/);
    // Without lateness and points by hand, the tests make the score.
    const sum = tests.reduce((all: number, test: { score?: number }) => all + (test.score ?? 0), 0);
    if (score !== undefined && row.percentOff === 0) expect(sum).toBeCloseTo(score, 1);
  }
});

it('JUnit and GitHub get the same points', async () => {
  for (const row of rows) {
    const junit = await exportOf('junit', row.learner.id);
    const points = [...junit.text.matchAll(/name="points" value="([\d.]+)"/g)].map(([, value]) =>
      Number(value),
    );
    const decided = row.cells.filter(isDecided).map((cell) => cell.points);
    expect(points.toSorted()).toEqual(decided.toSorted());
    const github = await exportOf('github', row.learner.id);
    if (isGraded(row)) expect(github.text).toContain(`**${row.total} of `);
    expect([junit.complete, github.complete]).toEqual([isGraded(row), isGraded(row)]);
  }
});

it('points by hand for work that could not be read are a grade like any other', async () => {
  const given = { learner: 'cleo', points: 4, reason: 'read on paper' };
  for (const { id } of course.rules().exercises)
    await course.override({ latePenalty: false, ...given, exercise: id });
  const { text, complete } = await exportOf('gradescope', 'cleo');
  expect([JSON.parse(text).score, complete]).toEqual([8, true]);
  expect(text).toContain('read on paper');
  const csv = await course.exportAs('csv', {});
  expect(csv.data).toMatch(/^cleo,.*,8,20,4,/m);
});

it('all forms agree on who has a grade, and nobody else has points in any of them', async () => {
  await course.excuse({ learner: 'bob', excused: true, reason: 'ill' });
  const page = readFileSync(await course.report(0), 'utf8');
  const json = JSON.parse((await course.exportAs('json', {})).data as string);
  const table = parse((await course.exportAs('csv', {})).data as string) as string[][];
  const moodle = (await course.exportAs('moodle', {})).data as string;
  const now = (await course.gradebook()).rows;
  expect(now.map(({ excused, undecided }) => excused || undecided > 0)).toContain(false);
  for (const [index, row] of now.entries()) {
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
        `<tr><td class="name">[^\n]*\\(?${id}\\)?</a></td><td class="group">[^<]*</td><td class="number" data-sort="([^"]*)"`,
      ),
    );
    expect(inPage?.[1], `${id} on the page`).toBe(String(total ?? -1));
    const { score } = JSON.parse((await exportOf('gradescope', id)).text);
    expect(score ?? null, `${id} for Gradescope`).toBe(total);
    const { text } = await exportOf('github', id);
    expect(/^\*\*[\d.]+ of \d+ points\*\*$/m.test(text), `${id} for GitHub`).toBe(total !== null);
  }
  await course.excuse({ learner: 'bob', excused: false, reason: 'well' });
});

it('who may have handed in under another name gets no 0, unless told to', async () => {
  const left = await course.exportAs('moodle', {});
  expect(left.data).not.toMatch(/^dan,/m);
  expect(left).toMatchObject({ complete: false });
  expect(left.remarks.join()).toMatch(/no work was found for them.*: dan\./);
  const zeros = await course.exportAs('moodle', { zeros: true });
  expect(zeros.data).toMatch(/^dan,.*,0,/m);
  expect(zeros).toMatchObject({ complete: true, remarks: [] });
});
