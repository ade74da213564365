import { beforeAll, expect, it } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import { clearGoals } from './clear-goals.ts';
import type { GoalRules } from './goal.ts';
import { GoalCluster, type GoalConnection } from './goal-cluster.ts';
import { loadRules } from './load-rules.ts';
import { GoalHarness } from './testing/goal-harness.ts';
import { openTestGoal, setUpGoal } from './testing/set-up-goal.ts';
import { summarizeCluster } from './testing/summarize-cluster.ts';

/**
 * A goal with everything that makes cleanup hard: finalizers, a CRD, a retained volume and a broken
 * webhook.
 */
const swamp = {
  name: 'swamp',
  objects: `
apiVersion: v1
kind: Namespace
metadata: { name: swamp-edge, finalizers: [swamp.example/mud] }
spec: { finalizers: [swamp.example/mud] }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: frogs.swamp.example }
spec:
  group: swamp.example
  scope: Namespaced
  names: { kind: Frog, plural: frogs }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: peat }
provisioner: course/folder
reclaimPolicy: Retain
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: boots, namespace: swamp-edge, finalizers: [swamp.example/mud] }
spec: { storageClassName: peat, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Mi } } }
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: fog }
webhooks:
  - name: fog.swamp.example
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig: { service: { namespace: swamp, name: nobody } }
    namespaceSelector: { matchLabels: { course/goal: swamp } }
    rules: [{ apiGroups: [""], apiVersions: [v1], operations: [UPDATE, DELETE], resources: [namespaces, configmaps] }]
`,
};

const rules: GoalRules = {
  check: async () => undefined,
  prepare: async (cluster) => {
    const url = '/apis/swamp.example/v1/namespaces/swamp/frogs';
    const metadata = { name: 'fred', finalizers: ['swamp.example/mud'] };
    const body = { apiVersion: 'swamp.example/v1', kind: 'Frog', metadata };
    await cluster.waitFor(async () =>
      Boolean(await cluster.request({ method: 'POST', url, body })),
    );
    await cluster.waitFor(async () => (await cluster.list('persistentvolumes')).length > 0);
  },
};

let harness: GoalHarness;
let learnerCluster: GoalCluster;
let initialObjects: string[];

beforeAll(async () => {
  harness = new GoalHarness(await loadReferences());
  learnerCluster = new GoalCluster('default', harness);
  await harness.advanceSeconds(2);
  await learnerCluster.create('configmaps', { metadata: { name: 'mine' } });
  await learnerCluster.create('storageclasses', {
    metadata: { name: 'mine' },
    provisioner: 'course/folder',
  });
  initialObjects = await summarizeCluster(harness);
});

/** Returns a connection that fails after this many writes, as if the process had been killed. */
function killedAfter(writes: number): GoalConnection {
  let remaining = writes;
  const send: GoalConnection['request'] = async (request) => {
    if ('web' in request && request.web.method !== 'GET') remaining -= 1;
    if (remaining < 0) throw new Error('killed');
    return harness.request(request);
  };
  return { request: send, pause: harness.pause };
}

async function expectCleanAfterClear(): Promise<void> {
  await clearGoals(harness);
  expect(await summarizeCluster(harness)).toEqual(initialObjects);
}

it.each([1, 3, 6])('cleans up a setup that was killed after %i writes', async (writes) => {
  await expect(setUpGoal(swamp, rules, killedAfter(writes))).rejects.toThrow('killed');
  await expectCleanAfterClear();
});

it.each([0, 2, 5, 9])('resumes a cleanup that was killed after %i writes', async (writes) => {
  await setUpGoal(swamp, rules, harness);
  expect(await learnerCluster.list('persistentvolumes')).toHaveLength(1);
  await expect(clearGoals(killedAfter(writes))).rejects.toThrow('killed');
  await expectCleanAfterClear();
});

it('rolls back an aborted setup', async () => {
  const interrupt = new AbortController();
  const prepare = async () => interrupt.abort();
  await expect(
    setUpGoal(swamp, { ...rules, prepare }, harness, { signal: interrupt.signal }),
  ).rejects.toThrow();
  expect(await summarizeCluster(harness)).toEqual(initialObjects);
});

it('deletes a goal object that the learner recreated', async () => {
  await setUpGoal(swamp, rules, harness);
  await learnerCluster.delete('storageclasses', 'peat');
  await learnerCluster.create('storageclasses', {
    metadata: { name: 'peat' },
    provisioner: 'course/folder',
  });
  await expectCleanAfterClear();
});

it("rejects a goal whose object has the same name as one of the learner's", async () => {
  const goal = { ...swamp, objects: swamp.objects.replaceAll('peat', 'mine') };
  await expect(setUpGoal(goal, rules, harness)).rejects.toThrow(
    'you already have a StorageClass "mine"',
  );
  await expectCleanAfterClear();
});

it("doesn't set up the firehouse goal if it would preempt the learner's Pods", async () => {
  const containers = [{ name: 'big', image: 'web:1', resources: { requests: { memory: '4Gi' } } }];
  await learnerCluster.create('pods', {
    metadata: { name: 'big' },
    spec: { nodeName: 'node-1', containers },
  });
  const firehouse = setUpGoal(
    { name: 'firehouse', objects: '' },
    await loadRules('firehouse'),
    harness,
  );
  await expect(firehouse).rejects.toThrow('your Pods on node-1');
  await learnerCluster.delete('pods', 'big');
  await harness.advanceSeconds(3);
});

it("doesn't count a partly set up or cleared goal as reached", async () => {
  const goal = { ...swamp, name: 'harbor' };
  const harborRules = await loadRules('harbor');
  const { stageStore } = harness;
  const killed = setUpGoal(goal, rules, {
    ...killedAfter(1),
    stageStore: { ...stageStore, clear() {} },
  });
  await expect(killed).rejects.toThrow();
  const next = openTestGoal(goal, harborRules, harness);
  expect(await next.find()).toBeUndefined();
  await expect(next.check()).rejects.toThrow("The goal's setup was interrupted.");
  expect(await summarizeCluster(harness)).toEqual(initialObjects);
  expect(await harborRules.check(next.host.cluster)).toContain("isn't set up");
});
