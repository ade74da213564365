// A file that passed in a released version must keep passing.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { readLessonHeads } from '../../../content/index.ts';
import { type Exercise, readCatalog, secretFiles } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { Grader } from '../../../grader/engine/grader.ts';
import type { ResultRecord } from '../../../grader/verdict/record.ts';
import { buildOutline } from '../../../learner/outline/build-outline.ts';
import { getFullPath } from '../../../learner/outline/outline.ts';
import { layerNames } from '../../import-rules.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';
import { nightly } from '../../support/nightly.ts';
import { listSolutions, parseRecord, recordPath } from './release-record.ts';
import { unpackStoredData } from './stored-data.ts';

const catalog = readCatalog(courseRoot);
const grader = Grader.open();
afterAll(() => grader.close());

const released = [...parseRecord(readFileSync(recordPath, 'utf8'))].flatMap(([id, hashes]) =>
  hashes.map((hash) => [id, hash] as const),
);

function grade(exercise: Exercise, file: string, root = exercise.answerKey): Promise<ResultRecord> {
  return grader.grade({
    exercise,
    root,
    file,
    owner: 'author',
    wallClockFactor: 200,
  });
}

it.each(released)('%s, released as %s, is kept and passes', async (id, hash) => {
  const exercise =
    catalog.find((each) => each.id === id) ??
    expect.unreachable(`${id} was released, so it must stay.`);
  const file = listSolutions(exercise).get(hash);
  if (file === undefined)
    expect.unreachable(
      `A released solution was changed or deleted. Save its previous version in ${exercise.answerKey}/released/.`,
    );
  // `author check` already grades the reference and the accepted solutions.
  if (!file.startsWith('released/')) return;
  const { status, problem, tests } = await grade(exercise, file);
  const failed = tests.filter((test) => test.status !== 'passed');
  expect(
    { problem, failed: failed.map(({ id, message }) => `${id}: ${message}`), status },
    file,
  ).toEqual({ problem: null, failed: [], status: 'passed' });
});

it.each([
  ['apiserver/rbac-authorizer', 'released/reference-9298a763.ts', "['*/']"],
  [
    'apiserver/request-info',
    'released/a-pattern-for-the-path-9298a763.ts',
    'ignores the field selector',
  ],
  ['controllers/operator', 'released/reference-fab300bd.ts', 'to UDP'],
  ['controllers/leader-election', 'accepted/optimistic-renewal.ts', 'If onStartedLeading calls'],
  [
    'controllers/leader-election',
    'accepted/creates-first-and-steps-down-early.ts',
    'If onStartedLeading calls',
    'If onStoppedLeading calls',
  ],
  ['scheduler/device-allocation', 'accepted/whole-sets-in-reverse.ts', 'after each device'],
])('in %s, %s gets advice, and the reference gets none', async (id, solution, ...advice) => {
  const exercise = catalog.find((each) => each.id === id)!;
  const adviceFor = async (file: string) =>
    (await grade(exercise, file)).tests.flatMap((test) => test.advice ?? []);
  expect(await adviceFor(solution)).toEqual(advice.map((text) => expect.stringContaining(text)));
  expect(await adviceFor(secretFiles.reference)).toEqual([]);
});

it("passes an operator that drops a Website's owner references, with advice", async () => {
  const exercise = catalog.find(({ id }) => id === 'controllers/operator')!;
  const root = createTempDir('course-operator-');
  const reference = readFileSync(join(exercise.answerKey, secretFiles.reference), 'utf8');
  const source = reference.replace(
    'metadata, finalizers }',
    'metadata, finalizers, ownerReferences: [] }',
  );
  writeFileSync(join(root, 'operator.ts'), source);
  const { status, tests } = await grade(exercise, 'operator.ts', root);
  expect(status).toBe('passed');
  expect(tests.flatMap(({ advice }) => advice ?? [])).toEqual([
    expect.stringContaining('owner references'),
  ]);
});

