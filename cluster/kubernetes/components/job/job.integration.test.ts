import type { Job, Pod, Stored } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster(parts);
});

function createJob(spec: Partial<Job['spec']> = {}): void {
  const containers = [{ name: 'sum', image: 'busybox' }];
  const template = { spec: { restartPolicy: 'Never', containers } };
  cluster.you.create('jobs', { metadata: { name: 'sum' }, spec: { template, ...spec } });
  cluster.advance(5);
}

const job = () => cluster.you.get('jobs', 'default', 'sum');
const running = () => cluster.pods.filter(({ status }) => status?.phase === 'Running');
const conditions = () => job().status?.conditions?.map(({ type, reason }) => [type, reason]);

/** Makes a Pod's only container exit. */
function exitPod(pod: Stored<Pod>, exitCode: number): void {
  cluster.runtime.exit(pod.metadata.uid, 'sum', exitCode);
  cluster.advance(3);
}

it("runs a Job's Pod once", () => {
  createJob();
  expect(job().status).toMatchObject({ active: 1 });
  expect(cluster.pods[0]!.metadata.labels).toMatchObject({ 'job-name': 'sum' });
  exitPod(running()[0]!, 0);
  expect(job().status).toMatchObject({ active: 0, succeeded: 1 });
  expect(conditions()).toEqual([
    ['SuccessCriteriaMet', 'CompletionsReached'],
    ['Complete', 'CompletionsReached'],
  ]);
  cluster.advance(60);
  expect(cluster.pods).toHaveLength(1);
});

it('ignores a Job that is managed by another controller', () => {
  createJob({ managedBy: 'example.com/queue' });
  expect([cluster.pods, job().status]).toEqual([[], undefined]);
});

it('runs `parallelism` Pods at a time until `completions` have succeeded', () => {
  createJob({ completions: 3, parallelism: 2 });
  expect(running()).toHaveLength(2);
  exitPod(running()[0]!, 0);
  expect(running()).toHaveLength(2);
  exitPod(running()[0]!, 0);
  expect(running()).toHaveLength(1);
  exitPod(running()[0]!, 0);
  expect(job().status).toMatchObject({ succeeded: 3, active: 0 });
});

it('backs off after a failure and gives up at the backoff limit', () => {
  createJob({ backoffLimit: 1 });
  exitPod(running()[0]!, 1);
  expect(running()).toEqual([]);
  cluster.advance(10);
  expect(running()).toHaveLength(1);
  exitPod(running()[0]!, 1);
  expect(conditions()).toEqual([
    ['FailureTarget', 'BackoffLimitExceeded'],
    ['Failed', 'BackoffLimitExceeded'],
  ]);
});

it('fails a Job at its deadline and deletes it when its TTL expires', () => {
  createJob({ activeDeadlineSeconds: 20, ttlSecondsAfterFinished: 60 });
  cluster.advance(30);
  expect(conditions()?.[1]).toEqual(['Failed', 'DeadlineExceeded']);
  cluster.advance(120);
  expect([cluster.you.list('jobs').items, cluster.pods]).toEqual([[], []]);
});

describe("a value of 0 isn't taken as unset", () => {
  it('deletes a Job with a TTL of 0 as soon as it finishes', () => {
    createJob({ ttlSecondsAfterFinished: 0 });
    exitPod(running()[0]!, 0);
    expect(cluster.you.list('jobs').items).toEqual([]);
  });

  it.each([
    [{ backoffLimit: 0 }, 'BackoffLimitExceeded'],
    [
      { completionMode: 'Indexed', completions: 2, backoffLimitPerIndex: 0, maxFailedIndexes: 0 },
      'MaxFailedIndexesExceeded',
    ],
  ])('fails a Job with %j at its first failure', (spec, reason) => {
    createJob(spec);
    exitPod(running()[0]!, 1);
    expect(conditions()).toContainEqual(['Failed', reason]);
  });

  it.each([
    [{ parallelism: 0 }, undefined],
    [{ completions: 0 }, 'CompletionsReached'],
    [{ activeDeadlineSeconds: 0 }, 'DeadlineExceeded'],
  ])('runs no Pods for a Job with %j', (spec, reason) => {
    createJob(spec);
    expect([running(), conditions()?.at(-1)?.[1]]).toEqual([[], reason]);
  });
});

it("creates no Pods for a suspended Job until it's resumed", () => {
  createJob({ suspend: true });
  expect(cluster.pods).toEqual([]);
  cluster.you.patch('jobs', 'default', 'sum', {
    type: 'merge',
    patch: { spec: { suspend: false } },
  });
  cluster.advance(3);
  expect(running()).toHaveLength(1);
});

