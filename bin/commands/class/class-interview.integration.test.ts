import { mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { readInterviewQuestions } from '../../../grader/interview-questions.ts';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';

const warmUp = 'start/warm-up';
const affinity = 'scheduler/node-affinity';
const taints = 'scheduler/taints-tolerations';
const file = `${warmUp}.ts`;
const solution = `import { none } from './none.ts';
export function chooseNode(nodes) {
  const unused = '</pre><script>\u202e\u001b[2J';
  const ready = nodes.filter((node) => node.ready);
  return ready.sort((a, b) => a.pods - b.pods)[0]?.name ?? none;
}`;
const solved = { [file]: solution, 'start/none.ts': 'export const none = null;' };
const unfinished = 'export const unfinished = true;';
const readCourseFile = (path: string) => readFileSync(join(courseRoot, path), 'utf8');

const folder = mkdtempSync(join(tmpdir(), 'course interview '));
const run = (...args: string[]) => runCourseInProcess(folder, args);
const interview = (out: string, ...args: string[]) =>
  run('class', 'interview', '--out', out, ...args);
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
    [`${out}.json`]: JSON.stringify({ exercises: [warmUp, affinity, taints], ...settings }),
    [`${out}.csv`]: `id,name\nnobody,No Work\n${Object.keys(students)
      .map((id) => `${id},${id} <b>Lee`)
      .join('\n')}`,
  });
  const inputs = ['--assignment', `${out}.json`, '--roster', `${out}.csv`];
  await run('class', 'grade', dir, '--out', out, ...inputs, '--jobs', '1', '--sandbox', 'auto');
}

/** Returns the contents of every file in a class's folder, except for the sheets. */
function readOtherFiles(out: string): Record<string, string> {
  const entries = readdirSync(join(folder, out), { recursive: true, withFileTypes: true });
  const paths = entries
    .filter((entry) => entry.isFile() && !entry.parentPath.endsWith('interviews'))
    .map(({ parentPath, name }) => join(parentPath, name));
  return Object.fromEntries(paths.map((path) => [path, readFileSync(path, 'base64')]));
}

beforeAll(() =>
  gradeClass('out', {
    ada: {
      ...solved,
      [`${affinity}.ts`]: readCourseFile(`grader/answer-keys/${affinity}/reference.ts`),
      [`${taints}.ts`]: unfinished,
    },
    beginner: solved,
    stubby: { [file]: readCourseFile(`exercises/${warmUp}/stub.ts`) },
    wrong: { [`${taints}.ts`]: unfinished },
  }),
);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

it('writes a reproducible sheet and nothing else, and keeps its answers off the terminal', async () => {
  rmSync(join(folder, 'out/feedback/ada.html'));
  rmSync(join(folder, 'out/.revision'));
  const before = readOtherFiles('out');

  const { code, out } = await interview('out', 'ada', '--seed', '5');
  expect(out).toMatch(/--seed 5\.\n\nada <b>Lee \(ada\)\n {2}scheduler\/\S+: .*ada-5\.html\n$/);
  expect(code).toBe(0);
  expect(readOtherFiles('out')).toEqual(before);

  const sheet = read('out/interviews/ada-5.html');
  await run('class', 'report', '--out', 'out');
  expect(readdirSync(join(folder, 'out/interviews'))).toEqual(['ada-5.html']);
  await interview('out', 'ada', '--seed', '5');
  expect(read('out/interviews/ada-5.html')).toBe(sheet);
});

it('lets the seed choose among the exercises that have written questions', async () => {
  const headings = new Set<string>();
  for (const seed of ['1', '2', '3', '4', '5', '6']) {
    await interview('out', 'ada', '--seed', seed);
    const sheet = read(`out/interviews/ada-${seed}.html`);
    const [, exercise] = /<h2>(\S+)\.ts /.exec(sheet)!;
    expect(sheet.match(/<article>/g)).toHaveLength(5);
    headings.add(`${exercise} ${/hasn't passed/.test(sheet) ? 'fails' : 'passes'}`);
  }
  expect(headings).toEqual(new Set([`${affinity} passes`, `${taints} fails`]));
});

