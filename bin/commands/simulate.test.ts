import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/index.ts';
import { courseHere } from '../testing/course-here.ts';
import { course } from '../testing/course-process.ts';
import { simulationText } from './simulation-text.ts';

const store = readCatalog(courseRoot).find(({ id }) => id === 'etcd/mvcc-store')!;
let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'course-simulate-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const run = (...args: string[]) => courseHere(folder, ['simulate', ...args]);
const mine = () => join(folder, 'my-cluster', store.file);

it('prints what happens as numbered sentences, without a workspace', () => {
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

it('draws pictures when asked', async () => {
  expect((await run('mvcc-store', '--steps', '1')).out).not.toContain('─▸');
  expect((await run('mvcc-store', '--steps', '1', '--pictures')).out).toContain('─▸');
});

it('is the same for the same seed, another for another', async () => {
  const once = (await run('mvcc-store', '--seed', '7')).out;
  expect((await run('mvcc-store', '--seed', '7')).out).toBe(once);
  expect((await run('mvcc-store', '--seed', '8')).out).not.toBe(once);
});

it('gives programs every moment', async () => {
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

it('plays with the learner’s own file, and says where it fails', async () => {
  await courseHere(folder, ['init']);
  const stub = await run('mvcc-store', '--with', 'mvcc-store');
  expect(stub.code).toBe(1);
  expect(stub.out).toContain('your code threw NotImplemented');
  expect(stub.out).toMatch(/This happened in etcd\/mvcc-store\.ts, line \d+\./);
  copyFileSync(join(store.answerKey, 'reference.ts'), mine());
  const right = await run('mvcc-store', '--with', 'etcd/mvcc-store');
  expect(right.code).toBe(0);
  expect(right.out.split('\n').slice(1)).toEqual(
    (await run('mvcc-store')).out.split('\n').slice(1),
  );
  expect(right.out).toContain('with your etcd/mvcc-store');
});

it('plays with the learner’s own file once it has passed, unless references are wanted', async () => {
  await courseHere(folder, ['init']);
  copyFileSync(join(store.answerKey, 'reference.ts'), mine());
  expect((await run('mvcc-store', '--steps', '1')).out).toContain('with the reference');
  expect((await courseHere(folder, ['grade', 'mvcc-store'])).code).toBe(0);
  expect((await run('mvcc-store', '--steps', '1')).out).toContain('with your etcd/mvcc-store');
  const references = await run('mvcc-store', '--steps', '1', '--references');
  expect(references.out).toContain('with the reference');
});

it('refuses a file that takes no part', async () => {
  await courseHere(folder, ['init']);
  const { code, err } = await run('mvcc-store', '--with', 'node-affinity');
  expect(code).toBe(2);
  expect(err).toContain("scheduler/node-affinity isn't used in this simulation.");
});

it('plays what an exercise takes part in by its name', async () => {
  const { code, out } = await run('raft-leader-election', '--steps', '1');
  expect(code).toBe(0);
  expect(out).toContain('A Raft cluster: etcd/raft-log-replication with the reference');
});

it('says what to mend in a file that is no TypeScript', async () => {
  await courseHere(folder, ['init']);
  writeFileSync(mine(), `${readFileSync(mine(), 'utf8')}\nclass {`);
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
])('%j is refused with the way out', async (args, said) => {
  const { code, err } = await run(...args);
  expect(code).toBe(2);
  expect(err).toMatch(said);
});

it('many parts of the learner’s are a list in a headline of the terminal’s width', () => {
  const moment = { sentences: [], picture: [], over: null, choices: [], failed: false };
  const facts = { title: 'All', about: 'All of it.', simulation: 'a/all', seed: 1 };
  const own = ['a/first', 'a/second', 'a/third'];
  const looks = { pictures: 'none', color: false, width: 50 } as const;
  const text = simulationText({ ...facts, own }, [{ step: 0, did: null, moment }], looks);
  expect(text.split('\n').slice(0, 2)).toEqual([
    'All: a/all with your a/first, a/second and',
    'a/third, seed 1',
  ]);
});
