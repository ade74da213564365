import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { course } from '../../bin/testing/course-process.ts';
import { getStoryOwner } from '../../cluster/index.ts';
import { readCatalog } from '../../exercises/catalog.ts';
import { applyMutant, readKillableMutants } from '../../grader/engine/testing/exercises.ts';
import { courseRoot, listSimulationParts } from '../../grader/index.ts';
import { nightlyUnless } from '../support/nightly.ts';

const catalog = readCatalog(courseRoot);
const parts = listSimulationParts(getStoryOwner(courseRoot).id);

/**
 * Mutants that simulate learner mistakes. Each takes about 15 seconds. The story's transactions
 * have only one condition and one operation, so subtler transaction bugs only show up in the
 * cluster's diagnosis.
 */
const mistakes: [exercise: string, mutant: string][] = [
  ['etcd/txn-cas-cad', 'never-ends-the-write'],
  ['etcd/mvcc-store', 'shows-what-was-deleted'],
  ['etcd/raft-leader-election', 'keeps-its-vote-in-a-new-term'],
  ['etcd/raft-log-replication', 'waits-for-all-voters'],
  ['scheduler/scheduling-cycle', 'does-not-assume'],
  ['controllers/replicaset', 'a-terminating-pod-counts'],
  ['controllers/deployment-rollout', 'surge-rounds-down'],
  ['kubelet/pod-phase-and-conditions', 'appends-to-the-old-conditions'],
  ['proxy/endpointslice-controller', 'any-true-condition-is-ready'],
  ['proxy/service-proxy', 'gives-every-endpoint-the-same-dice'],
];

let folder: string;
const learnerPath = (id: string) => join(folder, 'my-cluster', exercise(id).file);
const exercise = (id: string) => catalog.find((each) => each.id === id)!;
const copyReference = (id: string) =>
  copyFileSync(join(exercise(id).answerKey, 'reference.ts'), learnerPath(id));

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'course-story-'));
  course(folder, ['init']);
  for (const id of parts) copyReference(id);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe("the story blames a bug on the learner's file that contains it", () => {
  for (const [id, name] of mistakes)
    it(`${id} ${name}`, nightlyUnless(id === 'etcd/txn-cas-cad'), async () => {
      const mutant = (await readKillableMutants(exercise(id))).find((each) => each.name === name)!;
      writeFileSync(learnerPath(id), applyMutant(exercise(id), mutant));
      const { code, out, err } = course(folder, ['story', '--bisect', '--with', ...parts]);
      copyReference(id);
      expect(code).toBe(1);
      expect(err).toContain(`Your ${id} breaks the story:`);
      expect(err.match(/breaks the story:/g)).toHaveLength(1);
      expect(err).not.toContain('Add --bisect to find it');
      expect(out).not.toMatch(/\b1 Pods\b/);
    });
});
