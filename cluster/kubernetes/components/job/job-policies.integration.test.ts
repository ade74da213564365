import type { JobSpec } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster(parts);
});

const advance = (seconds: number) => expect(cluster.advance(seconds)).toEqual([]);
const status = () => cluster.you.get('jobs', 'default', 'sum').status!;
const conditions = () => status().conditions?.map(({ type, reason }) => `${type}: ${reason}`);
const running = () => cluster.pods.filter((pod) => pod.status?.phase === 'Running');
const runningIndexes = () => running().map(({ spec }) => Number(spec!.hostname!.slice(4)));
const getPod = (index: number) => running().find(({ spec }) => spec!.hostname === `sum-${index}`)!;
const onExitCode42 = (action: string) => ({
  rules: [{ action, onExitCodes: { operator: 'In', values: [42] } }],
});

function createJob(spec: Partial<JobSpec>): void {
  const template = {
    spec: { restartPolicy: 'Never', containers: [{ name: 'sum', image: 'busybox' }] },
  };
  cluster.you.create('jobs', {
    metadata: { name: 'sum' },
    spec: { template, completionMode: 'Indexed', completions: 3, parallelism: 3, ...spec },
  });
  advance(5);
}

/** Makes Pods exit at the same moment, given their exit codes by index. */
function exit(codes: Record<number, number>): void {
  for (const [index, code] of Object.entries(codes))
    cluster.runtime.exit(getPod(Number(index)).metadata.uid, 'sum', code);
  advance(5);
}

