import { join } from 'node:path';
import { isPodReady, type Pod, type Stored } from 'course/kit';
import { beforeAll, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { loadRules } from '../load-rules.ts';
import { readGoals } from '../read-goals.ts';
import { editPods } from '../testing/edit-pods.ts';
import type { GoalAttempt } from '../testing/goal-attempt.ts';
import { GoalHarness } from '../testing/goal-harness.ts';
import { setUpGoal } from '../testing/set-up-goal.ts';

const goals = readGoals(join(import.meta.dirname, '..', '..', '..', '..'));
let harness: GoalHarness;
beforeAll(async () => {
  harness = new GoalHarness(await loadReferences());
  await harness.advanceSeconds(2);
});

/** Runs the steps with time to take effect, and returns the check's message or `reached`. */
async function play(name: string, ...steps: readonly GoalAttempt[]): Promise<string> {
  const rules = await loadRules(name);
  const cluster = await setUpGoal(goals.find((goal) => goal.name === name)!, rules, harness);
  for (const step of steps) {
    await harness.advanceSeconds(2);
    await step(cluster, harness);
  }
  let message = '';
  let uids: string[] = [];
  await cluster.waitFor(async () => {
    uids = (await listPods(cluster)).map(({ metadata }) => metadata.uid);
    message = (await rules.check(cluster)) ?? 'reached';
    return /^(reached|It works now)/.test(message);
  });
  // The check leaves the learner's Pods alone.
  expect((await listPods(cluster)).map(({ metadata }) => metadata.uid)).toEqual(uids);
  return message;
}

async function listPods(cluster: GoalCluster, app?: string): Promise<Stored<Pod>[]> {
  return (await cluster.list('pods')).filter(
    ({ metadata }) => !metadata.deletionTimestamp && (!app || metadata.labels?.app === app),
  );
}

const solve: GoalAttempt = async (cluster) =>
  (await import(`../../${cluster.namespace}/plays.ts`)).solution(cluster, harness);

const waitUntilReady: GoalAttempt = async (cluster) =>
  void (await cluster.waitFor(async () => (await listPods(cluster)).every(isPodReady)));

const label =
  (app: string, labels: object): GoalAttempt =>
  async (cluster) => {
    for (const { metadata } of await listPods(cluster, app))
      await cluster.patch('pods', metadata.name, { metadata: { labels } });
  };

const resize =
  (resources: object): GoalAttempt =>
  async (cluster) => {
    for (const pod of await listPods(cluster)) {
      const url = `/api/v1/namespaces/${cluster.namespace}/pods/${pod.metadata.name}/resize`;
      const containers = pod.spec!.containers.map((each) => ({ ...each, resources }));
      await cluster.request({ method: 'PATCH', url, body: { spec: { containers } } });
    }
  };

const select =
  (service: string, selector: object | null): GoalAttempt =>
  (cluster) =>
    cluster.patch('services', service, { spec: { selector } });

it('rejects a Pod that was resized in place', async () => {
  const memory = { memory: '256Mi' };
  expect(await play('foundry', resize({ requests: memory, limits: memory }))).toContain(
    'differs from the template of the Deployment `foundry` in `resources`',
  );
});

it('rejects resources that only the current Pods have, even if a quota is full', async () => {
  const cpu = { cpu: '250m' };
  const shrink = resize({ requests: cpu, limits: cpu });
  const wait: GoalAttempt = () => harness.advanceSeconds(10);
  expect(await play('choir', shrink, wait, shrink)).toMatch(/other resources.*more than the 2500m/);
});

it('accepts older Pods whose default resources differ harmlessly', async () => {
  const limits = [{ type: 'Container', default: { cpu: '250m' }, defaultRequest: { cpu: '250m' } }];
  const lowerDefault: GoalAttempt = (cluster) =>
    cluster.patch('limitranges', 'usual', { spec: { limits } });
  expect(await play('choir', lowerDefault)).toBe('reached');
});

it('rejects a Pod that was recreated by hand for its ReplicaSet', async () => {
  const recreate: GoalAttempt = async (cluster) => {
    const [{ metadata, spec }] = (await listPods(cluster)) as [Stored<Pod>];
    const env = [{ name: 'GLAZE_COLOR', value: 'blue' }];
    const containers = spec!.containers.map((each) => ({ ...each, env }));
    await cluster.patch('deployments', 'pottery', { spec: { replicas: 0 } });
    await harness.advanceSeconds(3);
    const copy = { spec: { ...spec!, containers } };
    await cluster.create('pods', { metadata: { name: 'copy' }, ...copy });
    await waitUntilReady(cluster, harness);
    await cluster.patch('deployments', 'pottery', { spec: { replicas: 1 } });
    await harness.advanceSeconds(5);
    await cluster.patch('pods', 'copy', { metadata: { labels: metadata.labels } });
  };
  expect(await play('pottery', recreate)).toMatch(/The Pod `copy` differs .* in `\w+\.env`/);
});

it('rejects a file that was written into a container', async () => {
  const writePage: GoalAttempt = async (cluster) => {
    const [{ metadata, spec }] = (await listPods(cluster)) as [Stored<Pod>];
    const { name: pod, uid } = metadata;
    const at = { node: spec!.nodeName!, namespace: 'clockmaker', pod, uid, container: 'workbench' };
    await harness.accessContainer({ at, command: ['touch', '/usr/share/nginx/html/healthz'] });
  };
  expect(await play('clockmaker', writePage)).toContain('fails its `livenessProbe`');
});

it('rejects a Service that selects a label added by hand', async () => {
  const steps = [
    label('library', { desk: 'open' }),
    select('library', { app: null, desk: 'open' }),
  ];
  expect(await play('library', ...steps)).toContain("wouldn't select the Pods of `library`");
});

it("rejects an EndpointSlice that lists the current Pods' addresses", async () => {
  const listByHand: GoalAttempt = async (cluster) =>
    cluster.create('endpointslices', {
      metadata: { name: 'by-hand', labels: { 'kubernetes.io/service-name': 'library' } },
      addressType: 'IPv4',
      ports: [{ name: '', port: 8080 }],
      endpoints: (await listPods(cluster)).map(({ status }) => ({ addresses: [status!.podIP!] })),
    });
  expect(await play('library', waitUntilReady, select('library', null), listByHand)).toContain(
    'The EndpointSlice `by-hand` relies on the IP address',
  );
});

it('rejects a NetworkPolicy that only works with a label added by hand', async () => {
  const oldLabel = label('signals', { 'railway.example/role': 'master' });
  expect(await play('railway', oldLabel)).toContain("Traffic wouldn't get through from a new Pod");
});

it('accepts a leftover label, a Service for one Pod and an unrelated Deployment', async () => {
  const experiment: GoalAttempt = async (cluster) => {
    const [{ metadata }] = (await listPods(cluster, 'signals')) as [Stored<Pod>];
    const spec = { selector: metadata.labels!, ports: [{ port: 8080 }] };
    await cluster.create('services', { metadata: { name: metadata.name }, spec });
    const labels = { app: 'scratch' };
    const containers = [{ name: 'shell', image: 'web:1' }];
    await cluster.create('deployments', {
      metadata: { name: 'scratch' },
      spec: {
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { containers } },
      },
    });
    await harness.advanceSeconds(3);
    const [scratch] = await listPods(cluster, 'scratch');
    await cluster.patch('pods', scratch!.metadata.name, {
      spec: { containers: scratch!.spec!.containers.map((each) => ({ ...each, image: 'web:2' })) },
    });
  };
  expect(await play('railway', label('signals', { old: 'yes' }), experiment, solve)).toBe(
    'reached',
  );
});

