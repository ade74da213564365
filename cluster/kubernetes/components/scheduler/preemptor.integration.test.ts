import type { Pod, Stored } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
let cluster: TestCluster;

beforeEach(() => {
  cluster = new TestCluster(parts);
  for (const [name, value] of [
    ['urgent', 1000],
    ['high', 500],
  ] as const)
    cluster.you.create('priorityclasses', { metadata: { name }, value });
  cluster.advance(2);
});

describe('on a full node', () => {
  it('preempts for a higher-priority Pod and reserves the space until the victim is gone', () => {
    deploy('usual', 1, '3');
    cluster.advance(5);
    expect(listNodeNames('usual')).toEqual(['node-1']);
    createPod('shop', '2', 'urgent');
    cluster.advance(1);
    const [victim] = listPods('usual').filter(({ metadata }) => metadata.deletionTimestamp);
    expect(victim?.status?.conditions).toContainEqual(
      expect.objectContaining({ type: 'DisruptionTarget', reason: 'PreemptionByScheduler' }),
    );
    expect(getPod('shop').status?.nominatedNodeName).toBe('node-1');
    cluster.advance(60);
    expect(
      getPod('shop').spec?.nodeName,
      "the Deployment's replacement Pod must not take the space",
    ).toBe('node-1');
    expect(listNodeNames('usual')).toEqual([undefined]);
    const messages = cluster.you
      .list('events')
      .items.filter(({ reason }) => reason === 'Preempted')
      .map(({ message, count }) => [message, count]);
    expect(messages).toEqual([
      [`Preempted by pod ${getPod('shop').metadata.uid} on node node-1`, 1],
    ]);
  });

  it("doesn't preempt for a Pod with equal priority, the policy Never, or a request too large for the node", () => {
    const spec = { value: 2000, preemptionPolicy: 'Never' };
    cluster.you.create('priorityclasses', { metadata: { name: 'patient' }, ...spec });
    createPod('first', '3', 'high');
    cluster.advance(5);
    createPod('equal', '2', 'high');
    createPod('patient', '2', 'patient');
    createPod('giant', '5', 'urgent');
    cluster.advance(60);
    expect(getPod('first').metadata.deletionTimestamp).toBeUndefined();
    expect(cluster.pods.map(({ spec }) => spec?.nodeName).filter(Boolean)).toEqual(['node-1']);
  });

  // The wording was recorded from kube-scheduler 1.34.3.
  it("says why preemption didn't help", () => {
    const spec = { value: 2000, preemptionPolicy: 'Never' };
    cluster.you.create('priorityclasses', { metadata: { name: 'patient' }, ...spec });
    createPod('low', '1');
    createPod('top', '2', 'urgent');
    cluster.advance(5);
    createPod('equal', '2');
    createPod('giant', '5', 'high');
    createPod('large', '3', 'high');
    createPod('patient', '2', 'patient');
    cluster.advance(5);
    const start = '0/1 nodes are available: 1 Insufficient cpu.';
    expect(['equal', 'giant', 'large', 'patient'].map(getMessage)).toEqual(
      [
        '0/1 nodes are available: 1 No preemption victims found for incoming pod.',
        '0/1 nodes are available: 1 Preemption is not helpful for scheduling.',
        '0/1 nodes are available: 1 Insufficient cpu.',
        'not eligible due to preemptionPolicy=Never.',
      ].map((end) => `${start} no new claims to deallocate, preemption: ${end}`),
    );
    createPod('winner', '2', 'high');
    cluster.advance(1);
    expect(getMessage('winner')).toBe(start);
  });

  it('prefers a victim without a disruption budget, even if its priority is higher', () => {
    const selector = { matchLabels: { app: 'guarded' } };
    cluster.you.create('poddisruptionbudgets', {
      metadata: { name: 'guarded' },
      spec: { minAvailable: 1, selector },
    });
    createPod('guarded', '1500m');
    createPod('free', '1500m', 'high');
    cluster.advance(5);
    createPod('shop', '2', 'urgent');
    cluster.advance(60);
    expect(cluster.pods.map(({ metadata }) => metadata.name).sort()).toEqual(['guarded', 'shop']);
  });
});

it("applies the global default PriorityClass to Pods that don't specify one", () => {
  cluster.you.create('priorityclasses', {
    metadata: { name: 'all' },
    value: 7,
    globalDefault: true,
  });
  createPod('plain', '1');
  expect(getPod('plain').spec).toMatchObject({ priority: 7, priorityClassName: 'all' });
});

function createPod(name: string, cpu: string, priorityClassName?: string): void {
  cluster.you.create('pods', {
    metadata: { name, labels: { app: name } },
    spec: createPodSpec(cpu, priorityClassName),
  });
}

function deploy(name: string, replicas: number, cpu: string): void {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: createPodSpec(cpu) };
  const spec = { replicas, selector: { matchLabels: labels }, template };
  cluster.you.create('deployments', { metadata: { name }, spec });
}

function createPodSpec(cpu: string, priorityClassName?: string) {
  const container = { name: 'main', image: 'web', resources: { requests: { cpu } } };
  return { containers: [container], ...(priorityClassName && { priorityClassName }) };
}

function getPod(name: string): Stored<Pod> {
  return cluster.you.get('pods', 'default', name);
}

function getMessage(name: string): string | undefined {
  return getPod(name).status?.conditions?.find(({ type }) => type === 'PodScheduled')?.message;
}

function listPods(app: string): Stored<Pod>[] {
  return cluster.pods.filter(({ metadata }) => metadata.labels?.app === app);
}

function listNodeNames(app: string): (string | undefined)[] {
  return listPods(app).map(({ spec }) => spec?.nodeName);
}
