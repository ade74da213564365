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
/** Writes a file with one of the mistakes that the exercise's tests know. */
const writeMistake = async (id: string, mistake: string) => {
  const mutant = (await readKillableMutants(exercise(id))).find(({ name }) => name === mistake)!;
  write(id, applyMutant(exercise(id), mutant));
};
const blame = (...ids: string[]) => course(folder, ['cluster', 'blame', '--with', ...ids]);

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'course-blame-'));
  course(folder, ['init']);
  write('etcd/watch', readReferenceSource(exercise('etcd/watch')));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

it('the file with the mistake is named, with the request that showed it', async () => {
  await writeMistake('etcd/mvcc-store', 'shows-what-was-deleted');
  const { code, out } = blame('etcd/mvcc-store', 'etcd/watch');
  expect(out).toContain('The problem is in your etcd/mvcc-store.');
  expect(out).toContain('etcdctl get /tour/ --prefix');
  expect(out).toContain('npx course grade etcd/mvcc-store\n');
  expect(code).toBe(1);
});

it('a file that cannot even be read is to blame, too', () => {
  write('etcd/lease', 'export class Lessor {');
  const { code, out } = blame('etcd/watch', 'etcd/lease');
  expect(out).toContain('The problem is in your etcd/lease.');
  expect(out).toContain('etcd/lease.ts:1:');
  expect(code).toBe(1);
});

it('when nothing is found, it says what was tried, and not that all is right', () => {
  const { code, out } = blame('etcd/watch');
  expect(out).toContain('No bugs found in your etcd/watch, though there may be one');
  expect(out).toContain('  An etcd watch delivers each change once, in order.\n');
  expect(code).toBe(0);
});

it('the file that lets a refusal through is to blame, and not the one that refuses', async () => {
  write('etcd/mvcc-store', readReferenceSource(exercise('etcd/mvcc-store')));
  await writeMistake('etcd/watch', 'ends-nobody-at-the-compacted-revision-itself');
  const { code, out } = blame('etcd/mvcc-store', 'etcd/watch');
  expect(out).toContain('The problem is in your etcd/watch.');
  expect(out).toMatch(/Your code threw {2}EtcdError: .*\n +in etcd\/watch\.ts, line \d+\n/);
  expect(code).toBe(1);
});

it('a mistake that no client sees in a minute is found by the tests of the exercise', async () => {
  await writeMistake('etcd/watch', 'cuts-revisions-to-32-bits');
  const { code, out } = blame('etcd/mvcc-store', 'etcd/watch');
  expect(out).toContain('Your etcd/watch fails its tests');
  expect(out).toContain('npx course grade etcd/watch\n');
  expect(code).toBe(1);
});