it('counts a deleted Pod as failed and lets it be removed', () => {
  createJob();
  cluster.you.delete('pods', 'default', running()[0]!.metadata.name);
  cluster.advance(60);
  expect(job().status).toMatchObject({ active: 1, failed: 1 });
  expect(cluster.pods).toHaveLength(1);
});

describe("the tracking finalizer doesn't keep Pods around after their Job is deleted", () => {
  const deleteJob = (propagationPolicy: string) => {
    createJob({ completions: 2, parallelism: 2 });
    cluster.you.delete('jobs', 'default', 'sum', { propagationPolicy });
    cluster.advance(60);
    expect(cluster.you.list('jobs').items).toEqual([]);
  };

  it.each(['Background', 'Foreground'])('deletes the Pods with the %s policy', (policy) => {
    deleteJob(policy);
    expect(cluster.pods).toEqual([]);
  });

  it('keeps the Pods with the Orphan policy, and lets them be deleted later', () => {
    deleteJob('Orphan');
    expect(running()).toHaveLength(2);
    for (const { metadata } of running()) cluster.you.delete('pods', 'default', metadata.name);
    cluster.advance(60);
    expect(cluster.pods).toEqual([]);
  });
});

it('completes each index of an Indexed Job once, retrying failed ones', () => {
  createJob({ completions: 4, parallelism: 2, completionMode: 'Indexed' });
  const index = ({ metadata }: Stored<Pod>) =>
    metadata.annotations?.['batch.kubernetes.io/job-completion-index'];
  const podWithIndex = (target: string) => running().find((pod) => index(pod) === target)!;
  expect(running().map(index).sort()).toEqual(['0', '1']);
  expect(podWithIndex('1')).toMatchObject({
    metadata: { name: expect.stringMatching(/^sum-1-\w{5}$/) },
    spec: { hostname: 'sum-1' },
  });
  exitPod(podWithIndex('0'), 1);
  exitPod(podWithIndex('1'), 0);
  cluster.advance(30);
  expect(running().map(index).sort()).toEqual(['0', '2']);
  for (const each of ['0', '2', '3']) exitPod(podWithIndex(each), 0);
  expect(job().status).toMatchObject({ succeeded: 4, failed: 1, completedIndexes: '0-3' });
});

it('adopts an orphaned Pod and releases one whose labels no longer match', () => {
  createJob({ completions: 2, parallelism: 2 });
  const { name } = running()[0]!.metadata;
  const patchMetadata = (metadata: object) => {
    cluster.you.patch('pods', 'default', name, { type: 'merge', patch: { metadata } });
    cluster.advance(5);
    return cluster.you.get('pods', 'default', name).metadata;
  };
  expect(patchMetadata({ ownerReferences: null })).toMatchObject({
    ownerReferences: [{ kind: 'Job', name: 'sum' }],
    finalizers: ['batch.kubernetes.io/job-tracking'],
  });
  expect(patchMetadata({ labels: null }).ownerReferences ?? []).toEqual([]);
  expect(running()).toHaveLength(3);
});

describe('with a podFailurePolicy', () => {
  const createJobWithPolicy = (action: string) => {
    const onExitCodes = { operator: 'In', values: [42] };
    createJob({ backoffLimit: 0, podFailurePolicy: { rules: [{ action, onExitCodes }] } });
  };

  it('fails the Job when a FailJob rule matches', () => {
    createJobWithPolicy('FailJob');
    exitPod(running()[0]!, 42);
    expect(conditions()?.at(-1)).toEqual(['Failed', 'PodFailurePolicy']);
    expect(job().status?.conditions?.at(-1)?.message).toMatch(
      /^Container sum for pod default\/sum-\w{5} failed with exit code 42 matching FailJob rule at index 0$/,
    );
  });

  it("doesn't count a failure that an Ignore rule matches", () => {
    createJobWithPolicy('Ignore');
    exitPod(running()[0]!, 42);
    cluster.advance(30);
    expect(running()).toHaveLength(1);
    exitPod(running()[0]!, 1);
    expect(conditions()?.at(-1)).toEqual(['Failed', 'BackoffLimitExceeded']);
  });
});

describe.each([
  { podReplacementPolicy: 'Failed' },
  {
    podFailurePolicy: {
      rules: [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [42] } }],
    },
  },
])('a Job that waits for deleted Pods to fail: %j', (policy) => {
  const main = { name: 'sum', image: 'busybox' };

  it('reports a deleted Pod as terminating at once', () => {
    const spec = { restartPolicy: 'Never', containers: [main], nodeName: 'unreachable' };
    createJob({ ...policy, template: { spec } });
    cluster.you.delete('pods', 'default', cluster.pods[0]!.metadata.name);
    cluster.advance(2);
    expect(job().status).toMatchObject({ active: 0, terminating: 1 });
  });

  it('counts and replaces a deleted Pod that was never scheduled', () => {
    const spec = { restartPolicy: 'Never', containers: [main], nodeSelector: { disk: 'none' } };
    createJob({ ...policy, template: { spec } });
    const { name } = cluster.pods[0]!.metadata;
    cluster.you.delete('pods', 'default', name);
    cluster.advance(15);
    expect(cluster.pods.map(({ metadata }) => metadata.name)).not.toContain(name);
    expect(job().status).toMatchObject({ failed: 1, active: 1, terminating: 0 });
  });
});

