import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type PartName, partNames } from '#cluster';
import { readCatalog, secretFiles } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { applyMutant, readKillableMutants } from '../../grader/engine/testing/exercises.ts';
import { defineSample, nightly } from '../../test/support/nightly.ts';
import { loadReferences } from '../client/load-references.ts';
import { stages } from './diagnosis.ts';
import { diagnoseSources } from './testing/diagnose-sources.ts';

/** For each part of the cluster, a mutant whose bug is visible to clients. */
const mutantNames: Readonly<Record<string, string>> = {
  'addons/cluster-dns': 'a-missing-name-is-an-empty-answer',
  'addons/helm-values': 'replaces-tables',
  'addons/horizontal-pod-autoscaler': 'turns-on-what-is-switched-off',
  'addons/ingress-router': 'the-first-rule-that-fits-wins',
  'addons/log-collector': 'saves-before-it-sends',
  'apiserver/admission': 'the-first-plugin-decides',
  'apiserver/authentication': 'an-unknown-token-is-anonymous',
  'apiserver/flow-control': 'serves-a-level-in-order-of-arrival',
  'apiserver/label-selectors': 'exists-needs-a-value',
  'apiserver/patch': 'replaces-the-entry',
  'apiserver/rbac-authorizer': 'roles-of-all-namespaces-count',
  'apiserver/registry': 'last-write-wins',
  'apiserver/request-info': 'status-is-a-resource-of-the-namespace',
  'controllers/daemonset': 'ends-pods-where-no-new-one-would-come',
  'controllers/deployment-rollout': 'surge-rounds-down',
  'controllers/garbage-collector': 'wakes-only-owners',
  'controllers/informer-workqueue': 'misses-deletions',
  'controllers/job': 'starts-more-pods-than-are-missing',
  'controllers/node-lifecycle': 'never-removes-a-taint',
  'controllers/operator': 'hears-only-of-websites',
  'controllers/pv-binder': 'knows-claims-by-name',
  'controllers/replicaset': 'a-terminating-pod-counts',
  'controllers/statefulset': 'partition-says-how-many-are-new',
  'etcd/lease': 'keeps-nothing-alive',
  'etcd/mvcc-store': 'shows-what-was-deleted',
  'etcd/raft-leader-election': 'keeps-its-vote-in-a-new-term',
  'etcd/raft-log-replication': 'forgets-the-log-in-a-restart',
  'etcd/txn-cas-cad': 'makes-a-revision-for-each-operation',
  'etcd/watch': 'tells-the-last-revision-twice',
  'kubelet/compute-pod-actions': 'starts-containers-before-their-init-containers',
  'kubelet/image-store': 'removes-the-newest-first',
  'kubelet/node-registration-heartbeat': 'every-heartbeat-is-a-transition',
  'kubelet/pod-phase-and-conditions': 'never-fails',
  'kubelet/probe-worker': 'believes-every-answer',
  'proxy/endpointslice-controller': 'any-true-condition-is-ready',
  'proxy/network-policy': 'joins-two-selectors-with-or',
  'proxy/service-proxy': 'gives-every-endpoint-the-same-dice',
  'scheduler/device-allocation': 'never-backtracks',
  'scheduler/node-affinity': 'not-in-needs-the-label',
  'scheduler/node-resources-fit': 'does-not-look-at-what-is-used',
  'scheduler/pod-affinity-and-spread': 'anti-affinity-is-one-sided',
  'scheduler/preemption': 'evicts-all-that-may-go',
  'scheduler/scheduling-cycle': 'low-priority-first',
  'scheduler/taints-tolerations': 'one-tolerated-taint-is-enough',
};

const exercises = readCatalog(courseRoot).filter(({ id }) => partNames.includes(id as PartName));
const tierOf = defineSample(partNames, ['etcd/mvcc-store', 'etcd/watch', 'etcd/txn-cas-cad']);
const references = await loadReferences();

describe('detects a mutant and names its exercise as the suspect', () => {
  for (const exercise of exercises)
    it(exercise.id, tierOf(exercise.id), async () => {
      const mutant = (await readKillableMutants(exercise)).find(
        ({ name }) => name === mutantNames[exercise.id],
      );
      if (!mutant) throw new Error(`choose a mistake of ${exercise.id} that clients can see`);
      const source = applyMutant(exercise, mutant);
      // Earlier stages can be skipped, because none of their checks suspects this exercise.
      const stage = stages.find((checks) => checks.some(({ suspect }) => suspect === exercise.id));
      const finding = await diagnoseSources(references, [[exercise, source]], stage);
      expect(finding?.suspect).toBe(exercise.id);
    });
});

describe('passes on a cluster built from alternative correct solutions', () => {
  it.each([0, 1])('with accepted solution %i of each exercise', nightly, async (index) => {
    const accepted = exercises.flatMap((exercise) => {
      const folder = join(exercise.answerKey, secretFiles.accepted);
      const files = existsSync(folder) ? readdirSync(folder).sort() : [];
      const file = files[index];
      return file ? [[exercise, readFileSync(join(folder, file), 'utf8')] as const] : [];
    });
    expect(accepted.length).toBeGreaterThan(20);
    expect(await diagnoseSources(references, accepted)).toBeUndefined();
  });
});
