import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { ClusterParts } from '../../../cluster/kubernetes/parts.ts';
import { TestCluster } from '../../../cluster/kubernetes/testing/test-cluster.ts';
import { readCatalog } from '../../../exercises/catalog.ts';
import { nightly } from '../../../test/support/nightly.ts';
import { narrowExports } from '../../boundary/declared/narrow-exports.ts';
import { courseRoot } from '../../course-root.ts';
import { Grader } from '../grader.ts';
import { detachMethods } from '../testing/detach-methods.ts';
import { readReferenceSource } from '../testing/exercises.ts';
import { runPlainVitest } from '../testing/plain-vitest.ts';
import { declaredTypes } from './declared-types.ts';

const root = mkdtempSync(join(tmpdir(), 'course-detached-'));
const grader = Grader.open();
const exercises = readCatalog(courseRoot);
for (const exercise of exercises) {
  const path = join(root, exercise.file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, detachMethods(readReferenceSource(exercise)));
}

afterAll(async () => {
  Reflect.deleteProperty(Object.prototype, Symbol.for('detach'));
  await grader.close();
  rmSync(root, { recursive: true });
});

describe("reference solutions that detach every method of the course's objects", () => {
  it('run a Deployment together', async () => {
    const parts: Record<string, object> = {};
    for (const exercise of exercises) {
      const exported = { ...(await import(join(root, exercise.file))) };
      parts[exercise.id] = narrowExports(exported, declaredTypes(exercise));
    }
    const cluster = new TestCluster(parts as ClusterParts);
    cluster.deploy('web', 2);
    expect(cluster.advance(30)).toEqual([]);
    expect(cluster.pods.map(({ status }) => status?.phase)).toEqual(['Running', 'Running']);
  });

  for (const exercise of exercises)
    it(`pass ${exercise.id}`, exercise.id === 'etcd/watch' ? {} : nightly, async () => {
      const record = await grader.grade({ exercise, root, wallClockFactor: 200, owner: 'author' });
      expect(record.problem).toBeNull();
      expect(record.tests.find(({ status }) => status !== 'passed')).toBeUndefined();
    });

  it('pass under plain vitest', nightly, async () => {
    const ids = exercises.map(({ id }) => id);
    const verdicts = await runPlainVitest(root, ids);
    const failing = ids.filter((id) => {
      const results = Object.values(verdicts.get(id) ?? {});
      return results.length === 0 || results.includes(false);
    });
    expect(failing).toEqual([]);
  });
});
