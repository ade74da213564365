import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { listStubVersions } from '../../../exercises/stub-updates/index.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { listMutations } from '../../../grader/interview/mutations.ts';
import { Program } from '../../../grader/interview/program.ts';
import { findCourseStub } from '../../../learner/index.ts';
import { nightly } from '../../../test/support/nightly.ts';
import { planWeeks, writePlanWeek } from '../../../test/support/plan-week.ts';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';

const file = 'start/warm-up.ts';
const assignment = { exercises: ['start/warm-up'] };
const solution = `import { none } from './none.ts';
export function chooseNode(nodes) {
  const unused = '</pre><script>\u202e\u001b[2J';
  let best = none;
  let fewest = Infinity;
  for (const { name, pods, ready } of nodes) {
    if (!ready) continue; // A comment that explains the line.
    if (pods < fewest) {
      best = name;
      fewest = pods;
    }
  }
  return best;
}`;
const solved = { [file]: solution, 'start/none.ts': 'export const none = null;' };
const readCourseFile = (path: string) => readFileSync(join(courseRoot, path), 'utf8');

const folder = mkdtempSync(join(tmpdir(), 'course interview '));
const run = (...args: string[]) => runCourseInProcess(folder, args);
const interview = (out: string, ...args: string[]) =>
  run('class', 'interview', '--out', out, '--sandbox', 'auto', ...args);
const read = (path: string) => readFileSync(join(folder, path), 'utf8');

/** Grades each student's files into the folder `out`. */
async function gradeClass(
  out: string,
  students: Record<string, Record<string, string>>,
  settings = {},
) {
  const dir = join(folder, `${out}-in`);
  for (const [id, files] of Object.entries(students)) writeFiles(join(dir, id), files);
  writeFiles(folder, {
    [`${out}.json`]: JSON.stringify({ ...assignment, ...settings }),
    [`${out}.csv`]: `id,name\nnobody,No Work\n${Object.keys(students)
      .map((id) => `${id},${id} <b>Lee`)
      .join('\n')}`,
  });
  const inputs = ['--assignment', `${out}.json`, '--roster', `${out}.csv`];
  await run('class', 'grade', dir, '--out', out, ...inputs, '--jobs', '1', '--sandbox', 'auto');
}

beforeAll(() =>
  gradeClass('out', {
    ada: solved,
    terse: {
      ...solved,
      [file]: "export { chooseNode } from './other.ts';",
      'start/other.ts': solution,
    },
    stubby: { [file]: readCourseFile('exercises/start/warm-up/stub.ts') },
    wrong: { [file]: 'export const chooseNode = () => "x";' },
  }),
);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

it('writes a reproducible sheet, keeps its answers off the terminal, and changes no grade', async () => {
  const exportGrades = () => run('class', 'export', '--out', 'out', '--format', 'json');
  const before = [(await exportGrades()).out, read('out/feedback/ada.html')];

  const { code, out } = await interview('out', 'ada', '--seed', '5');
  expect(out).toMatch(/--seed 5\.\n\nada <b>Lee \(ada\)\n {2}\d questions?: .*ada-5\.html\n$/);
  expect(code).toBe(0);
  const sheet = read('out/interviews/ada-5.html');
  expect(sheet).toMatch(
    /chooseNode.*Which line would you suspect.*<details><summary>.*Line \d+.*2 points/s,
  );
  expect(sheet).toContain('&lt;/pre&gt;&lt;script&gt;\\u202e\\u001b[2J');
  expect(sheet).not.toMatch(/<b>|<script>/);
  expect(/tabindex.*?<\/pre>/s.exec(sheet)![0]).not.toContain('A comment');

  await run('class', 'report', '--out', 'out');
  expect([(await exportGrades()).out, read('out/feedback/ada.html')]).toEqual(before);
  expect(readdirSync(join(folder, 'out/interviews'))).toEqual(['ada-5.html']);
  await interview('out', 'ada', '--seed', '5');
  expect(read('out/interviews/ada-5.html')).toBe(sheet);
});

it.each([
  ['stubby', 'the file is the unchanged stub'],
  ['wrong', "the file doesn't pass all its tests"],
  ['nobody', 'nothing was submitted'],
  ['terse', 'Nothing in the passing code made a good question'],
])('says why there is no sheet for %s', async (student, reason) => {
  expect(await interview('out', student)).toMatchObject({
    code: 1,
    out: expect.stringContaining(reason),
  });
});

/** Grades an accepted solution, and returns the parts of each seed's questions. */
async function drawQuestions(id: string, style: string, seeds: string[]) {
  const text = readCourseFile(`grader/answer-keys/${id}/accepted/${style}.ts`);
  await gradeClass(style, { ada: { [`${id}.ts`]: text } }, { exercises: [id] });
  for (const seed of seeds) await interview(style, 'ada', '--seed', seed);
  return seeds.map((seed) => {
    const sheet = read(`${style}/interviews/ada-${seed}.html`);
    return {
      closed: /Part 1.*?Part 2/s.exec(sheet)![0],
      open: sheet.match(/(?<=continued<\/h3>).*?(?=<details>)/gs) as string[],
      answers: sheet.split('class="answers"')[1],
    };
  });
}

it("asks about a student's helpers without naming them or showing the change", async () => {
  const { closed, open, answers } = (
    await drawQuestions('addons/ingress-router', 'functional', ['1'])
  )[0]!;
  expect(open.length).toBeGreaterThan(1);
  expect(answers).toMatch(/Line \d+, in <code>(beginsWith|scoreOf).*Original: .*Copy: /s);
  expect(closed).not.toMatch(/beginsWith|scoreOf|line \d/);
  expect(closed + open).not.toContain('Copy:');
});

