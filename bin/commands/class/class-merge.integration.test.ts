import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { AdjustmentLog, adjustmentTables } from '../../../classroom/store/adjustment-log.ts';
import {
  findPostgres,
  TestPostgres,
} from '../../../classroom/store/postgres/testing/start-postgres.ts';
import { reuseGradings } from '../../../classroom/testing/reuse-gradings.ts';
import { writeFiles, writeZip } from '../../../classroom/testing/write-archives.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';
import { withClass } from './change-class.ts';

reuseGradings();

const exercise = 'start/warm-up';
const code = (result: string, head = '') =>
  `${head}export function chooseNode() {\n  return ${result};\n}\n`;
const assignment = (points: number, title = 'Week 1') =>
  JSON.stringify({ title, exercises: { [exercise]: points }, due: '2020-03-10T12:00:00Z' });
const roster = (...rows: string[]) => ['id,name,email', ...rows].join('\n');
const ada = '1001,Ada Abel,ada@example.org';
const ben = '1002,Ben Brandt,ben@example.org';

const root = mkdtempSync(join(tmpdir(), 'class merge '));
let folder = join(root, 'graded');
const read = (path: string) => readFileSync(join(folder, path), 'utf8');
const copy = (from: string, to: string) =>
  cpSync(join(folder, from), join(folder, to), { recursive: true });

/** Runs a command on the folder `out`, as a marker with the same name. */
async function run(out: string, command: string, ...args: string[]) {
  const sandbox = ['grade', 'add', 'merge'].includes(command) ? ['--sandbox', 'auto'] : [];
  return runCourseInProcess(folder, ['class', command, ...args, '--out', out, ...sandbox], {
    COURSE_MARKER: out,
  });
}
const gradeAnew = (out: string) =>
  run(out, 'grade', 'in', '--roster', 'roster.csv', '--assignment', 'week.json');
const setPoints = (out: string, id: string, points: string) =>
  run(out, 'override', id, exercise, points, '--reason', 'Read');
const add = (out: string, name: string, day: number) =>
  run(out, 'add', '1001', name, '--submitted', `2020-03-0${day}T12:00:00Z`);
const merge = (...args: string[]) => run('teacher', 'merge', 'kim', ...args);
const readRows = (out = 'teacher') =>
  withClass(join(folder, out), async (course) => (await course.gradebook()).rows);
const readTotals = async (out?: string) => (await readRows(out)).map(({ total }) => total);
const readTables = (out: string) =>
  withClass(join(folder, out), ({ store }) => store.data.adjustments.listAll(adjustmentTables));
const readCode = async (out = 'teacher') => {
  const { job } = (await readRows(out))[0]!.cells[0]!;
  return withClass(join(folder, out), (course) => course.readSubmittedFile(job!));
};

beforeAll(async () => {
  writeFiles(folder, {
    [`in/Ada Abel/${exercise}.ts`]: code('"a"'),
    [`in/Ben Brandt/${exercise}.ts`]: code('"a"'),
    [`first/${exercise}.ts`]: code('"first"'),
    [`second/${exercise}.ts`]: code('"second"'),
    'week.json': assignment(10),
    'roster.csv': roster(ada, ben),
  });
  await gradeAnew('teacher');
});
beforeEach(() => {
  folder = createTempDir('test ', root);
  copy('../graded', '.');
  copy('teacher', 'kim');
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});
afterAll(() => rmSync(root, { recursive: true, force: true }));

it.each(['Week 1', 'Week 1: warm-up'])(
  "doesn't let a term count both a week and its copy, titled %s",
  async (title) => {
    writeFileSync(join(folder, 'week.json'), assignment(10, title));
    await run('kim', 'grade');
    expect(read('kim/index.html')).toContain(title);
    expect(await run('term', 'term', 'teacher', 'kim')).toMatchObject({
      code: 2,
      err: expect.stringContaining('copies of the same week'),
    });
  },
);

it('merges the right week from a zip of several', async () => {
  await setPoints('kim', '1001', '7');
  const paths = readdirSync(join(folder, 'kim'), { recursive: true }).map((path) => `kim/${path}`);
  const files = paths
    .filter((path) => statSync(join(folder, path)).isFile())
    .map((path) => [path.replace('kim', 'teacher'), readFileSync(join(folder, path))]);
  await writeZip(join(folder, 'marked.zip'), {
    ...Object.fromEntries(files),
    'other/class.db': '',
  });
  await run('teacher', 'merge', 'marked.zip');
  expect((await readTotals())[0]).toBe(7);
});

