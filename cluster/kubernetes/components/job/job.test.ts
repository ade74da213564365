import type { Job, Pod, Stored } from 'course/kit';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import type { ClusterParts } from '../../parts.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

let parts: ClusterParts;
let test: TestCluster;
beforeAll(async () => {
  parts = await loadReferences();
});
beforeEach(() => {
  test = new TestCluster(parts);
});

function start(spec: Partial<Job['spec']> = {}): void {
  const containers = [{ name: 'sum', image: 'busybox' }];
  const template = { spec: { restartPolicy: 'Never', containers } };
  test.you.create('jobs', { metadata: { name: 'sum' }, spec: { template, ...spec } });
  test.pass(5);
}

const job = () => test.you.get('jobs', 'default', 'sum');
const running = () => test.pods.filter(({ status }) => status?.phase === 'Running');
const ends = () => job().status?.conditions?.map(({ type, reason }) => [type, reason]);

/** The only container of a Pod ends. */
function end(pod: Stored<Pod>, exitCode: number): void {
  test.runtime.exit(pod.metadata.uid, 'sum', exitCode);
  test.pass(3);
}

it('a Job runs its Pod once', () => {
  start();
  expect(job().status).toMatchObject({ active: 1 });
  expect(test.pods[0]!.metadata.labels).toMatchObject({ 'job-name': 'sum' });
  end(running()[0]!, 0);
  expect(job().status).toMatchObject({ active: 0, succeeded: 1 });
  expect(ends()).toEqual([
    ['SuccessCriteriaMet', 'CompletionsReached'],
    ['Complete', 'CompletionsReached'],
  ]);
  test.pass(60);
  expect(test.pods).toHaveLength(1);
});

it('a Job for which somebody else cares is left alone', () => {
  start({ managedBy: 'example.com/queue' });
  expect([test.pods, job().status]).toEqual([[], undefined]);
});

it('a Job runs so many Pods at a time, until so many have succeeded', () => {
  start({ completions: 3, parallelism: 2 });
  expect(running()).toHaveLength(2);
  end(running()[0]!, 0);
  expect(running()).toHaveLength(2);
  end(running()[0]!, 0);
  expect(running()).toHaveLength(1);
  end(running()[0]!, 0);
  expect(job().status).toMatchObject({ succeeded: 3, active: 0 });
});

it('a Job waits longer after each failure, and gives up after too many', () => {
  start({ backoffLimit: 1 });
  end(running()[0]!, 1);
  expect(running()).toEqual([]);
  test.pass(10);
  expect(running()).toHaveLength(1);
  end(running()[0]!, 1);
  expect(ends()).toEqual([
    ['FailureTarget', 'BackoffLimitExceeded'],
    ['Failed', 'BackoffLimitExceeded'],
  ]);
});

it('a Job stops at its deadline, and is deleted when its time is over', () => {
  start({ activeDeadlineSeconds: 20, ttlSecondsAfterFinished: 60 });
  test.pass(30);
  expect(ends()?.[1]).toEqual(['Failed', 'DeadlineExceeded']);
  test.pass(120);
  expect([test.you.list('jobs').items, test.pods]).toEqual([[], []]);
});

it('a Job that is suspended has no Pods until it goes on', () => {
  start({ suspend: true });
  expect(test.pods).toEqual([]);
  test.you.patch('jobs', 'default', 'sum', { type: 'merge', patch: { spec: { suspend: false } } });
  test.pass(3);
  expect(running()).toHaveLength(1);
});

it('a Pod of a Job that is deleted counts as failed, and is gone', () => {
  start();
  test.you.delete('pods', 'default', running()[0]!.metadata.name);
  test.pass(60);
  expect(job().status).toMatchObject({ active: 1, failed: 1 });
  expect(test.pods).toHaveLength(1);
});

describe('Pods do not outlive their Job because of their finalizer', () => {
  const deleteJob = (propagationPolicy: string) => {
    start({ completions: 2, parallelism: 2 });
    test.you.delete('jobs', 'default', 'sum', { propagationPolicy });
    test.pass(60);
    expect(test.you.list('jobs').items).toEqual([]);
  };

  it.each(['Background', 'Foreground'])('%s: they are deleted with it', (policy) => {
    deleteJob(policy);
    expect(test.pods).toEqual([]);
  });

  it('Orphan: they stay, and can be deleted later', () => {
    deleteJob('Orphan');
    expect(running()).toHaveLength(2);
    for (const { metadata } of running()) test.you.delete('pods', 'default', metadata.name);
    test.pass(60);
    expect(test.pods).toEqual([]);
  });
});

