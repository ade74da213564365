import { expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { createDefaultAssignment } from '../../inputs/assignment/assignment.ts';
import { requireLegacyInputs } from '../../store/migration/unsaved-setup.ts';
import { omitNewerExercises } from './newer-exercises.ts';
import type { PreviousRun } from './previous-run.ts';

const catalog = readCatalog(courseRoot);
const wholeCourse = createDefaultAssignment(catalog);
const firstRelease = [
  'apiserver/authentication',
  'apiserver/label-selectors',
  'apiserver/rbac-authorizer',
  'apiserver/registry',
  'controllers/deployment-rollout',
  'controllers/informer-workqueue',
  'controllers/node-lifecycle',
  'controllers/replicaset',
  'etcd/lease',
  'etcd/mvcc-store',
  'etcd/raft-leader-election',
  'etcd/raft-log-replication',
  'etcd/txn-cas-cad',
  'etcd/watch',
  'kubelet/compute-pod-actions',
  'kubelet/node-registration-heartbeat',
  'kubelet/pod-phase-and-conditions',
  'kubelet/probe-worker',
  'proxy/endpointslice-controller',
  'proxy/ipvs-balancer',
  'proxy/service-proxy',
  'scheduler/node-affinity',
  'scheduler/node-resources-fit',
  'scheduler/pod-affinity-and-spread',
  'scheduler/scheduling-cycle',
  'scheduler/taints-tolerations',
];

function createLegacyRun(ids: readonly string[]): PreviousRun {
  const rules: PreviousRun['rules'] = {
    ...wholeCourse,
    goals: [],
    exercises: ids.map((id) => ({ id, title: id, points: 100 })),
  };
  return { inputs: null, hasRoster: false, rules } as PreviousRun;
}

const regrade = (run: PreviousRun) =>
  requireLegacyInputs(run, catalog, 'out', { roster: false, assignment: false });

it('recognizes a class that was graded on all of the first release', () => {
  const run = createLegacyRun(firstRelease);
  expect(() => regrade(run)).not.toThrow();
  expect(omitNewerExercises(wholeCourse, undefined, run).exercises).toHaveLength(26);
});

it.each([26, 30])("doesn't mistake a list of %i exercises for the whole course", (count) => {
  const run = createLegacyRun(catalog.slice(0, count).map(({ id }) => id));
  expect(() => regrade(run)).toThrow("didn't save the assignment");
  expect(omitNewerExercises(wholeCourse, undefined, run)).toBe(wholeCourse);
});