it('carries over every adjustment once, with its author and time, and leaves the copy alone', async () => {
  await setPoints('kim', '1001', '7');
  await run('kim', 'comment', '1001', 'Well done');
  await run('kim', 'comment', '1001', exercise, '2', 'Why this?');
  await run('kim', 'extend', '1001', '2d');
  await run('kim', 'attempt', '1001', '1');
  await run('kim', 'excuse', '1002');
  vi.stubEnv('COURSE_MARKER', 'kim');
  await withClass(join(folder, 'kim'), ({ store }) =>
    store.data.adjustments.append('marks', {
      learner: '1001',
      exercise,
      upload: 'a 1',
      marked: true,
    }),
  );
  copy('kim', 'sent');
  const readCopy = () => [readdirSync(join(folder, 'sent')), read('sent/class.db')];
  const before = readCopy();
  const { code, out } = await run('teacher', 'merge', 'sent');
  expect(out).toMatch(/2 grades changed.*-> 7 of 10.*Merged 7 changes by kim\.[^\n]*\n$/s);
  expect(code).toBe(0);
  expect(readCopy()).toEqual(before);
  expect(read('teacher/feedback/1001.md')).toBe(read('kim/feedback/1001.md'));
  expect((await merge()).out).toContain('Nothing new');
  expect(await readTables('teacher')).toEqual(await readTables('kim'));
});