describe('backoffLimitPerIndex', () => {
  it("doesn't keep its namespace from being deleted", () => {
    const metadata = { name: 'sum', namespace: 'team' };
    const spec = { restartPolicy: 'Never', containers: [{ name: 'sum', image: 'busybox' }] };
    const indexed = { completionMode: 'Indexed', completions: 2, backoffLimitPerIndex: 3 };
    cluster.you.create('namespaces', { metadata: { name: 'team' } });
    cluster.you.create('jobs', { metadata, spec: { ...indexed, template: { spec } } });
    advance(5);
    cluster.runtime.exit(cluster.you.list('pods', 'team').items[0]!.metadata.uid, 'sum', 1);
    advance(2);
    cluster.you.delete('namespaces', '', 'team');
    cluster.advance(60);
    expect(() => cluster.you.get('namespaces', '', 'team')).toThrow('not found');
  });

  it('retries each index separately, and fails the Job only after all have run', () => {
    createJob({ completions: 10, backoffLimitPerIndex: 1, maxFailedIndexes: 5 });
    for (let round = 0; round < 12; round++)
      exit(Object.fromEntries(runningIndexes().map((index) => [index, 1 - (index % 2)])));
    expect(status()).toMatchObject({
      completedIndexes: '1,3,5,7,9',
      failedIndexes: '0,2,4,6,8',
      succeeded: 5,
      failed: 10,
    });
    expect(conditions()).toEqual(['FailureTarget: FailedIndexes', 'Failed: FailedIndexes']);
    expect(cluster.pods.flatMap(({ metadata }) => metadata.finalizers ?? [])).toEqual([]);
  });

  it('runs other indexes while one backs off', () => {
    createJob({ parallelism: 1, backoffLimitPerIndex: 1 });
    exit({ 0: 1 });
    expect(runningIndexes()).toEqual([1]);
  });

  it("doubles an index's backoff, and completes the Job if a retry succeeds", () => {
    createJob({ completions: 1, backoffLimitPerIndex: 2 });
    for (const backoffSeconds of [10, 20]) {
      exit({ 0: 1 });
      advance(backoffSeconds - 6);
      expect(runningIndexes()).toEqual([]);
      advance(5);
    }
    exit({ 0: 0 });
    expect(status()).toMatchObject({ completedIndexes: '0', failedIndexes: '', failed: 2 });
    expect(conditions()).toContain('Complete: CompletionsReached');
  });

  it('remembers the failures of deleted Pods', () => {
    createJob({ backoffLimitPerIndex: 1 });
    for (const failedIndexes of ['', '0']) {
      cluster.you.delete('pods', 'default', getPod(0).metadata.name);
      advance(40);
      expect(status().failedIndexes).toBe(failedIndexes);
    }
    expect(cluster.pods).toHaveLength(2);
  });

  it('fails an index at once on FailIndex', () => {
    createJob({ backoffLimitPerIndex: 5, podFailurePolicy: onExitCode42('FailIndex') });
    exit({ 0: 1, 1: 42 });
    advance(15);
    expect([runningIndexes(), status().failedIndexes]).toEqual([[0, 2], '1']);
  });

  it.each([0, 3])('forgets a failure that scaling down removes, with a limit of %i', (limit) => {
    createJob({ backoffLimitPerIndex: limit });
    exit({ 0: 0, 2: 1 });
    const patch = { spec: { completions: 2, parallelism: 2 } };
    cluster.you.patch('jobs', 'default', 'sum', { type: 'merge', patch });
    exit({ 1: 0 });
    expect(conditions()).toContain('Complete: CompletionsReached');
    expect(cluster.pods.flatMap(({ metadata }) => metadata.finalizers ?? [])).toEqual([]);
  });

  it('counts ignored failures separately', () => {
    createJob({ backoffLimitPerIndex: 1, podFailurePolicy: onExitCode42('Ignore') });
    for (const code of [1, 42]) {
      exit({ 0: code });
      advance(25);
    }
    expect(getPod(0).metadata.annotations).toMatchObject({
      'batch.kubernetes.io/job-index-failure-count': '1',
      'batch.kubernetes.io/job-index-ignored-failure-count': '1',
    });
    expect(status().failed).toBe(1);
  });

  it.each([
    ['MaxFailedIndexesExceeded', { backoffLimitPerIndex: 0, maxFailedIndexes: 1 }, '0,1'],
    ['BackoffLimitExceeded', { backoffLimit: 1 }, ''],
    ['DeadlineExceeded', { activeDeadlineSeconds: 10 }, ''],
    ['PodFailurePolicy', { podFailurePolicy: onExitCode42('FailJob') }, ''],
  ])('stops and counts every Pod on %s', (reason, spec, failedIndexes) => {
    createJob({ backoffLimitPerIndex: 3, ...spec });
    exit({ 0: 42, 1: 1 });
    advance(40);
    expect(conditions()).toEqual([`FailureTarget: ${reason}`, `Failed: ${reason}`]);
    expect(status()).toMatchObject({ active: 0, failed: 3, failedIndexes });
  });

  it('releases the failed Pods if the deadline passes while every index is backing off', () => {
    createJob({ completions: 1, backoffLimitPerIndex: 3, activeDeadlineSeconds: 10 });
    exit({ 0: 1 });
    advance(20);
    expect(conditions()).toContain('Failed: DeadlineExceeded');
    expect([status().failed, cluster.pods[0]!.metadata.finalizers ?? []]).toEqual([1, []]);
  });
});

describe('successPolicy', () => {
  it.each([
    { succeededIndexes: '1-2' },
    { succeededCount: 2 },
    { succeededIndexes: '0,2', succeededCount: 1 },
  ])('completes the Job and stops its other Pods once %j is met', (rule) => {
    createJob({ successPolicy: { rules: [{ succeededIndexes: '0' }, rule] } });
    exit({ 1: 0 });
    expect(conditions()).toBeUndefined();
    exit({ 2: 0 });
    advance(40);
    expect(conditions()).toEqual(['SuccessCriteriaMet: SuccessPolicy', 'Complete: SuccessPolicy']);
    expect(status().conditions![1]!.message).toBe('Matched rules at index 1');
    expect(status()).toMatchObject({ succeeded: 2, completionTime: expect.any(String) });
    expect([status().failed, cluster.pods.length]).toEqual([undefined, 2]);
  });

  it('fails a Job that exceeds its backoff limit at the same moment', () => {
    createJob({ backoffLimit: 0, successPolicy: { rules: [{ succeededCount: 1 }] } });
    exit({ 0: 0, 1: 1 });
    expect(conditions()?.[0]).toBe('FailureTarget: BackoffLimitExceeded');
  });
});
