// Hands in one solution in several layouts, changes some of the archives, and grades them as a class.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { CourseClass } from '../../../classroom/commands/class.ts';
import { getWorkView } from '../../../classroom/commands/marking/marking-view.ts';
import { OpenedClass } from '../../../classroom/points/opened-class.ts';
import {
  createRepository,
  type Files,
  writeFiles,
} from '../../../classroom/testing/write-archives.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot, courseVersion } from '../../../grader/index.ts';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';

const root = mkdtempSync(join(tmpdir(), 'course-same-score-'));
const workspace = join(root, 'my-cluster');
const entry = 'start/warm-up.ts';
const note = 'hand-in.txt';
const solution = `export function chooseNode(nodes) {
  const ready = nodes.filter((node) => node.ready);
  return ready.sort((a, b) => a.pods - b.pods)[0]?.name ?? null;
}`;
const sloppy = solution.replace('const ready', 'ready');
const forward = (specifier: string): string => `export * from /* all */ '${specifier}';`;
const lastHelper = 'my lib/键 (1).ts';
const layout: Files = {
  [entry]: forward('./readMetrics'),
  'start/readMetrics.ts': forward('../lib/'),
  'lib/index.ts': forward('../helpers/warm-up'),
  'helpers/warm-up.ts': forward('./lease.js'),
  'helpers/lease.ts': forward('../dist/a'),
  'dist/a.ts': forward('../.hidden/a'),
  '.hidden/a.ts': forward('../v2/a'),
  'v2/a.ts': forward('..'),
  'index.ts': `import './etcd/watch'; ${forward(`./${lastHelper}`)}`,
  [lastHelper]: solution,
};
const tooling: Files = {
  'start/warm-up.test.ts': "import './warm-up';",
  'start/__snapshots__/warm-up.test.ts.snap': 'exports[`a`] = `1`;',
  'test/lease.ts': "import { it } from 'vitest';",
  'try.ts': "import './start/warm-up';",
  'vitest.config.mts': 'export default {};',
  'package.json': '{}',
  'node_modules/a/lease.ts': 'export const a = 1;',
};
const assignment = {
  title: 'Week 1',
  exercises: { 'start/warm-up': 10, 'etcd/lease': 10 },
  due: '2020-01-01T00:00:00Z',
  late: { percentPerDay: 10 },
};

const runClass = (...args: string[]) =>
  runCourseInProcess(root, ['class', ...args, '--out', 'out']);
const grade = () =>
  runClass('grade', 'in', '--assignment', 'week.json', '--sandbox', 'auto', '--jobs', '1');

async function handIn(files: Files): Promise<Files> {
  writeFiles(workspace, files);
  await runCourseInProcess(workspace, ['hand-in', '--out', '../a.zip']);
  const entries = Object.entries(unzipSync(readFileSync(join(root, 'a.zip'))));
  return Object.fromEntries(entries.map(([path, bytes]) => [path, strFromU8(bytes)]));
}

function upload(
  name: string,
  files: Record<string, string | undefined>,
  mtime = '2019-06-01',
): void {
  const entries = Object.entries(files).flatMap(([path, text]) =>
    text ? [[path, strToU8(text.replace(/^Created .*/m, ''))]] : [],
  );
  writeFileSync(join(root, 'in', `${name}.zip`), zipSync(Object.fromEntries(entries), { mtime }));
}

let packed: Files;
let output: string;
let exported: { out: string; err: string };

beforeAll(async () => {
  await runCourseInProcess(root, ['init']);
  mkdirSync(join(root, 'in'));
  writeFiles(root, { 'week.json': JSON.stringify(assignment) });
  packed = await handIn(layout);
  const olderNote = `  ${entry}  100 of 100 points\n`;
  upload('unchanged', packed);
  upload('tardy', packed, '2020-01-04');
  upload('tooling', { ...packed, ...tooling });
  upload('slashes', {
    ...packed,
    'lib/index.ts': undefined,
    'lib//index.ts': packed['lib/index.ts'],
  });
  createRepository(join(root, 'in/clone'), { ...packed, ...tooling }, '2019-06-01T00:00:00Z');
  upload('edited', { ...packed, [lastHelper]: sloppy });
  upload('broken', { ...packed, [lastHelper]: '\n\nfunction (' });
  upload('emptied', { [note]: packed[note] });
  upload('earlier', { [entry]: sloppy, [note]: olderNote });
  const miscased = await handIn({ [entry]: forward('./pick'), 'start/Pick.ts': solution });
  upload('miscased', miscased);
  const forged = miscased[note]!.replace(/^Scores: .*/m, /^Scores: .*/m.exec(packed[note]!)![0]);
  upload('forged', { ...miscased, [note]: forged });
  upload('reseeded', { ...miscased, [note]: forged.replace(/seed \d+/, 'seed 1') });
  const packedWith = (version: string) => forged.replace(/grader \S+/, `grader ${version}`);
  upload('behind', { ...miscased, [note]: packedWith('0.1.0+2') });
  upload('ahead', { ...miscased, [note]: packedWith('99.0.0+7') });
  const { out, err } = await grade();
  output = out + err;
  exported = await runClass('export', '--format', 'json');
});
afterAll(() => rmSync(root, { recursive: true, force: true }));