it('asks what a class stores before it shows the fields', nightly, async () => {
  const [sheet] = await drawQuestions('etcd/raft-leader-election', 'from-the-hints', ['1']);
  expect(sheet!.closed).toContain('fields does it work with');
  expect(sheet!.closed).not.toMatch(/#(votes|waited|timeout)/);
  expect(sheet!.answers).toMatch(/uses <code>#(votes|waited|timeout)/);
});

it("gives failing tests as the symptom if the code can't be replayed", async () => {
  const counting = `let calls = 0;\n${solution.replace('let best', 'calls++;\nlet best')}`;
  await gradeClass('counting', { ada: { ...solved, [file]: counting } });
  await interview('counting', 'ada', '--seed', '1');
  expect(read('counting/interviews/ada-1.html')).toContain('It passes every test except');
});

it('shares at most a third of its questions between two seeds, on average', nightly, async () => {
  const sheets = await drawQuestions('etcd/mvcc-store', 'one-event-log', ['1', '2', '3', '4']);
  const isShared = sheets.flatMap((a, index) =>
    sheets.slice(index + 1).flatMap((b) => a.open.map((each) => b.open.includes(each))),
  );
  expect(isShared.filter(Boolean).length).toBeLessThanOrEqual(isShared.length / 3);
});

it("says so if a passing file's syntax isn't supported", async () => {
  const decorated = `${solution}\nconst keep = (value) => value;\n@keep class Unused {}`;
  await gradeClass('syntax', { ada: { ...solved, [file]: decorated } });
  expect((await interview('syntax', 'ada')).out).toContain("interviews don't support the file's");
});

it('groups skipped exercises by their reason', async () => {
  writeFiles(join(folder, 'whole-in/wrong'), { [file]: 'export const chooseNode = () => "x";' });
  await run('class', 'grade', 'whole-in', '--out', 'whole', '--jobs', '1', '--sandbox', 'auto');
  expect((await interview('whole', 'wrong')).out.match(/Skipped.*/g)).toEqual([
    "Skipped start/warm-up: the file doesn't pass all its tests.",
    expect.stringMatching(/^Skipped \d+ exercises: nothing was submitted\.$/),
  ]);
});

it.each([
  [['zed'], 'zed'],
  [[], 'Name a student or use --sample'],
  [['ada', '--sample', '1'], 'but not both'],
  [['--sample', '3'], 'only 2 of 5 passed an exercise'],
])('rejects the arguments %j', async (args, message) => {
  expect(await interview('out', ...args)).toMatchObject({
    code: 2,
    err: expect.stringContaining(message),
  });
});

it('samples the students with passing code, in an order that depends on the seed', async () => {
  const sample = async (size: string, seed: string) =>
    (await interview('out', '--sample', size, '--seed', seed)).out.match(/(?<=Lee \()\w+/g);
  expect(await sample('2', '1')).toEqual(['ada', 'terse']);
  expect(await sample('1', '2')).toEqual(['terse']);
});

it("doesn't ask about code that came with an older version of a stub", () => {
  const history = JSON.parse(readCourseFile('exercises/stub-history.json'));
  for (const exercise of readCatalog(courseRoot))
    for (const stub of listStubVersions(history, exercise.file)) {
      const text = `function own() {\n  mine = 1;\n  return mine;\n}\n${stub}`;
      const program = new Program(text, new Program(findCourseStub(exercise, text)));
      expect(
        listMutations(program).map(({ line }) => line),
        exercise.id,
      ).toEqual([2]);
    }
});

it('gets past a submission or a change that loops forever', nightly, async () => {
  const looping = solution.replace(
    'for (const { name, pods, ready } of nodes) {',
    'for (let i = 0; ; i++) {\nif (i === nodes.length) {\nbreak;\n}\nconst { name, pods, ready } = nodes[i] ?? {};',
  );
  await gradeClass('loops', { ada: { ...solved, [file]: looping }, spin: { [file]: 'for (;;);' } });
  expect((await interview('loops', 'spin')).out).toContain('timed out, so it may loop forever');
  expect((await interview('loops', 'ada', '--seed', '1')).code).toBe(0);
});

it("answers from a class's custom suite, and says when that is missing", nightly, async () => {
  writeFiles(join(folder, 'keys'), {
    'start/warm-up/suite.test.ts': `import { describe, expect, it } from 'vitest';
import { chooseNode } from '#exercise/start/warm-up';
const node = (name: string) => ({ name, pods: 4321, ready: true });
describe('Pods go to the node with the fewest Pods', () => {
  it('picks the first of a tie', () => expect(chooseNode([node('a'), node('b')])).toBe('a'));
});
describe('A node that is not ready gets no Pods', () => it('is empty', () => {}));
describe('If no node is ready, the Pod waits', () => it('is empty', () => {}));`,
  });
  await gradeClass('custom', { ada: solved }, { answerKeys: 'keys' });
  expect((await interview('custom', 'ada', '--seed', '1')).out).toMatch(
    /\(ada\)\n {2}\d questions?:/,
  );
  expect(read('custom/interviews/ada-1.html')).toContain('pods: 4321');
  rmSync(join(folder, 'keys'), { recursive: true });
  expect((await interview('custom', 'ada')).err).toContain('answerKeys points to');
});

it.each(planWeeks.map((_, index) => index + 1))(
  'finds at least two questions in accepted solutions for week %i',
  nightly,
  async (week) => {
    const commands = writePlanWeek(join(folder, `week-${week}`), week);
    await run(...commands.grade);
    expect((await run(...commands.interview)).out).toMatch(/[23] questions: /);
  },
);
