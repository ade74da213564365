import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { rules, selectTests } from './select-tests.mjs';

const exercises = ['etcd/watch', 'etcd/lease'];
const select = (...paths: string[]) => selectTests(paths, exercises);

describe('a changed path selects', () => {
  it.each([
    'exercises/etcd/watch/exercise.json',
    'grader/answer-keys/etcd/watch/suite.test.ts',
    'grader/answer-keys/etcd/watch/groups/deleted.ts',
  ])('the author check and the points on the site, for %s', (path) => {
    expect(select(path)).toEqual({
      whole: [],
      partial: expect.arrayContaining(['test/e2e/site/points.test.ts']),
      names: ['etcd/watch'],
      checked: ['etcd/watch'],
    });
  });

  it.each([
    ['cluster/goals/aquarium/check.ts', 'aquarium', 'test/e2e/cluster/goal-plays/'],
    ['lessons/etcd/04-leases/en.md', 'etcd/leases', 'test/e2e/lessons/try'],
    ['cluster/conformance/areas/apps/apps.ts', 'apps', 'test/e2e/conformance.test.ts'],
  ])('only its own cases, for %s', (path, name, file) => {
    expect(select(path)).toMatchObject({
      whole: [],
      partial: expect.arrayContaining([file]),
      names: [name],
    });
  });

  it.each([
    ['cluster/goals/engine/set-up-goal.ts', 'test/e2e/cluster/goal-plays/'],
    ['cluster/conformance/pods.ts', 'test/e2e/conformance.test.ts'],
    ['grader/sandbox/command.ts', 'grader/boundary/threats.test.ts'],
    ['learner/workspace.ts', 'learner/crash-safety.test.ts'],
    ['test/oracle/subjects/removed.yaml', 'test/oracle/responses.test.ts'],
  ])('every case, for %s', (path, file) => {
    expect(select(path)).toMatchObject({ whole: expect.arrayContaining([file]), names: [] });
  });

  it('the mutants of every exercise, for the code that awards points', () => {
    expect(select('grader/verdict/record.ts').checked).toEqual(exercises);
  });

  it('only itself, for a test file', () => {
    const path = 'grader/boundary/threats.test.ts';
    expect(select(path)).toEqual({ whole: [path], partial: [], names: [], checked: [] });
  });

  it('no author check, for a removed exercise', () => {
    expect(select('exercises/etcd/removed/stub.ts').checked).toEqual([]);
  });

  it('nothing, for a manual or a removed test', () => {
    const paths = ['docs/plan.md', 'grader/sandbox/README.md', 'bin/removed.test.ts'];
    expect(select(...paths)).toEqual({ whole: [], partial: [], names: [], checked: [] });
  });
});

it.each(rules.flatMap(({ tests = [] }) => tests))('the rules name existing tests in %s', (path) => {
  const dir = path.slice(0, path.lastIndexOf('/') + 1);
  const files = readdirSync(dir).filter((file) => `${dir}${file}`.startsWith(path));
  expect(files).toContainEqual(expect.stringMatching(/\.test\.ts$/));
});