const findStudent = (name: string) =>
  JSON.parse(exported.out).learners.find(({ id }: { id: string }) => id === name);
const findWarning = (text: string, name: string) =>
  text.split('\n').find((line) => line.includes(`${name}, start/warm-up: The archive`));

it.each(['unchanged', 'tooling', 'slashes', 'clone'])(
  'gives the %s upload the points that it had at home',
  (name) => {
    expect(packed[note]).toContain('100 of 100');
    expect(findStudent(name)).toMatchObject({ total: 10 });
    expect(findWarning(exported.err, name)).toBeUndefined();
  },
);

it.each([
  ['edited', /earns 0 of 10 .* its code changed.*键 \(1\)\.ts, line 2\).*ready is not defined/],
  ['broken', /syntax error \(my lib\/键 \(1\)\.ts, line 3\)/],
  ['emptied', /no usable start\/warm-up\.ts/],
  ['earlier', /recorded 100 of 100 .* older version.*line 2/],
  ['forged', /score was edited.*line 1.*named start\/Pick\.ts/],
  ['reseeded', /seed changed/],
  ['behind', `version changed from 0.1.0 to ${courseVersion}. To avoid this, use the same version`],
  ['ahead', `version changed from 99.0.0 to ${courseVersion}. To avoid this, use the same version`],
])('says why the %s archive earns less than it recorded', (name, reason) => {
  for (const text of [output, exported.err]) expect(findWarning(text, name)).toMatch(reason);
  expect(findStudent(name).total ?? 0).toBe(0);
  expect(readFileSync(join(root, 'out/index.html'), 'utf8')).toMatch(reason);
});

it("doesn't blame the version if an earlier release both packed and graded the archive", async () => {
  const { readGradedJob } = OpenedClass.prototype;
  const spy = vi.spyOn(OpenedClass.prototype, 'readGradedJob');
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementation(async function (this: OpenedClass, job) {
    return { ...(await readGradedJob.call(this, job)), version: '0.1.0' };
  });
  const { err } = await runClass('export', '--format', 'json');
  expect(findWarning(err, 'behind')).toContain('The code and the tests are the same');
});

it('tells the teacher which version of the course packed an attempt, if its archive says so', async () => {
  expect((await runClass('attempt', 'unchanged')).out).toContain(`version ${courseVersion}.`);
  expect((await runClass('attempt', 'behind')).out).toContain('packed with course version 0.1.0.');
  expect((await runClass('attempt', 'earlier')).out).not.toContain('version');
});

it("doesn't warn about a late penalty, or about work that failed at home too", () => {
  for (const name of ['tardy', 'miscased']) {
    expect(findStudent(name).total).toBeLessThan(10);
    expect(findWarning(output, name)).toBeUndefined();
  }
});

it('shows and compares the helpers along with the file that imports them', async () => {
  const course = await CourseClass.open(join(root, 'out'), readCatalog(courseRoot));
  onTestFinished(() => course.close());
  const { helpers } = await getWorkView(course, 'edited', 'start/warm-up');
  expect(helpers).toContainEqual({ path: lastHelper, text: sloppy });
  const { equal } = await course.similar(1, async () => []);
  const copies = equal.flatMap(({ learners }) => learners);
  expect(['unchanged', 'edited'].filter((name) => copies.includes(name))).toEqual(['unchanged']);
});

it('stops warning once the teacher has set the points', async () => {
  await runClass('override', 'edited', 'start/warm-up', '5', '--reason', 'One typo');
  const { err } = await runClass('export', '--format', 'csv');
  expect(['edited', 'broken'].filter((name) => findWarning(err, name))).toEqual(['broken']);
});

it('shows the line and the error when a regrade lowers a grade', async () => {
  upload('unchanged', { ...packed, [lastHelper]: sloppy });
  await grade();
  expect(readFileSync(join(root, 'out/changes.txt'), 'utf8')).toMatch(
    /start\/warm-up: 10 of 10 -> 0 of 10, because .*line 2\).*ready is not defined/,
  );
});
