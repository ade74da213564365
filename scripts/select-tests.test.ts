import { globSync } from 'node:fs';
import { expect, it } from 'vitest';
import { casesByFolder, selectTests, testsByFolder } from './select-tests.ts';

const nothing = { tests: [], cases: [], names: [] };

it.each([
  ['exercises/etcd/watch/exercise.json', 'etcd/watch', 'test/e2e/author-check.'],
  ['grader/answer-keys/etcd/watch/suite.test.ts', 'etcd/watch', 'test/e2e/site/points.'],
  ['grader/answer-keys/etcd/watch/groups/deleted.ts', 'etcd/watch', 'test/e2e/author-check.'],
  ['cluster/goals/aquarium/check.ts', 'aquarium', 'test/e2e/cluster/goal-plays/'],
  ['lessons/etcd/04-leases/en.md', 'etcd/leases', 'test/e2e/lessons/try'],
  ['cluster/conformance/areas/apps/apps.ts', 'apps', 'test/e2e/conformance.'],
])('a change to %s selects the cases of %s', (path, name, file) => {
  expect(selectTests([path])).toMatchObject({
    cases: expect.arrayContaining([file]),
    names: [name],
  });
});

it("a change to a goal doesn't run the other goals' cases", () => {
  expect(selectTests(['cluster/goals/aquarium/check.ts']).tests).toEqual([]);
});

it.each([
  ['bin/commands/cluster/down.ts', 'test/e2e/cluster/down.'],
  ['cluster/runtime/shim/shim.ts', 'test/e2e/conformance.'],
  ['classroom/commands/merge/class-merge.ts', 'test/e2e/class/'],
  [
    'grader/answer-keys/etcd/watch/reference.ts',
    'grader/answer-keys/etcd/watch/etcd.integration.test.ts',
  ],
  ['grader/sandbox/command.ts', 'grader/sandbox/process-tree.integration.test.ts'],
  ['grader/sandbox/removed/file.ts', 'grader/sandbox/process-tree.integration.test.ts'],
  ['learner/README.md', 'test/docs.'],
])('a change to %s selects %s', (path, file) => {
  expect(selectTests([path]).tests).toContain(file);
});

it('a changed test file selects only itself, unless it was removed', () => {
  const path = 'scripts/select-tests.test.ts';
  expect(selectTests([path, 'bin/removed.test.ts'])).toEqual({ ...nothing, tests: [path] });
});

it('the tables only name folders and tests that exist', () => {
  const paths = [...casesByFolder.map(([, files]) => files), ...Object.entries(testsByFolder)];
  expect(paths.flat(2).filter((start) => globSync(`${start}*`).length === 0)).toEqual([]);
});