it('rejects a ConfigMap that was deleted or changed after the Pod started', async () => {
  const remove: GoalAttempt = (cluster) => cluster.delete('configmaps', 'hours');
  const change: GoalAttempt = (cluster) =>
    cluster.patch('configmaps', 'hours', { data: { open: '9:00' } });
  expect(await play('museum', solve, waitUntilReady, remove)).toContain('the ConfigMap `hours`');
  expect(await play('museum', solve, waitUntilReady, change)).toContain('the variable `OPEN`');
});

it("rejects Pods that slipped past admission, with a message that doesn't change", async () => {
  const enforce =
    (level: string | null): GoalAttempt =>
    (cluster) =>
      cluster.patch('namespaces', 'goldsmith', {
        metadata: { labels: { 'pod-security.kubernetes.io/enforce': level } },
      });
  const restart = editPods(() => ({ terminationGracePeriodSeconds: 1 }));
  const wait: GoalAttempt = () => harness.advanceSeconds(5);
  expect(await play('goldsmith', enforce(null), restart, wait, enforce('restricted'))).toContain(
    'would reject the next Pod of `goldsmith`: pods "goldsmith-replacement" is forbidden',
  );
});

it('rejects a node selector for a label that the node no longer has', async () => {
  const labelNode =
    (saw: string | null): GoalAttempt =>
    (cluster) =>
      cluster.patch('nodes', 'node-1', { metadata: { labels: { saw } } });
  const selectSaw = editPods(() => ({
    nodeSelector: { 'kubernetes.io/hostname': null, saw: 'yes' },
  }));
  const wait: GoalAttempt = () => harness.advanceSeconds(8);
  expect(await play('sawmill', labelNode('yes'), selectSaw, wait, labelNode(null))).toContain(
    'No node matches',
  );
});
