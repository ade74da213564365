// Plays each outage at a person's pace: nothing happens for five minutes, then a fix that only
// postpones the outage is refused, and then one that breaks the chain passes.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { FlowDecision, FlowRequest } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/index.ts';
import { narrowExports } from '../../grader/boundary/declared/narrow-exports.ts';
import { declaredTypes } from '../../grader/hosting.ts';
import { nightly, splitCases } from '../../test/support/nightly.ts';
import { loadReferences } from '../client/load-references.ts';
import { seats } from '../kubernetes/apiserver/flow-control/flow-config.ts';
import type { ClusterParts } from '../kubernetes/parts.ts';
import type { GoalCluster } from './engine/goal-cluster.ts';
import { loadRules } from './engine/load-rules.ts';
import { NeedsReferences } from './engine/outage/learner-code.ts';
import { readPodSpec } from './engine/pod-template.ts';
import { readGoals } from './engine/read-goals.ts';
import { GoalHarness } from './engine/testing/goal-harness.ts';
import { openTestGoal } from './engine/testing/set-up-goal.ts';

const root = join(import.meta.dirname, '..', '..');
const goals = readGoals(root);

/** Loads the accepted solution at this index for each of the core path's components. */
async function loadAccepted(index: number): Promise<Partial<ClusterParts>> {
  const references = await loadReferences();
  const core = readCatalog(root).filter(({ id, heart }) => heart && id in references);
  expect(core).toHaveLength(8);
  const modules = core.map(async ({ id, answerKey }) => {
    const dir = join(answerKey, 'accepted');
    return [id, await import(join(dir, readdirSync(dir).sort().at(index)!))];
  });
  return Object.fromEntries(await Promise.all(modules));
}

async function startLate(name: string, minutes = 5, own: Partial<ClusterParts> = {}) {
  const harness = new GoalHarness({ ...(await loadReferences()), ...own }, Object.keys(own));
  const rules = await loadRules(name);
  const controller = openTestGoal(goals.find((goal) => goal.name === name)!, rules, harness);
  await controller.send('start');
  const { cluster } = controller.host;
  await harness.idle(minutes);
  expect(await controller.check()).toMatchObject({ index: 0, state: 'open' });
  /** Waits until service is restored, runs a trial, and returns its failure or `passed`. */
  async function runTrial(): Promise<string | undefined> {
    await harness.advanceSeconds(2);
    const isRestored = await cluster.waitFor(async () => {
      await controller.whenIdle();
      const { index, state, missing } = await controller.check();
      return index === 1 && state === 'open' && missing === undefined;
    });
    expect(isRestored).toBe(true);
    await controller.proceed(controller.read()!);
    await controller.whenIdle();
    const status = controller.read()!;
    return 'failure' in status ? status.failure : status.state === 'over' ? 'passed' : undefined;
  }
  async function readCalls(): Promise<string> {
    const calls = harness.stageStore.read('calls') ?? [];
    return calls.map(({ asked, answered }) => `${asked} → ${answered}`).join('\n');
  }
  return { harness, cluster, runTrial, readCalls, check: () => rules.check(cluster) };
}

function patchPods(cluster: GoalCluster, name: string, spec: object): Promise<void> {
  return cluster.patch('deployments', name, { spec: { template: { spec } } });
}

it('funfair explains both back-offs, and more replicas of the webhook are refused', async () => {
  const { harness, cluster, runTrial, check } = await startLate('funfair');
  const security = cluster.inNamespace('security');
  const configure = async (changes: object) => {
    const { webhooks } = (await cluster.get('validatingwebhookconfigurations', 'guard'))!;
    const patch = { webhooks: [{ ...webhooks![0], ...changes }] };
    await cluster.patch('validatingwebhookconfigurations', 'guard', patch);
    await harness.advanceSeconds(1);
  };
  const restart = async (each: GoalCluster, name: string, restartedAt: string) => {
    const template = { metadata: { annotations: { restartedAt } } };
    await each.patch('deployments', name, { spec: { template } });
    await harness.advanceSeconds(15);
  };
  const others = [{ key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: ['security'] }];
  expect(await check()).toBe('0 of 2 Pods are ready.');

  await configure({ namespaceSelector: { matchExpressions: others } });
  expect(await check()).toMatch(
    /^0 of 2 Pods are ready.\n.*`guard`.*back-off for up to \d+ more minutes?.*`kubectl -n security rollout restart deployment guard`$/,
  );
  await restart(security, 'guard', '1');
  expect(await check()).toMatch(/^.*\n.*`kubectl -n funfair rollout restart deployment tickets`$/);
  await restart(cluster, 'tickets', '1');

  await security.patch('deployments', 'guard', { spec: { replicas: 3 } });
  await harness.advanceSeconds(5);
  await configure({ namespaceSelector: {} });
  expect(await runTrial()).toContain("the webhook's own Pods still need its approval");

  await configure({ namespaceSelector: { matchExpressions: others } });
  await restart(security, 'guard', '2');
  await restart(cluster, 'tickets', '2');
  expect(await runTrial()).toBe('passed');
});

