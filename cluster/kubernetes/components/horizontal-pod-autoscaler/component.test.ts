import { formatTime } from 'course/kit';
import { beforeAll, beforeEach, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { type PodMetrics, toMetricsList } from '../../node/metrics/metrics.ts';
import { noMetrics } from '../../node/metrics/metrics-server.ts';
import type { ClusterParts } from '../../parts.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

let parts: ClusterParts;
/** What all Pods together use, in thousandths of a core. */
let load: number;
let test: TestCluster;
beforeAll(async () => {
  parts = await loadReferences();
});
beforeEach(() => {
  load = 0;
  test = new TestCluster(parts, undefined, { ...noMetrics, pods: measure });
  test.deploy('web', 1);
  const requests = { containers: [{ name: 'nginx', resources: { requests: { cpu: '500m' } } }] };
  const patch = { spec: { template: { spec: requests } } };
  test.you.patch('deployments', 'default', 'web', { type: 'strategic', patch });
  const target = { type: 'Utilization', averageUtilization: 50 };
  test.you.create('horizontalpodautoscalers', {
    metadata: { name: 'web' },
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
      minReplicas: 1,
      maxReplicas: 5,
      metrics: [{ type: 'Resource', resource: { name: 'cpu', target } }],
    },
  });
});

function measure() {
  const pods = test.pods.filter(({ status }) => status?.phase === 'Running');
  const cpu = `${Math.floor(load / pods.length)}m`;
  const items = pods.map(({ metadata }): PodMetrics => {
    const containers = [{ name: 'nginx', usage: { cpu, memory: '10Mi' } }];
    return { metadata, timestamp: formatTime(test.clock.now()), window: '15s', containers };
  });
  return toMetricsList('PodMetrics', items);
}

const replicas = () => test.you.get('deployments', 'default', 'web').spec?.replicas;

it('a Deployment grows within a minute, and shrinks after five', () => {
  load = 1000;
  test.pass(60);
  expect([replicas(), test.pods.length]).toEqual([4, 4]);
  load = 10;
  test.pass(240);
  expect(replicas()).toBe(4);
  test.pass(120);
  expect(replicas()).toBe(1);
});

it('it looks every 15 seconds, and its own writes do not wake it', () => {
  load = 100_000;
  test.pass(33);
  const scaler = () => test.you.get('horizontalpodautoscalers', 'default', 'web');
  const before = scaler().metadata.resourceVersion;
  test.pass(12);
  expect(scaler().metadata.resourceVersion).toBe(before);
});

it.each([
  ['nginx', 4, 'ContainerResource'],
  ['absent', 1, undefined],
])('a metric of the container %s leads to %i Pods', (container, wanted, type) => {
  const target = { type: 'Utilization', averageUtilization: 50 };
  const metrics = [
    { type: 'ContainerResource', containerResource: { name: 'cpu', container, target } },
  ];
  const patch = { spec: { metrics } };
  test.you.patch('horizontalpodautoscalers', 'default', 'web', { type: 'merge', patch });
  load = 1000;
  test.pass(60);
  const { status } = test.you.get('horizontalpodautoscalers', 'default', 'web');
  expect([replicas(), status?.currentMetrics?.[0]?.type]).toEqual([wanted, type]);
});

it('a workload that is scaled to 0 stays there', () => {
  test.you.patch('deployments', 'default', 'web', {
    type: 'merge',
    patch: { spec: { replicas: 0 } },
  });
  load = 1000;
  test.pass(60);
  expect(replicas()).toBe(0);
});

it('an autoscaler scales a ReplicationController by the load of its own Pods', () => {
  const { template } = test.you.get('deployments', 'default', 'web').spec!;
  test.you.delete('deployments', 'default', 'web');
  test.you.create('replicationcontrollers', { metadata: { name: 'web' }, spec: { template } });
  const scaleTargetRef = { apiVersion: 'v1', kind: 'ReplicationController', name: 'web' };
  const patch = { spec: { scaleTargetRef } };
  test.you.patch('horizontalpodautoscalers', 'default', 'web', { type: 'merge', patch });
  test.deploy('other', 1);
  load = 1000;
  test.pass(20);
  expect(test.you.get('replicationcontrollers', 'default', 'web').spec?.replicas).toBe(2);
});
