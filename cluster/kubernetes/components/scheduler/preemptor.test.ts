import type { Pod, Stored } from 'course/kit';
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
  for (const [name, value] of [
    ['urgent', 1000],
    ['high', 500],
  ] as const)
    test.you.create('priorityclasses', { metadata: { name }, value });
  test.pass(2);
});

describe('a full node', () => {
  it('makes room for a more important Pod, and keeps it until the victim has ended', () => {
    deploy('usual', 1, '3');
    test.pass(5);
    expect(placesOf('usual')).toEqual(['node-1']);
    create('shop', '2', 'urgent');
    test.pass(1);
    const [victim] = podsOf('usual').filter(({ metadata }) => metadata.deletionTimestamp);
    expect(victim?.status?.conditions).toContainEqual(
      expect.objectContaining({ type: 'DisruptionTarget', reason: 'PreemptionByScheduler' }),
    );
    expect(find('shop').status?.nominatedNodeName).toBe('node-1');
    test.pass(60);
    expect(find('shop').spec?.nodeName, 'The new Pod of the Deployment was not faster').toBe(
      'node-1',
    );
    expect(placesOf('usual')).toEqual([undefined]);
    const messages = test.you
      .list('events')
      .items.filter(({ reason }) => reason === 'Preempted')
      .map(({ message, count }) => [message, count]);
    expect(messages).toEqual([[`Preempted by pod ${find('shop').metadata.uid} on node node-1`, 1]]);
  });

  it('ends nobody for a Pod that is not more important, whose class says Never, or that is too large', () => {
    const spec = { value: 2000, preemptionPolicy: 'Never' };
    test.you.create('priorityclasses', { metadata: { name: 'patient' }, ...spec });
    create('first', '3', 'high');
    test.pass(5);
    create('equal', '2', 'high');
    create('patient', '2', 'patient');
    create('giant', '5', 'urgent');
    test.pass(60);
    expect(find('first').metadata.deletionTimestamp).toBeUndefined();
    expect(test.pods.map(({ spec }) => spec?.nodeName).filter(Boolean)).toEqual(['node-1']);
  });

  it('ends a Pod that no budget protects, even if it is more important', () => {
    const selector = { matchLabels: { app: 'guarded' } };
    test.you.create('poddisruptionbudgets', {
      metadata: { name: 'guarded' },
      spec: { minAvailable: 1, selector },
    });
    create('guarded', '1500m');
    create('free', '1500m', 'high');
    test.pass(5);
    create('shop', '2', 'urgent');
    test.pass(60);
    expect(test.pods.map(({ metadata }) => metadata.name).sort()).toEqual(['guarded', 'shop']);
  });
});

it('the class that is meant for all Pods counts for those that name none', () => {
  test.you.create('priorityclasses', { metadata: { name: 'all' }, value: 7, globalDefault: true });
  create('plain', '1');
  expect(find('plain').spec).toMatchObject({ priority: 7, priorityClassName: 'all' });
});

function create(name: string, cpu: string, priorityClassName?: string): void {
  test.you.create('pods', {
    metadata: { name, labels: { app: name } },
    spec: specOf(cpu, priorityClassName),
  });
}

function deploy(name: string, replicas: number, cpu: string): void {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: specOf(cpu) };
  const spec = { replicas, selector: { matchLabels: labels }, template };
  test.you.create('deployments', { metadata: { name }, spec });
}

function specOf(cpu: string, priorityClassName?: string) {
  const container = { name: 'main', image: 'web', resources: { requests: { cpu } } };
  return { containers: [container], ...(priorityClassName && { priorityClassName }) };
}

function find(name: string): Stored<Pod> {
  return test.you.get('pods', 'default', name);
}

function podsOf(app: string): Stored<Pod>[] {
  return test.pods.filter(({ metadata }) => metadata.labels?.app === app);
}

function placesOf(app: string): (string | undefined)[] {
  return podsOf(app).map(({ spec }) => spec?.nodeName);
}