// With each release, an author added a lesson, filled in the `author new` template, and ran `author
// mutate` and `author check --record`. The check then passed. With ba41c135, they also put the
// exercise on the core path, with a scene, a guide and a milestone.
describe("an author's upgraded clone", nightly, () => {
  const stored = unpackStoredData();
  const clone = stored.locate('clone');
  const ids = ['etcd/greeting', 'etcd/salutation'];

  function run(args: readonly string[], exitCode = 0): string {
    const { status, stdout, stderr } = spawnSync(process.execPath, ['dist/course.js', ...args], {
      cwd: clone,
      encoding: 'utf8',
    });
    expect(status, stdout + stderr).toBe(exitCode);
    return stdout;
  }

  function edit(path: string, from: string | RegExp, to: string): void {
    writeFileSync(join(clone, path), readFileSync(join(clone, path), 'utf8').replace(from, to));
  }

  function restoreAuthoredFiles(): void {
    for (const release of ['ba41c135', '4668972a']) stored.copy(`authors/${release}`, clone);
  }

  beforeAll(() => {
    const rootFiles = ['esbuild.config.mjs', 'package.json', 'tsconfig.json'];
    for (const path of [...layerNames, 'lessons', 'locales', 'scripts', ...rootFiles])
      cpSync(join(courseRoot, path), join(clone, path), { recursive: true });
    symlinkSync(join(courseRoot, 'node_modules'), join(clone, 'node_modules'));
    restoreAuthoredFiles();
    // Scenes are compiled into the program, so a copy of dist/ wouldn't do.
    execFileSync(process.execPath, ['esbuild.config.mjs'], { cwd: clone });
    run(['init', 'my-cluster']);
  });
  afterEach(restoreAuthoredFiles);

  it('passes the check, with warnings about what has changed', () => {
    const output = run(['author', 'check', 'lessons', ...ids]);
    expect(output).toMatch(/Warning: .*greeting\/interview.yaml: is missing. Fix: write/);
    expect(output).toMatch(/Warning: .*salutation\/feedback.txt: .* is out of date.*--record/);
  });

  it('has the custom lessons and exercises on its path', () => {
    const listed = run(['list']).split(/\s+/);
    expect(listed).toEqual(expect.arrayContaining(ids.flatMap((id) => [`${id}s`, id])));
    const outline = buildOutline(readLessonHeads(clone), readCatalog(clone));
    const path = getFullPath(outline).map(({ id }) => id);
    expect(path.join()).toContain('etcd/mvcc-store,etcd/greetings,etcd/greeting,etcd/watch,');
    expect(path.join()).toContain('etcd/salutations,etcd/salutation,');
    expect(outline.milestones.map(({ title }) => title)).toContain('Greet the members');
  });

  it.each(ids)('teaches and grades %s', (id) => {
    expect(run(['read', `${id}s`])).toContain('has a name');
    cpSync(
      join(clone, 'grader/answer-keys', id, 'reference.ts'),
      join(clone, `my-cluster/${id}.ts`),
    );
    expect(run(['grade', id])).toContain('100');
  });

  it("only warns about rules that even earlier releases didn't have", () => {
    for (const name of ['scene.ts', 'guide.md'])
      rmSync(join(clone, 'exercises/etcd/greeting', name));
    edit('exercises/etcd/greeting/exercise.json', /"milestone": {[^}]*}/, '"milestone": "Greet"');
    edit('exercises/etcd/greeting/exercise.json', '"minutes": 5', '"minutes": 30');
    edit(
      'lessons/etcd/07-greetings/en.md',
      'has a name',
      'has a name in member.go, like a ResourceSlice',
    );
    const output = run(['author', 'check', 'lessons', 'etcd/greeting', '--no-mutants']);
    for (const subject of [
      'scene.ts',
      'guide.md',
      'milestone',
      'minutes',
      'member.go',
      'ResourceSlice',
    ])
      expect(output).toMatch(new RegExp(`Warning: .*${subject}`));
  });

  it('still fails the check for a wrong reference solution or changed points', () => {
    edit('grader/answer-keys/etcd/greeting/reference.ts', 'hello', 'goodbye');
    edit('grader/answer-keys/etcd/salutation/feedback.txt', ': 0 (0)', ': 50 (50)');
    expect(run(['author', 'check', ...ids], 1)).toMatch(/✗ etcd\/greeting.*✗ etcd\/salutation/s);
  });
});