it('reruns an index whose Pod succeeded after it was deleted and counted as failed', () => {
  createJob({ completions: 1, completionMode: 'Indexed' });
  const { name, finalizers = [] } = running()[0]!.metadata;
  const holdPatch = { metadata: { finalizers: [...finalizers, 'example.com/hold'] } };
  cluster.you.patch('pods', 'default', name, { type: 'merge', patch: holdPatch });
  cluster.you.delete('pods', 'default', name);
  cluster.advance(3);
  const pod = cluster.you.get('pods', 'default', name);
  cluster.you.updateStatus('pods', { ...pod, status: { ...pod.status, phase: 'Succeeded' } });
  cluster.advance(15);
  expect(running().map(({ spec }) => spec?.hostname)).toEqual(['sum-0']);
  expect(job().status?.completedIndexes).toBeUndefined();
});

it('removes the finalizer from a Pod that loses its owner while terminating', () => {
  createJob();
  const { name } = running()[0]!.metadata;
  cluster.you.delete('pods', 'default', name);
  const patch = { metadata: { ownerReferences: null } };
  cluster.you.patch('pods', 'default', name, { type: 'merge', patch });
  cluster.advance(40);
  expect(cluster.pods.map(({ metadata }) => metadata.name)).not.toContain(name);
});

it('remembers a completed index after its Pod is deleted', () => {
  createJob({ completions: 3, completionMode: 'Indexed' });
  const first = running()[0]!;
  exitPod(first, 0);
  cluster.you.delete('pods', 'default', first.metadata.name);
  exitPod(running()[0]!, 0);
  expect(running().map(({ spec }) => spec?.hostname)).toEqual(['sum-2']);
  expect(job().status?.completedIndexes).toBe('0,1');
});

// The expected results are those of kube-controller-manager 1.34.3.
describe.each([{}, { podReplacementPolicy: 'Failed' }, { backoffLimitPerIndex: 1 }])(
  'an elastic Indexed Job: %j',
  (policy) => {
    const hostnames = () => running().map(({ spec }) => spec?.hostname);
    const finish = (index: number) =>
      exitPod(running().find(({ spec }) => spec?.hostname === `sum-${index}`)!, 0);
    const scale = (count: number) => {
      const patch = { spec: { completions: count, parallelism: count } };
      cluster.you.patch('jobs', 'default', 'sum', { type: 'merge', patch });
      expect(cluster.advance(8)).toEqual([]);
    };
    beforeEach(() => {
      const spec = { completionMode: 'Indexed', completions: 4, parallelism: 4, backoffLimit: 0 };
      createJob({ ...spec, ...policy });
    });

    it('loses its highest indexes and their successes, and runs them again later', () => {
      finish(3);
      const kept = running().slice(0, 2);
      scale(2);
      expect(running()).toEqual(kept);
      const { succeeded, failed, completedIndexes, active } = job().status!;
      expect({ succeeded, failed, completedIndexes, active }).toEqual({ active: 2 });
      finish(0);
      scale(4);
      expect(hostnames()).toEqual(['sum-1', 'sum-2', 'sum-3']);
      expect(job().status).toMatchObject({ succeeded: 1, completedIndexes: '0' });
    });

    it.each([
      [[2, 3], undefined],
      [
        [0, 1],
        ['Complete', 'CompletionsReached'],
      ],
    ])('is complete only if the indexes that remain are: %j', (indexes, condition) => {
      indexes.forEach(finish);
      scale(2);
      expect(conditions()?.at(-1)).toEqual(condition);
      expect(hostnames()).toEqual(condition ? [] : ['sum-0', 'sum-1']);
    });
  },
);

it('deletes a second Pod with the same index', () => {
  createJob({ completionMode: 'Indexed', completions: 3, parallelism: 2 });
  const [first] = running();
  const { labels, annotations, ownerReferences, finalizers } = first!.metadata;
  const metadata = { name: 'copy', labels, annotations, ownerReferences, finalizers };
  const patch = { spec: { parallelism: 3 } };
  cluster.you.create('pods', { metadata, spec: job().spec!.template.spec });
  cluster.you.patch('jobs', 'default', 'sum', { type: 'merge', patch });
  cluster.advance(15);
  expect(running().map(({ spec }) => spec?.hostname)).toEqual(['sum-0', 'sum-1', 'sum-2']);
  expect(job().status?.failed).toBeUndefined();
});
