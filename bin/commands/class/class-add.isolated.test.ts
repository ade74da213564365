import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, utimesSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { GradingProcess } from '../../../classroom/results/grading/grading-process.ts';
import { writeFiles, writeZip } from '../../../classroom/testing/write-archives.ts';
import { courseRoot } from '../../../grader/index.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';
import { withClass } from './change-class.ts';

const course = vi.hoisted(() => ({ version: 'old' }));
vi.mock('../../../classroom/results/grading/grader-version.ts', async (importOriginal) => ({
  ...(await importOriginal<object>()),
  get graderVersion() {
    return course.version;
  },
}));

const exercises = ['start/warm-up', 'scheduler/taints-tolerations'];
const [warmUp, taints] = exercises.map((id) =>
  readFileSync(join(courseRoot, 'grader/answer-keys', id, 'reference.ts'), 'utf8'),
) as [string, string];
const wrong = "export function chooseNode() { throw new Error('wrong'); }";

const root = mkdtempSync(join(tmpdir(), 'class add '));
let folder = join(root, 'graded');
const run = (...args: string[]) =>
  runCourseInProcess(folder, ['class', ...args, '--out', 'out', '--sandbox', 'auto']);
const add = (...paths: string[]) => run('add', 'ada', ...paths, '--submitted', '2020-03-09 12:00');
const readRows = () =>
  withClass(join(folder, 'out'), async (opened) => (await opened.gradebook()).rows);
const readPoints = async () => (await readRows())[0]!.cells.map(({ points }) => points);

/** From now on, the second exercise's tests reject every solution. */
function upgradeCourse(): void {
  course.version = 'new';
  const { grade } = GradingProcess.prototype;
  vi.spyOn(GradingProcess.prototype, 'grade').mockImplementation(async function (
    this: GradingProcess,
    request,
  ) {
    const result = await grade.call(this, request);
    const isStricter = 'record' in result && request.exercise.id === exercises[1];
    return isStricter ? { record: { ...result.record, status: 'failed', points: 0 } } : result;
  });
}

async function gradeAnew(): Promise<void> {
  await run('grade', 'in', '--assignment', 'week.json');
}

beforeAll(async () => {
  const points = Object.fromEntries(exercises.map((id) => [id, 10]));
  writeFiles(folder, {
    'in/ada/start/warm-up.ts': wrong,
    'in/ada/scheduler/taints-tolerations.ts': taints,
    'in/ben/start/warm-up.ts': wrong,
    'mail/warm-up.ts': warmUp,
    'mail/taints-tolerations.ts': `// Updated\n${taints}`,
    'week.json': JSON.stringify({
      title: 'Week 1',
      exercises: points,
      due: '2020-03-10T12:00Z',
      late: { percentPerDay: 10 },
    }),
  });
  const saved = new Date('2020-03-01T12:00Z');
  for (const path of readdirSync(folder, { recursive: true }))
    utimesSync(join(folder, `${path}`), saved, saved);
  await gradeAnew();
});
beforeEach(() => {
  folder = createTempDir('test ', root);
  cpSync(join(root, 'graded'), folder, { recursive: true, preserveTimestamps: true });
});
afterEach(() => {
  course.version = 'old';
  vi.restoreAllMocks();
});
afterAll(() => rmSync(root, { recursive: true, force: true }));

