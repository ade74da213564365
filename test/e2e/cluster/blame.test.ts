import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import { readCatalog } from '../../../exercises/catalog.ts';
import {
  applyMutant,
  readKillableMutants,
  readReferenceSource,
} from '../../../grader/engine/testing/exercises.ts';
import { courseRoot } from '../../../grader/index.ts';

const catalog = readCatalog(courseRoot);
const exercise = (id: string) => catalog.find((each) => each.id === id)!;
let folder: string;
const write = (id: string, text: string) =>
  writeFileSync(join(folder, 'my-cluster', exercise(id).file), text);
/** Writes one of the exercise's mutants to the workspace. */
const writeMutant = async (id: string, mutantName: string) => {
  const mutant = (await readKillableMutants(exercise(id))).find(({ name }) => name === mutantName)!;
  write(id, applyMutant(exercise(id), mutant));
};
const blame = (...ids: string[]) => course(folder, ['cluster', 'blame', '--with', ...ids]);

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'course-blame-'));
  course(folder, ['init']);
  write('etcd/watch', readReferenceSource(exercise('etcd/watch')));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

it('names the buggy file and the request that exposed the bug', async () => {
  await writeMutant('etcd/mvcc-store', 'shows-what-was-deleted');
  const { code, out } = blame('etcd/mvcc-store', 'etcd/watch');
  expect(out).toContain('The problem is in your etcd/mvcc-store.');
  expect(out).toContain('etcdctl get /tour/ --prefix');
  expect(out).toContain('npx course grade etcd/mvcc-store\n');
  expect(code).toBe(1);
});

it('blames a file with a syntax error', () => {
  write('etcd/lease', 'export class Lessor {');
  const { code, out } = blame('etcd/watch', 'etcd/lease');
  expect(out).toContain('The problem is in your etcd/lease.');
  expect(out).toContain('etcd/lease.ts:1:');
  expect(code).toBe(1);
});

it('lists what it checked when it finds no bug, without claiming that there is none', () => {
  const { code, out } = blame('etcd/watch');
  expect(out).toContain("didn't trigger a bug in your etcd/watch, which doesn't rule one out");
  expect(out).toContain('Not checked: your own objects, and the situations that a goal sets up.');
  expect(out).toContain('  An etcd watch delivers each change once, in order.\n');
  expect(code).toBe(0);
});

it('blames the file that fails to catch an error rather than the file that throws it', async () => {
  write('etcd/mvcc-store', readReferenceSource(exercise('etcd/mvcc-store')));
  await writeMutant('etcd/watch', 'ends-nobody-at-the-compacted-revision-itself');
  const { code, out } = blame('etcd/mvcc-store', 'etcd/watch');
  expect(out).toContain('The problem is in your etcd/watch.');
  expect(out).toMatch(/Your code threw {2}EtcdError: .*\n +in etcd\/watch\.ts, line \d+\n/);
  expect(code).toBe(1);
});

it("falls back to the exercise's tests for a bug that clients wouldn't notice within a minute", async () => {
  await writeMutant('etcd/watch', 'cuts-revisions-to-32-bits');
  const { code, out } = blame('etcd/mvcc-store', 'etcd/watch');
  expect(out).toContain('Your etcd/watch fails its tests');
  expect(out).toContain('npx course grade etcd/watch\n');
  expect(code).toBe(1);
});
