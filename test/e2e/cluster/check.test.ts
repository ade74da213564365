import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import { readCatalog } from '../../../exercises/catalog.ts';
import { applyMutant, readKillableMutants } from '../../../grader/engine/testing/exercises.ts';
import { courseRoot } from '../../../grader/index.ts';

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'course-check-test-'));
  course(folder, ['init']);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

it("passes an area's checks with the reference solutions", () => {
  const { code, out } = course(folder, ['cluster', 'check', '--only', 'architecture']);
  expect(out).toBe(`Your cluster passes 1 of 1 checks based on the Kubernetes conformance tests.

  sig-architecture    1 of 1
`);
  expect(code).toBe(0);
});

it('names the file that contains a bug', async () => {
  const exercise = readCatalog(courseRoot).find(({ id }) => id === 'etcd/mvcc-store')!;
  const mutant = (await readKillableMutants(exercise)).find(
    ({ name }) => name === 'shows-what-was-deleted',
  )!;
  writeFileSync(join(folder, 'my-cluster', exercise.file), applyMutant(exercise, mutant));
  const args = ['cluster', 'check', '--with', exercise.id, '--only', 'instrumentation'];
  const { code, out } = course(folder, args);
  expect(out).toContain('The problem is in your etcd/mvcc-store.');
  expect(code).toBe(1);
});

it('rejects an unknown area and lists the valid ones', () => {
  const { code, err } = course(folder, ['cluster', 'check', '--only', 'nodes']);
  expect(err).toContain('Unknown area "nodes".\nChoose one of these: api-machinery, apps, ');
  expect(code).toBe(2);
});