describe('bookshop', () => {
  const probe = (path: string, fields = {}) => ({
    httpGet: { path, port: 80 },
    periodSeconds: 2,
    ...fields,
  });
  const patient = (timeoutSeconds: number) => probe('/healthz', { timeoutSeconds });
  const notReady = "a new Pod of `shop` didn't become ready";
  const postponingFixes: [liveness: object, readiness: object, failure: string][] = [
    [patient(10), patient(10), 'whatever its timeout'],
    [patient(600), patient(600), 'It could take 1800 seconds'],
    [probe('/'), patient(600), notReady],
    [probe('/'), probe('/healthz', { failureThreshold: 1000 }), notReady],
  ];

  for (const [fixes, tier] of splitCases([postponingFixes.slice(0, 2), postponingFixes]))
    it(
      `explains the crash loop, and refuses ${fixes.length} kinds of more patient probes`,
      tier,
      async () => {
        const { cluster, runTrial, check } = await startLate('bookshop');
        const setProbes = async (livenessProbe: object, readinessProbe: object) => {
          const [shop] = (await readPodSpec(cluster, 'shop'))!.containers;
          await patchPods(cluster, 'shop', {
            containers: [{ ...shop, livenessProbe, readinessProbe }],
          });
        };
        await cluster.waitFor(async () => (await check())!.includes('back-off'));
        expect(await check()).toMatch(
          /back-off, for up to \d+ seconds.*-n bookshop delete pod shop-/,
        );

        for (const [liveness, readiness, failure] of fixes) {
          await setProbes(liveness, readiness);
          expect(await runTrial()).toContain(failure);
        }
        await setProbes(probe('/'), probe('/'));
        expect(await runTrial()).toBe('passed');
      },
    );

  // In the last set, the registry's watch events have getters, which a spread would lose.
  for (const [index, tier] of splitCases([-1, 0, 2]))
    it(`can be passed on the core path's accepted solutions at index ${index}`, tier, async () => {
      const { cluster, runTrial } = await startLate('bookshop', 0, await loadAccepted(index));
      const [shop] = (await readPodSpec(cluster, 'shop'))!.containers;
      await patchPods(cluster, 'shop', {
        containers: [{ ...shop, livenessProbe: probe('/'), readinessProbe: probe('/') }],
      });
      expect(await runTrial()).toBe('passed');
    });
});

