import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/index.ts';
import { course } from '../testing/course-process.ts';
import { runCourseInProcess } from '../testing/run-course-in-process.ts';
import { formatSimulationText } from './format-simulation.ts';

const store = readCatalog(courseRoot).find(({ id }) => id === 'etcd/mvcc-store')!;
let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'course-simulate-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const run = (...args: string[]) => runCourseInProcess(folder, ['simulate', ...args]);
const learnerFilePath = () => join(folder, 'my-cluster', store.file);

it('prints the events as numbered sentences, without a workspace', () => {
  const { code, out } = course(
    folder,
    'simulate mvcc-store --steps 2 --do 1:delete-dns'.split(' '),
  );
  expect(code).toBe(0);
  expect(out.split('\n').filter((line) => /^ +\d+\. /.test(line)).length).toBeGreaterThan(4);
  expect(out).toMatch(/At the start\n {2}1\. An empty store is at revision 1\./);
  expect(out).toContain('After step 1, you chose: delete dns');
  expect(out).toContain('Step 2');
  expect(out).toMatch(/Choices you can make now.*\n {2}cut-1 +disconnect watcher 1/);
});

it.each(['scheduler/gang-scheduling', 'gang-scheduling'])(
  'runs %s, which belongs to a lesson',
  async (id) => {
    expect((await run(id, '--steps', '5')).out).toContain('Deadlock');
  },
);

it('draws the frames only with --pictures', async () => {
  expect((await run('mvcc-store', '--steps', '1')).out).not.toContain('─▸');
  expect((await run('mvcc-store', '--steps', '1', '--pictures')).out).toContain('─▸');
});

it('prints the same output for the same seed, and different output for another', async () => {
  const firstOutput = (await run('mvcc-store', '--seed', '7')).out;
  expect((await run('mvcc-store', '--seed', '7')).out).toBe(firstOutput);
  expect((await run('mvcc-store', '--seed', '8')).out).not.toBe(firstOutput);
});

it('includes every frame in the JSON output', async () => {
  const { out } = await run('mvcc-store', '--json', '--steps', '3');
  const { format, simulation, seed, moments } = JSON.parse(out) as {
    format: string;
    simulation: string;
    seed: number;
    moments: { step: number; sentences: string[]; picture: string[] }[];
  };
  expect({ format, simulation, seed }).toEqual({
    format: 'course/simulation/v1',
    simulation: 'etcd/mvcc-store',
    seed: 1,
  });
  expect(moments.map(({ step }) => step)).toEqual([0, 1, 2, 3]);
  expect(moments[3]!.picture.join('\n')).toContain('watcher 1');
});

it("runs the learner's file with --with and reports where it fails", async () => {
  await runCourseInProcess(folder, ['init']);
  const stub = await run('mvcc-store', '--with', 'mvcc-store');
  expect(stub.code).toBe(1);
  expect(stub.out).toContain('your code threw NotImplemented');
  expect(stub.out).toMatch(/This happened in etcd\/mvcc-store\.ts, line \d+\./);
  copyFileSync(join(store.answerKey, 'reference.ts'), learnerFilePath());
  const solved = await run('mvcc-store', '--with', 'etcd/mvcc-store');
  expect(solved.code).toBe(0);
  expect(solved.out.split('\n').slice(1)).toEqual(
    (await run('mvcc-store')).out.split('\n').slice(1),
  );
  expect(solved.out).toContain('with your etcd/mvcc-store');
});

it("uses the learner's file if it passes, unless --references is set", async () => {
  await runCourseInProcess(folder, ['init']);
  expect((await run('mvcc-store', '--steps', '1')).out).toContain('with the reference');
  copyFileSync(join(store.answerKey, 'reference.ts'), learnerFilePath());
  expect((await run('mvcc-store', '--steps', '1')).out).toContain('with your etcd/mvcc-store');
  const references = await run('mvcc-store', '--steps', '1', '--references');
  expect(references.out).toContain('with the reference');
});

it("rejects an exercise that isn't part of the simulation", async () => {
  await runCourseInProcess(folder, ['init']);
  const { code, err } = await run('mvcc-store', '--with', 'node-affinity');
  expect(code).toBe(2);
  expect(err).toContain("scheduler/node-affinity isn't used in this simulation.");
});

it('finds a simulation by the name of any exercise in it', async () => {
  const { code, out } = await run('raft-leader-election', '--steps', '1');
  expect(code).toBe(0);
  expect(out).toContain('A Raft cluster: etcd/raft-log-replication with the reference');
});

it("prints a challenge's task, its win and the replay", async () => {
  const moves = ['forgetful', 'hold-3', 'wait', 'cut-1', 'stop-2', 'start-2', 'wait'];
  const { code, out } = await run(
    'raft-log-replication',
    ...moves.flatMap((move) => ['--do', `0:${move}`]),
  );
  expect(code).toBe(0);
  expect(out.replace(/\s+/g, ' ')).toMatch(
    /Challenge 3: .* Node 2 has forgotten its vote .* You broke Raft! .* Node 2 refuses to vote for node 3, .* Finished/,
  );
});

it('explains how to fix a file with a syntax error', async () => {
  await runCourseInProcess(folder, ['init']);
  writeFileSync(learnerFilePath(), `${readFileSync(learnerFilePath(), 'utf8')}\nclass {`);
  const { code, err } = await run('mvcc-store', '--with', 'mvcc-store');
  expect(code).toBe(1);
  expect(err).toMatch(/etcd\/mvcc-store\.ts can't be run: .*npx course grade/s);
});

it.each([
  [['node-affinity-of-nobody'], /There's no exercise/],
  [
    ['mvcc-store', '--do', '0:fly'],
    /There's no choice "fly" after step 0.*Choices at that point: cut-1/s,
  ],
  [
    ['mvcc-store', '--do', '0:compact-half', '--do', '0:compact-half'],
    /can't choose compact-half after step 0: The latest revision, 1, is already compacted/,
  ],
  [['mvcc-store', '--do', 'fly'], /Expected a step and a choice/],
  [['mvcc-store', '--seed', '-1'], /whole number/],
])('rejects %j with a helpful message', async (args, message) => {
  const { code, err } = await run(...args);
  expect(code).toBe(2);
  expect(err).toMatch(message);
});

it("wraps the heading's list of the learner's parts to the terminal width", () => {
  const frame = { sentences: [], picture: [], over: null, choices: [], failed: false };
  const info = { title: 'All', about: 'All of it.', simulation: 'a/all', seed: 1 };
  const own = ['a/first', 'a/second', 'a/third'];
  const style = { pictures: 'none', width: 50 } as const;
  const text = formatSimulationText({ ...info, own }, [{ step: 0, did: null, frame }], style);
  expect(text.split('\n').slice(0, 2)).toEqual([
    'All: a/all with your a/first, a/second and',
    'a/third, seed 1',
  ]);
});

it('translates its text, but not its JSON', async () => {
  const args = ['mvcc-store', '--steps', '2'];
  const inChinese = (...flags: string[]) =>
    runCourseInProcess(folder, ['simulate', ...args, ...flags], { COURSE_LANGUAGE: 'zh-CN' });
  const { out } = await inChinese();
  expect(out).toContain('使用参考答案');
  expect(out).not.toMatch(/\b(the|with|Step|Choices)\b/);
  expect((await inChinese('--json')).out).toBe((await run(...args, '--json')).out);
});