it('shows conflicts until they are settled, whatever the clocks say', async () => {
  for (const id of ['1001', '1002']) await setPoints('teacher', id, '9');
  vi.spyOn(Date, 'now').mockReturnValue(0);
  for (const id of ['1001', '1002']) await setPoints('kim', id, '5');
  const { code, out } = await merge();
  expect(out).toMatch(/mine: +9, "Read" \(teacher, .*\n.*theirs: 5, "Read" \(kim, /);
  expect([code, await readTotals()]).toEqual([1, [9, 9]]);
  expect((await merge('--keep', /\[(\w+)\] theirs/.exec(out)![1]!)).code).toBe(1);
  expect((await merge('--keep', 'mine')).code).toBe(0);
  expect([(await merge()).code, await readTotals()]).toEqual([0, [5, 9]]);
  expect((await run('kim', 'merge', 'teacher')).code).toBe(0);
  expect(await readTotals('kim')).toEqual([5, 9]);
  expect((await run('teacher', 'history', '1001')).out).toContain('from 9 to 5');
});

const [group] = Object.keys(readCatalog(courseRoot).find(({ id }) => id === exercise)!.points);
const setGroup = (out: string, points: string) =>
  run(out, 'override', '1001', exercise, points, '--group', group!, '--reason', 'Tidy');

it.each([
  ['teacher', 'kim', 'mine'],
  ['teacher', 'kim', 'theirs'],
  ['kim', 'teacher', 'mine'],
  ['kim', 'teacher', 'theirs'],
])(
  "disputes %s's points for an exercise and %s's for one of its groups, then keeps %s",
  async (whole, part, side) => {
    await setPoints(whole, '1001', '9.5');
    await setGroup(part, '50%');
    const [winner, loser] = side === 'mine' ? ['teacher', 'kim'] : ['kim', 'teacher'];
    const before = await readTotals();
    const feedback = read(`${winner}/feedback/1001.md`);
    expect(read(`${loser}/feedback/1001.md`)).not.toBe(feedback);
    const { code, out } = await merge();
    expect(out).toMatch(/1 conflict.*Ada Abel \(1001\), points for start\/warm-up:/s);
    for (const text of ['9.5, "Read"', `points for "${group}"`]) expect(out).toContain(text);
    expect([code, await readTotals()]).toEqual([1, before]);
    const choice = new RegExp(`\\[(\\w+)\\] ${side}`).exec(out)![1]!;
    expect((await merge('--keep', choice)).code).toBe(0);
    expect((await merge()).out).toContain('Nothing new');
    expect((await run('kim', 'merge', 'teacher')).code).toBe(0);
    for (const out of [winner, loser]) expect(read(`${out}/feedback/1001.md`)).toBe(feedback);
  },
);

it('disputes overlapping points again if the copies settled them in opposite ways', async () => {
  await setPoints('teacher', '1001', '9');
  await setGroup('kim', '50%');
  copy('teacher', 'sent');
  await merge('--keep', 'mine');
  await run('kim', 'merge', 'sent', '--keep', 'mine');
  expect(await merge()).toMatchObject({ code: 1, out: expect.stringContaining('1 conflict') });
});

it("lets a marker replace a group's points that they've seen, and leaves those out of the feedback", async () => {
  await setGroup('teacher', '50%');
  await run('kim', 'merge', 'teacher');
  expect((await setPoints('kim', '1001', '9')).out).toContain("test groups don't count");
  expect([(await merge()).code, (await readTotals())[0]]).toEqual([0, 9]);
  const csv = (await run('teacher', 'export', '--format', 'csv')).out;
  for (const text of [read('teacher/feedback/1001.md'), read('teacher/feedback/1001.html'), csv]) {
    expect(text).toContain('Read');
    expect(text).not.toContain('Tidy');
  }
  await setPoints('teacher', '1001', 'none');
  expect(read('teacher/feedback/1001.md')).toContain('Tidy');
});

it('leaves the points for a group that the tests no longer have out of the feedback', async () => {
  const points = { learner: '1001', exercise, group: 'Removed', points: 5, reason: 'Tidy' };
  await withClass(join(folder, 'teacher'), ({ store }) =>
    store.data.adjustments.append('overrides', points),
  );
  await run('teacher', 'report');
  expect(read('teacher/feedback/1001.md')).not.toContain('Tidy');
});

const hidingPairs: Record<string, [hider: string[], hidden: string[], warning: RegExp]> = {
  'an excuse hides points': [
    ['excuse', '1001'],
    ['override', '1001', exercise, '7', '--reason', 'Read'],
    /points for .*no effect while the student is excused/,
  ],
  'a chosen attempt hides added work': [
    ['attempt', '1001', '1'],
    ['add', '1001', 'second', '--submitted', '2020-03-09T12:00:00Z'],
    /choice of attempt: there's an upload/,
  ],
  "a group's points hide added work": [
    ['override', '1001', exercise, '50%', '--group', group!, '--reason', 'Tidy'],
    ['add', '1001', 'second', '--submitted', '2020-03-09T12:00:00Z'],
    /points for .*older or other work/,
  ],
  'a corrected time hides the time of added work': [
    ['attempt', '1001', '2', '--submitted', '2020-03-08T12:00:00Z'],
    ['add', '1001', 'first', '--submitted', '2020-03-09T12:00:00Z'],
    /added work "first": the time that was set/,
  ],
};

it.each(Object.keys(hidingPairs))('warns once, on either side, if %s', async (name) => {
  const [[hide, ...hider], [command, ...hidden], warning] = hidingPairs[name]!;
  await add('teacher', 'first', 1);
  await run('kim', 'merge', 'teacher');
  await run('teacher', hide!, ...hider);
  await run('kim', command!, ...hidden);
  copy('teacher', 'sent');
  expect((await merge()).out).toMatch(warning);
  expect((await merge()).out).not.toContain('check these');
  expect((await run('kim', 'merge', 'sent')).out).toMatch(warning);
});

it('merges nothing if a write fails', async () => {
  await setPoints('kim', '1001', '7');
  const { appendAll } = AdjustmentLog.prototype;
  const append = vi.spyOn(AdjustmentLog.prototype, 'appendAll');
  append.mockImplementation(async function (this: AdjustmentLog, rows) {
    await appendAll.call(this, rows);
    throw new Error('disk full');
  });
  await merge().catch(() => {});
  expect(append).toHaveBeenCalled();
  expect(await readTables('teacher')).toEqual([]);
});

it("follows a corrected id, and doesn't give a student's marks to whoever has their id now", async () => {
  await setPoints('kim', '1001', '7');
  await setPoints('kim', '1002', '3');
  rmSync(join(folder, 'in/Ben Brandt'), { recursive: true });
  writeFiles(folder, { 'roster.csv': roster(ada.replace('1001', '1002')) });
  await run('teacher', 'grade');
  expect((await merge()).out).toContain("Ben Brandt (1002): this student isn't in both classes");
  expect(await readTotals()).toEqual([7]);
  expect(existsSync(join(folder, 'teacher/feedback/1001.md'))).toBe(false);
  await setPoints('teacher', '1002', '8');
  await run('kim', 'merge', 'teacher');
  expect(await readTotals('kim')).toEqual([8, 3]);
});

it('says which marks are about older work or another maximum, and finds conflicts on moved lines', async () => {
  await setPoints('kim', '1001', '7');
  for (const line of ['1', '2']) await run('kim', 'comment', '1001', exercise, line, 'Why?');
  writeFiles(folder, {
    [`in/Ada Abel/${exercise}.ts`]: code('null', 'const a = 1;\n'),
    'week.json': assignment(20),
  });
  await run('teacher', 'grade');
  await run('teacher', 'comment', '1001', exercise, '2', 'Good name');
  const { out } = await merge();
  expect(out).toMatch(/points for .*older/);
  expect(out).toContain("You gave 7 of 10, but it's now worth 20.");
  expect(out).toContain('the line is gone');
  expect(out).toMatch(/1 conflict.*"Good name".*"Why\?"/s);
  expect(out).not.toContain('Not merged');
  expect((await run('kim', 'merge', 'teacher')).out).toContain("an upload that you haven't graded");
});

it('grades added work, and keeps track of which upload was chosen or taken back', async () => {
  await add('kim', 'second', 2);
  const chosen = (await readCode('kim')).includes('second') ? '2' : '1';
  await run('kim', 'attempt', '1001', chosen);
  await run('kim', 'comment', '1001', exercise, '2', 'Better');
  await add('teacher', 'first', 1);
  expect((await merge()).out).not.toContain('Not merged');
  expect((await readRows())[0]!.choice?.value).toBe(Number(chosen) + 1);
  expect(read('teacher/feedback/1001.md')).toMatch(/"second".*Better/s);

  await add('teacher', 'first', 3);
  await run('kim', 'attempt', '1001', 'none');
  await run('kim', 'add', '1001', 'none');
  expect((await merge()).out).not.toContain('conflict');
  expect((await readRows())[0]!.choice?.value).toBeNull();
  expect((await merge()).out).toContain('Nothing new');
  expect((await run('teacher', 'add', '1001', 'none')).out).toContain('Took back "first"');
  expect((await run('teacher', 'add', '1001', 'none')).code).toBe(2);
});

it('rejects anything but a copy of the same week', async () => {
  await gradeAnew('separate');
  writeFiles(folder, { 'week.json': assignment(10, 'Week 2'), 'broken/class.db': 'x'.repeat(999) });
  await run('kim', 'grade', '--replace');
  await writeZip(join(folder, 'other.zip'), { 'notes.txt': 'Hello' });
  const errors = {
    teacher: "the folder that you're merging into",
    kim: 'another assignment',
    separate: "isn't a copy",
    broken: "Can't read the class in broken",
    'other.zip': "isn't the folder of one graded week",
    missing: 'There is no file or folder',
  };
  for (const [path, message] of Object.entries(errors))
    expect(await run('teacher', 'merge', path)).toMatchObject({
      code: 2,
      err: expect.stringContaining(message),
    });
});

it.skipIf(!findPostgres())(
  'merges into PostgreSQL, where any command updates the pages',
  async () => {
    const server = await TestPostgres.start();
    try {
      await setPoints('kim', '1001', '7');
      await merge();
      await run('teacher', 'grade', '--database', server.address);
      await setPoints('kim', '1001', '6');
      expect(await merge()).toMatchObject({ code: 0, out: expect.stringContaining('-> 6 of 10') });
      copy('teacher', 'shared');
      await run('shared', 'comment', '1001', 'Well done');
      await run('teacher', 'history');
      expect(read('teacher/feedback/1001.md')).toContain('Well done');
      expect((await run('teacher', 'merge', 'shared')).out).toContain('the same database');
    } finally {
      await server.destroy();
    }
  },
);

it.each(['mine', 'theirs'])('mentions a conflict in exports until --keep %s', async (side) => {
  const exportCsv = () => run('teacher', 'export', '--format', 'csv');
  copy('teacher', 'lee');
  await setPoints('teacher', '1001', '5');
  await setPoints('kim', '1001', '7');
  await merge();
  await run('teacher', 'merge', 'lee');
  const subject = `Ada Abel (1001), points for ${exercise}`;
  expect(await exportCsv()).toMatchObject({ code: 0, err: expect.stringContaining(subject) });
  expect((await run('term', 'term', 'teacher')).out).toContain(subject);
  const forBen = await run('teacher', 'export', '--format', 'github', '--learner', '1002');
  expect(forBen.err).not.toContain('conflict');
  await merge('--keep', side);
  expect((await exportCsv()).err).not.toContain('conflict');
});

it("rescales a colleague's percentage, and asks about their points", async () => {
  await setPoints('kim', '1001', '80%');
  await setPoints('kim', '1002', '8');
  writeFiles(folder, { 'week.json': assignment(40) });
  await run('teacher', 'grade');
  expect(await merge()).toMatchObject({ code: 1, out: expect.stringContaining('gave 8 of 10') });
  expect(await readRows()).toMatchObject([{ total: 32 }, { undecided: 40 }]);
});

it("doesn't take the same number on different scales for agreement", async () => {
  await setPoints('kim', '1001', '8');
  writeFiles(folder, { 'week.json': assignment(40) });
  await run('teacher', 'grade');
  await setPoints('teacher', '1001', '8');
  expect((await merge()).out).toMatch(/mine: +8, .*theirs: 8 of 10, /s);
  expect((await readTotals())[0]).toBe(8);
});