it('an Indexed Job has one success for each number, however often one fails', () => {
  start({ completions: 4, parallelism: 2, completionMode: 'Indexed' });
  const index = ({ metadata }: Stored<Pod>) =>
    metadata.annotations?.['batch.kubernetes.io/job-completion-index'];
  const podOf = (wanted: string) => running().find((pod) => index(pod) === wanted)!;
  expect(running().map(index).sort()).toEqual(['0', '1']);
  expect(podOf('1')).toMatchObject({
    metadata: { name: expect.stringMatching(/^sum-1-\w{5}$/) },
    spec: { hostname: 'sum-1' },
  });
  end(podOf('0'), 1);
  end(podOf('1'), 0);
  test.pass(30);
  expect(running().map(index).sort()).toEqual(['0', '2']);
  for (const each of ['0', '2', '3']) end(podOf(each), 0);
  expect(job().status).toMatchObject({ succeeded: 4, failed: 1, completedIndexes: '0-3' });
});

it('a Job adopts a Pod that has lost its owner, and lets go of one whose labels do not fit', () => {
  start({ completions: 2, parallelism: 2 });
  const { name } = running()[0]!.metadata;
  const write = (metadata: object) => {
    test.you.patch('pods', 'default', name, { type: 'merge', patch: { metadata } });
    test.pass(5);
    return test.you.get('pods', 'default', name).metadata;
  };
  expect(write({ ownerReferences: null })).toMatchObject({
    ownerReferences: [{ kind: 'Job', name: 'sum' }],
    finalizers: ['batch.kubernetes.io/job-tracking'],
  });
  expect(write({ labels: null }).ownerReferences ?? []).toEqual([]);
  expect(running()).toHaveLength(3);
});

describe('with a podFailurePolicy', () => {
  const startJudged = (action: string) => {
    const onExitCodes = { operator: 'In', values: [42] };
    start({ backoffLimit: 0, podFailurePolicy: { rules: [{ action, onExitCodes }] } });
  };

  it('a failure that is too bad ends the Job', () => {
    startJudged('FailJob');
    end(running()[0]!, 42);
    expect(ends()?.at(-1)).toEqual(['Failed', 'PodFailurePolicy']);
    expect(job().status?.conditions?.at(-1)?.message).toMatch(
      /^Container sum for pod default\/sum-\w{5} failed with exit code 42 matching FailJob rule at index 0$/,
    );
  });

  it('another one does not count', () => {
    startJudged('Ignore');
    end(running()[0]!, 42);
    test.pass(30);
    expect(running()).toHaveLength(1);
    end(running()[0]!, 1);
    expect(ends()?.at(-1)).toEqual(['Failed', 'BackoffLimitExceeded']);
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

  it('counts and replaces a deleted Pod that was never scheduled', () => {
    const spec = { restartPolicy: 'Never', containers: [main], nodeSelector: { disk: 'none' } };
    start({ ...policy, template: { spec } });
    const { name } = test.pods[0]!.metadata;
    test.you.delete('pods', 'default', name);
    test.pass(15);
    expect(test.pods.map(({ metadata }) => metadata.name)).not.toContain(name);
    expect(job().status).toMatchObject({ failed: 1, active: 1, terminating: 0 });
  });
});

it('an Indexed Job reruns an index whose Pod succeeded after it was deleted and counted as failed', () => {
  start({ completions: 1, completionMode: 'Indexed' });
  const { name, finalizers = [] } = running()[0]!.metadata;
  const held = { metadata: { finalizers: [...finalizers, 'example.com/hold'] } };
  test.you.patch('pods', 'default', name, { type: 'merge', patch: held });
  test.you.delete('pods', 'default', name);
  test.pass(3);
  const pod = test.you.get('pods', 'default', name);
  test.you.updateStatus('pods', { ...pod, status: { ...pod.status, phase: 'Succeeded' } });
  test.pass(15);
  expect(running().map(({ spec }) => spec?.hostname)).toEqual(['sum-0']);
  expect(job().status?.completedIndexes).toBeUndefined();
});

it('a Pod that loses its owner while it is terminating is released from the finalizer', () => {
  start();
  const { name } = running()[0]!.metadata;
  test.you.delete('pods', 'default', name);
  const patch = { metadata: { ownerReferences: null } };
  test.you.patch('pods', 'default', name, { type: 'merge', patch });
  test.pass(40);
  expect(test.pods.map(({ metadata }) => metadata.name)).not.toContain(name);
});

it('an Indexed Job remembers a completed index after its Pod is deleted', () => {
  start({ completions: 3, completionMode: 'Indexed' });
  const first = running()[0]!;
  end(first, 0);
  test.you.delete('pods', 'default', first.metadata.name);
  end(running()[0]!, 0);
  expect(running().map(({ spec }) => spec?.hostname)).toEqual(['sum-2']);
  expect(job().status?.completedIndexes).toBe('0-1');
});