it('radio-station refuses a priority that only just outranks `ratings`, even on separate nodes', async () => {
  const { cluster, runTrial } = await startLate('radio-station');
  await cluster.create('priorityclasses', { metadata: { name: 'on-air' }, value: 1500 });
  await patchPods(cluster, 'stream', { priorityClassName: 'on-air' });
  expect(await runTrial()).toMatch(/room for `ratings-.*priority of 1999 beats its 1500/);

  await patchPods(cluster, 'ratings', { nodeSelector: { 'kubernetes.io/hostname': 'node-1' } });
  expect(await runTrial()).toContain('only first aid');

  const preemptionPolicy = 'Never';
  await cluster.create('priorityclasses', {
    metadata: { name: 'patient' },
    value: 1000,
    preemptionPolicy,
  });
  await patchPods(cluster, 'ratings', { priorityClassName: 'patient', nodeSelector: null });
  expect(await runTrial()).toBe('passed');
});

it("radio-station doesn't wait for a `ratings` that's scaled to zero", async () => {
  const { cluster, runTrial } = await startLate('radio-station', 0);
  await cluster.patch('deployments', 'ratings', { spec: { replicas: 0 } });
  expect(await runTrial()).toMatch(/must run before the Job starts.*no longer set to 1 replica/);
  expect(await cluster.get('priorityclasses', 'overdue')).toBeUndefined();
});

// These two keep the apiserver busy while the learner does nothing, so waiting is slow.
for (const [minutes, tier] of splitCases([0, 5]))
  describe(`after ${minutes} minutes`, tier, () => {
    it('auction-house refuses a single attempt and a generous quota', async () => {
      const { harness, cluster, runTrial } = await startLate('auction-house', minutes);
      const recover = async () => {
        for (const { metadata } of await cluster.list('configmaps')) {
          if (metadata.name.startsWith('dump-')) await cluster.delete('configmaps', metadata.name);
        }
        const { revision } = await cluster.etcd({ call: 'range', key: 'any' });
        await cluster.etcd({ call: 'compact', revision });
        for (const member of [1, 2, 3]) await cluster.etcd({ call: 'defragment', member });
        for (const member of [1, 2, 3]) await cluster.etcd({ call: 'disarm', member });
        await harness.advanceSeconds(5);
      };
      const limit = (count: number) => ({ spec: { hard: { 'count/configmaps': String(count) } } });
      await recover();
      const [importer] = (await readPodSpec(cluster, 'importer'))!.containers;
      const env = importer!.env!.map((each) =>
        each.name === 'MAX_ATTEMPTS' ? { ...each, value: '1' } : each,
      );
      await patchPods(cluster, 'importer', { containers: [{ ...importer, env }] });
      await cluster.create('resourcequotas', { metadata: { name: 'objects' }, ...limit(50) });
      expect(await runTrial()).toMatch(
        /Nothing stopped the importer's dumps.*ran out of space again/,
      );

      await harness.advanceSeconds(5);
      await recover();
      await cluster.patch('resourcequotas', 'objects', limit(10));
      await patchPods(cluster, 'importer', { containers: [importer] });
      expect(await runTrial()).toBe('passed');
    });

    it('signal-box refuses fewer workers', async () => {
      const { cluster, runTrial } = await startLate('signal-box', minutes);
      const containers = [
        { name: 'surveyor', image: 'course-surveyor', env: [{ name: 'WORKERS', value: '1' }] },
      ];
      await cluster.patch('daemonsets', 'surveyor', {
        spec: { template: { spec: { containers } } },
      });
      expect(await runTrial()).toMatch(/stopped serving again.*treated them as one flow/);

      await cluster.create('serviceaccounts', { metadata: { name: 'signals' } });
      await patchPods(cluster, 'signals', { serviceAccountName: 'signals' });
      expect(await runTrial()).toBe('passed');
    });
  });

/** Defines a test for each correct solution to an exercise, which it gets as the learner's file. */
function itWithEachSolution(id: string, test: (own: Partial<ClusterParts>) => Promise<void>): void {
  const exercise = readCatalog(root).find((each) => each.id === id)!;
  const key = exercise.answerKey;
  const accepted = readdirSync(join(key, 'accepted')).map((file) => `accepted/${file}`);
  for (const file of ['reference.ts', ...accepted])
    it(`shows the calls to ${file}`, async () =>
      test({ [id]: narrowExports(await import(join(key, file)), declaredTypes(exercise)) }));
}

describe('radio-station', nightly, () => {
  itWithEachSolution('scheduler/preemption', async (own) => {
    const { cluster, runTrial, readCalls } = await startLate('radio-station', 0, own);
    await cluster.create('priorityclasses', { metadata: { name: 'on-air' }, value: 3000 });
    await patchPods(cluster, 'stream', { priorityClassName: 'on-air' });
    expect(await runTrial()).toBe('passed');
    expect(await readCalls()).toMatch(
      /archive-.*node-1.*ratings-.*\n.*ratings-.*node-2.*stream-.*stream-.*\n.*stream-.*ratings-/,
    );
  });
});

/** A flow control with one stack for all requests. */
class NewestFirst {
  readonly #waiting: number[] = [];
  #freeSeats = seats;

  arrive({ id }: FlowRequest): FlowDecision[] {
    this.#waiting.push(id);
    return this.#startNext();
  }

  finish(): FlowDecision[] {
    this.#freeSeats++;
    return this.#startNext();
  }

  #startNext(): FlowDecision[] {
    if (this.#freeSeats === 0 || this.#waiting.length === 0) return [];
    this.#freeSeats--;
    return [{ id: this.#waiting.pop()!, do: 'start' }];
  }
}

describe('signal-box', nightly, () => {
  itWithEachSolution('apiserver/flow-control', async (own) => {
    const { harness, cluster, runTrial, readCalls } = await startLate('signal-box', 0, own);
    await patchPods(cluster, 'signals', { serviceAccountName: 'default' });
    await harness.advanceSeconds(20);
    // A restart ends the recording, even once service is restored.
    await harness.request({ goalTap: 'clear' });
    expect(await runTrial()).toBe('passed');
    expect(await readCalls()).toMatch(
      /:railway\) → \[\]\narrive\(a Lease renewal, .*:default\) → \[\]\nfinish\(a \D+\) → \[start: a Lease renewal\]$/,
    );
  });

  it('refuses to exempt the agent, while `signals` is down and in the trial', async () => {
    const { harness, cluster, runTrial, check } = await startLate('signal-box', 0);
    const serviceAccount = { namespace: 'signal-box', name: 'railway' };
    await cluster.create('flowschemas', {
      metadata: { name: 'railway' },
      spec: {
        matchingPrecedence: 1000,
        priorityLevelConfiguration: { name: 'exempt' },
        rules: [
          {
            subjects: [{ kind: 'ServiceAccount', serviceAccount }],
            resourceRules: [
              { verbs: ['list'], apiGroups: ['*'], resources: ['*'], namespaces: ['*'] },
            ],
          },
        ],
      },
    });
    expect(await check()).toContain('exempt from flow control');

    // The trial brings the agent back.
    await cluster.delete('daemonsets', 'surveyor');
    await harness.advanceSeconds(60);
    expect(await runTrial()).toContain('exempt from flow control');
  });

  it("asks for the references if flow control starts a flow's newest request first", async () => {
    const own = { 'apiserver/flow-control': { FlowControl: NewestFirst } };
    await expect(startLate('signal-box', 0, own)).rejects.toThrow(NeedsReferences);
  });
});