it("asks the exercise's questions about a failing file", async () => {
  expect((await interview('out', 'wrong', '--seed', '1')).code).toBe(0);
  const { change } = readInterviewQuestions(join(courseRoot, 'grader/answer-keys', taints))!;
  const sheet = read('out/interviews/wrong-1.html');
  expect(sheet).toContain(`5. ${change.question.split(/[`'"<>&]/)[0]}`);
  expect(sheet).toContain(`   1  ${unfinished}`);
});

it('asks the general questions if there are no others, and shows helpers and escapes code', async () => {
  expect(await interview('out', 'beginner', '--seed', '1')).toMatchObject({
    code: 0,
    out: expect.stringContaining('start/warm-up has no written questions'),
  });
  const sheet = read('out/interviews/beginner-1.html');
  expect(sheet).toMatch(/start\/none\.ts.* {3}1 {2}export const none/);
  expect(sheet).toContain('&lt;/pre&gt;&lt;script&gt;\\u202e\\u001b[2J');
  expect(sheet).not.toMatch(/<b>|<script>/);
});

it.each([
  ['stubby', 'Skipped start/warm-up: the file is the unchanged stub'],
  ['nobody', `${taints}: nothing was submitted`],
])('says why there is no sheet for %s', async (student, reason) => {
  expect(await interview('out', student)).toMatchObject({
    code: 1,
    out: expect.stringContaining(reason),
  });
});

it('counts the skipped exercises if there are many', async () => {
  const stub = readCourseFile(`exercises/${warmUp}/stub.ts`);
  await gradeClass('whole', { stubby: { [file]: stub } }, { exercises: undefined });
  expect((await interview('whole', 'stubby')).out.match(/Skipped.*/g)).toEqual([
    'Skipped start/warm-up: the file is the unchanged stub.',
    expect.stringMatching(/^Skipped \d+ exercises: nothing was submitted\.$/),
  ]);
});

it("says so if the class's copy of the code is gone", async () => {
  await gradeClass('gone', { ada: solved });
  rmSync(join(folder, 'gone/submissions'), { recursive: true });
  expect(await interview('gone', 'ada')).toMatchObject({
    code: 2,
    err: expect.stringMatching(/submitted file is missing: .*warm-up\.ts/),
  });
});

it.each([
  [['zed'], 'zed'],
  [[], 'Name a student or use --sample'],
  [['ada', '--sample', '1'], 'but not both'],
  [['--sample', '4'], 'only 3 of 5 handed in code'],
  [['--sample', '2', '--exercise', 'affinity'], `only 1 of 5 handed in ${affinity}`],
  [['ada', '--exercise', 'scheduler'], 'matches several exercises'],
  [['ada', '--exercise', 'lease'], 'has no exercise "lease"'],
  [['ada', '--exercise', ''], 'exercise'],
])('rejects the arguments %j', async (args, message) => {
  expect(await interview('out', ...args)).toMatchObject({
    code: 2,
    err: expect.stringContaining(message),
  });
});

it('samples everyone who handed in code, in an order that depends on the seed', async () => {
  const sample = async (seed: string) =>
    (await interview('out', '--sample', '3', '--seed', seed)).out.match(/(?<=Lee \()\w+/g)!;
  const first = await sample('1');
  expect(first.toSorted()).toEqual(['ada', 'beginner', 'wrong']);
  expect(await sample('1')).toEqual(first);
  expect(await sample('2')).not.toEqual(first);
});

describe('with --exercise', () => {
  it('keeps a sheet for each chosen exercise', async () => {
    const names = ['warm-up', 'node-affinity', 'taints-tolerations'];
    for (const name of names) await interview('out', 'ada', '--exercise', name, '--seed', '1');
    for (const name of names)
      expect(read(`out/interviews/ada-1-${name}.html`)).toContain(`/${name} · ada`);
  });

  it.each(['1', '2', '3'])('samples only those who worked on it (seed %s)', async (seed) => {
    const { out } = await interview('out', '--sample', '2', '--exercise', 'Taints', '--seed', seed);
    expect(out.match(/(?<=Lee \()\w+/g)!.sort()).toEqual(['ada', 'wrong']);
  });

  it("doesn't switch to another exercise for a student who skipped it", async () => {
    expect(await interview('out', 'beginner', '--exercise', taints)).toMatchObject({
      code: 1,
      out: expect.stringContaining(`Skipped ${taints}: nothing was submitted.`),
    });
  });
});

describe("with a teacher's own answer keys", () => {
  const ownQuestions = readCourseFile(`grader/answer-keys/${affinity}/interview.yaml`).replace(
    'question: >-\n',
    'question: >-\n    Our own question.\n',
  );
  const writeQuestions = (text: string) =>
    writeFiles(folder, { [`keys/${warmUp}/interview.yaml`]: text });

  beforeAll(async () => {
    writeFiles(folder, {
      [`keys/${taints}/suite.test.ts`]: `import { describe, it } from 'vitest';
${Object.keys(JSON.parse(readCourseFile(`exercises/${taints}/exercise.json`)).points)
  .map((group) => `describe(${JSON.stringify(group)}, () => it('is empty', () => {}));`)
  .join('\n')}`,
    });
    const students = { ada: solved, ben: { [`${taints}.ts`]: unfinished } };
    await gradeClass('custom', students, { answerKeys: 'keys' });
  });

  it("asks the course's questions about an exercise with a custom suite", async () => {
    await interview('custom', 'ben', '--seed', '1');
    expect(read('custom/interviews/ben-1.html').match(/<article>/g)).toHaveLength(5);
  });

  it("asks the teacher's questions, which don't outdate the grades", async () => {
    writeFiles(folder, { [`keys/${taints}/interview.yaml`]: ownQuestions });
    writeQuestions(ownQuestions);
    await interview('custom', '--sample', '2', '--seed', '1');
    for (const student of ['ada', 'ben'])
      expect(read(`custom/interviews/${student}-1.html`)).toContain('3. Our own question.');
    const exported = await run('class', 'export', '--out', 'custom', '--format', 'json');
    expect(exported).toMatchObject({ code: 0, err: expect.not.stringContaining('changed') });
  });

  it('rejects invalid questions', async () => {
    writeQuestions(ownQuestions.replace('design:', 'desing:'));
    expect(await interview('custom', 'ada')).toMatchObject({
      code: 2,
      err: expect.stringMatching(/keys.*interview\.yaml: desing is not a known key/),
    });
  });

  it("stops if it can't tell whether there are any", async () => {
    // Unlike missing permissions, a link to itself also stops root.
    rmSync(join(folder, 'keys/start'), { recursive: true });
    symlinkSync('start', join(folder, 'keys/start'));
    expect(await interview('custom', 'ada')).toMatchObject({
      code: 2,
      err: expect.stringContaining('symbolic link loop'),
    });
  });

  it('writes a sheet without them, and says so, if they are on another computer', async () => {
    rmSync(join(folder, 'keys'), { recursive: true });
    expect(await interview('custom', 'ben')).toMatchObject({
      code: 0,
      out: expect.stringContaining("keys is missing, so any questions in it weren't used"),
    });
  });
});