describe('after an upgrade of the course', () => {
  it.each([
    ['one file', 'mail/warm-up.ts'],
    ['a folder in which the other file only has a new comment', 'mail'],
  ])('only grades the new solution in %s, and takes it back exactly', async (_, path) => {
    const before = await readRows();
    upgradeCourse();
    await add(path);
    expect(await readPoints()).toEqual([10, 10]);
    await run('add', 'ada', 'none');
    expect((await readRows()).map(({ cells }) => cells)).toEqual(before.map(({ cells }) => cells));
    await gradeAnew();
    expect(await readPoints()).toEqual([0, 0]);
  });

  it('keeps the results of an upload that the work was taken from', async () => {
    await gradeAnew();
    upgradeCourse();
    await add('in/ada');
    expect(await readPoints()).toEqual([0, 10]);
    await run('add', 'ada', 'none');
    expect(await readPoints()).toEqual([0, 10]);
  });

  it.each(['with', 'without'])(
    "doesn't date the other files anew, %s a record of the uploads",
    async (record) => {
      const packed = new Date('2020-03-08T12:00Z');
      await writeZip(
        join(folder, 'in/cleo.zip'),
        { 'scheduler/taints-tolerations.ts': taints },
        {},
        packed,
      );
      await gradeAnew();
      // Another version can find another time in the same upload.
      await withClass(join(folder, 'out'), async ({ store: { data } }) => {
        const late = Date.parse('2020-03-11T12:00Z');
        const evidence = { found: { ms: late, source: 'archive' } } as const;
        const records = (await data.facts.get('uploads')).map((one) =>
          one.id === 'cleo' ? { ...one, uploads: [{ ...one.uploads[0]!, evidence }] } : one,
        );
        await data.facts.set('uploads', record === 'with' ? records : []);
        const works = (await data.works()).map((one) =>
          one.learner === 'cleo' ? { ...one, submittedMs: late } : one,
        );
        await data.enroll(await data.learners(), works);
      });
      await run('add', 'cleo', 'mail/warm-up.ts', '--submitted', '2020-03-13 12:00');
      expect((await readRows())[2]!.cells[1]).toMatchObject({
        lateMs: 24 * 3_600_000,
        time: record === 'with' ? { source: 'archive' } : {},
      });
      await gradeAnew();
      expect((await readRows())[2]!.cells[1]!.lateMs).toBe(0);
    },
  );

  it("only grades the new solution in a colleague's addition", async () => {
    cpSync(join(folder, 'out'), join(folder, 'before'), { recursive: true });
    await add('mail/warm-up.ts');
    upgradeCourse();
    await runCourseInProcess(folder, [
      'class',
      'merge',
      'out',
      '--out',
      'before',
      '--sandbox',
      'auto',
    ]);
    const { rows } = await withClass(join(folder, 'before'), (opened) => opened.gradebook());
    expect(rows[0]!.total).toBe(20);
  });
});

it("leaves another student's failed grading to `class grade`", async () => {
  writeFiles(folder, { 'in/ben/start/warm-up.ts': `${warmUp}\nexport const own = 1;` });
  const grade = vi.spyOn(GradingProcess.prototype, 'grade').mockResolvedValue({ failure: 'crash' });
  await gradeAnew();
  grade.mockRestore();
  await add('mail/warm-up.ts');
  expect((await readRows())[1]!.cells[0]!.status).toBe('not-gradable');
  await gradeAnew();
  expect((await readRows())[1]!.cells[0]!.status).toBe('passed');
});

describe('with several paths', () => {
  it('adds them as one upload, in any order, and takes them back together', async () => {
    writeFiles(folder, {
      'mail/warm-up.ts': "export * from './helper.ts';",
      'other/helper.ts': warmUp,
    });
    await writeZip(join(folder, 'rest.zip'), { 'scheduler/taints-tolerations.ts': 'export {};' });
    const paths = ['mail/warm-up.ts', 'other/helper.ts', 'rest.zip'];
    expect((await add(...paths)).out).toContain('Added "warm-up.ts, helper.ts, rest.zip"');
    expect(await readPoints()).toEqual([10, 0]);
    await add(...paths.toReversed());
    await run('add', 'ada', 'none');
    expect(await readPoints()).toEqual([0, 10]);
  });

  it.each([
    ['in/ada/start/warm-up.ts', /start\/warm-up.ts and .*mail\/warm-up.ts, .*same name/],
    ['old.zip', /"old.zip\/start\/warm-up.ts" and "warm-up.ts", .*different solutions/],
    ['broken.zip', /"broken.zip" was left out/],
    ['none', /no file or folder .*none/],
  ])('adds nothing if one of them is %s', async (path, message) => {
    await writeZip(join(folder, 'old.zip'), { 'start/warm-up.ts': wrong });
    writeFiles(folder, { 'broken.zip': 'not an archive' });
    const result = await add('mail/warm-up.ts', 'mail/taints-tolerations.ts', path);
    expect(result).toMatchObject({ code: 2, err: expect.stringMatching(message) });
    expect(await readPoints()).toEqual([0, 10]);
  });
});
