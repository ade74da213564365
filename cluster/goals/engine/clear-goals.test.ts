import { beforeAll, expect, it } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import { clearGoals } from './clear-goals.ts';
import type { GoalRules } from './goal.ts';
import { GoalCluster, type GoalConnection } from './goal-cluster.ts';
import { loadRules } from './load-rules.ts';
import { setUpGoal } from './set-up-goal.ts';
import { listAll } from './testing/list-all.ts';
import { Village } from './testing/village.ts';

/** All that makes leaving hard. */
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

let village: Village;
let mine: GoalCluster;
let before: string[];

beforeAll(async () => {
  village = new Village(await loadReferences());
  mine = new GoalCluster('default', village);
  await village.pass(2);
  await mine.create('configmaps', { metadata: { name: 'mine' } });
  await mine.create('storageclasses', { metadata: { name: 'mine' }, provisioner: 'course/folder' });
  before = await listAll(village);
});

/** The connection of a program that is killed after so many writes. */
function killedAfter(writes: number): GoalConnection {
  let left = writes;
  const ask: GoalConnection['ask'] = async (request) => {
    if ('web' in request && request.web.method !== 'GET') left -= 1;
    if (left < 0) throw new Error('killed');
    return village.ask(request);
  };
  return { ask, pause: village.pause };
}

async function expectAsBefore(): Promise<void> {
  await clearGoals(village);
  expect(await listAll(village)).toEqual(before);
}

it.each([1, 3, 6])('a set-up that was killed after %i writes is removed', async (writes) => {
  await expect(setUpGoal(swamp, rules, killedAfter(writes))).rejects.toThrow('killed');
  await expectAsBefore();
});

it.each([0, 2, 5, 9])('leaving goes on after it was killed after %i writes', async (writes) => {
  await setUpGoal(swamp, rules, village);
  expect(await mine.list('persistentvolumes')).toHaveLength(1);
  await expect(clearGoals(killedAfter(writes))).rejects.toThrow('killed');
  await expectAsBefore();
});

it('a set-up that is interrupted removes what it has made', async () => {
  const interrupt = new AbortController();
  const prepare = async () => interrupt.abort();
  await expect(
    setUpGoal(swamp, { ...rules, prepare }, village, interrupt.signal),
  ).rejects.toThrow();
  expect(await listAll(village)).toEqual(before);
});

it('an object that the player has created again goes, too', async () => {
  await setUpGoal(swamp, rules, village);
  await mine.delete('storageclasses', 'peat');
  await mine.create('storageclasses', { metadata: { name: 'peat' }, provisioner: 'course/folder' });
  await expectAsBefore();
});

it("a goal does not take a name of the learner's", async () => {
  const goal = { ...swamp, objects: swamp.objects.replaceAll('peat', 'mine') };
  await expect(setUpGoal(goal, rules, village)).rejects.toThrow(
    'you already have a StorageClass "mine"',
  );
  await expectAsBefore();
});

it("the parade pushes out no Pod of the learner's", async () => {
  const containers = [{ name: 'big', image: 'web:1', resources: { requests: { memory: '4Gi' } } }];
  await mine.create('pods', {
    metadata: { name: 'big' },
    spec: { nodeName: 'node-1', containers },
  });
  const firehouse = setUpGoal(
    { name: 'firehouse', objects: '' },
    await loadRules('firehouse'),
    village,
  );
  await expect(firehouse).rejects.toThrow('your Pods on node-1');
  await mine.delete('pods', 'big');
  await village.pass(3);
});

it('half of a goal is not reached, and neither is one that was left', async () => {
  const { check } = await loadRules('harbor');
  const harbor = new GoalCluster('harbor', village);
  await expect(setUpGoal({ ...swamp, name: 'harbor' }, rules, killedAfter(1))).rejects.toThrow();
  expect(await check(harbor)).toContain("isn't set up");
  await expectAsBefore();
  expect(await check(harbor)).toContain("isn't set up");
});
