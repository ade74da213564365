import { formatTime } from 'course/kit';
import { beforeEach, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { type PodMetrics, toMetricsList } from '../../node/metrics/metrics.ts';
import { noMetrics } from '../../node/metrics/metrics-server.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
/** The total CPU usage of all Pods, in millicores. */
let load: number;
let cluster: TestCluster;
beforeEach(() => {
  load = 0;
  cluster = new TestCluster(parts, undefined, { ...noMetrics, pods: getPodMetrics });
  cluster.deploy('web', 1);
  const requests = { containers: [{ name: 'nginx', resources: { requests: { cpu: '500m' } } }] };
  const patch = { spec: { template: { spec: requests } } };
  cluster.you.patch('deployments', 'default', 'web', { type: 'strategic', patch });
  const target = { type: 'Utilization', averageUtilization: 50 };
  cluster.you.create('horizontalpodautoscalers', {
    metadata: { name: 'web' },
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
      minReplicas: 1,
      maxReplicas: 5,
      metrics: [{ type: 'Resource', resource: { name: 'cpu', target } }],
    },
  });
});

function getPodMetrics() {
  const pods = cluster.pods.filter(({ status }) => status?.phase === 'Running');
  const cpu = `${Math.floor(load / pods.length)}m`;
  const items = pods.map(({ metadata }): PodMetrics => {
    const containers = [{ name: 'nginx', usage: { cpu, memory: '10Mi' } }];
    return { metadata, timestamp: formatTime(cluster.clock.now()), window: '15s', containers };
  });
  return toMetricsList('PodMetrics', items);
}

const replicas = () => cluster.you.get('deployments', 'default', 'web').spec?.replicas;

it('scales a Deployment up within a minute and down after five minutes', () => {
  load = 1000;
  cluster.advance(60);
  expect([replicas(), cluster.pods.length]).toEqual([4, 4]);
  load = 10;
  cluster.advance(240);
  expect(replicas()).toBe(4);
  cluster.advance(120);
  expect(replicas()).toBe(1);
});

it("syncs every 15 seconds and isn't triggered by its own status writes", () => {
  load = 100_000;
  cluster.advance(33);
  const autoscaler = () => cluster.you.get('horizontalpodautoscalers', 'default', 'web');
  const before = autoscaler().metadata.resourceVersion;
  cluster.advance(12);
  expect(autoscaler().metadata.resourceVersion).toBe(before);
});

it.each([
  ['nginx', 4, 'ContainerResource'],
  ['absent', 1, undefined],
])(
  'with a metric for the container "%s", scales to %i Pods',
  (container, expectedReplicas, type) => {
    const target = { type: 'Utilization', averageUtilization: 50 };
    const metrics = [
      { type: 'ContainerResource', containerResource: { name: 'cpu', container, target } },
    ];
    const patch = { spec: { metrics } };
    cluster.you.patch('horizontalpodautoscalers', 'default', 'web', { type: 'merge', patch });
    load = 1000;
    cluster.advance(60);
    const { status } = cluster.you.get('horizontalpodautoscalers', 'default', 'web');
    expect([replicas(), status?.currentMetrics?.[0]?.type]).toEqual([expectedReplicas, type]);
  },
);

it('leaves a workload that was scaled to 0 alone', () => {
  cluster.you.patch('deployments', 'default', 'web', {
    type: 'merge',
    patch: { spec: { replicas: 0 } },
  });
  load = 1000;
  cluster.advance(60);
  expect(replicas()).toBe(0);
});

it("scales a ReplicationController using only its own Pods' metrics", () => {
  const { template } = cluster.you.get('deployments', 'default', 'web').spec!;
  cluster.you.delete('deployments', 'default', 'web');
  cluster.you.create('replicationcontrollers', { metadata: { name: 'web' }, spec: { template } });
  const scaleTargetRef = { apiVersion: 'v1', kind: 'ReplicationController', name: 'web' };
  const patch = { spec: { scaleTargetRef } };
  cluster.you.patch('horizontalpodautoscalers', 'default', 'web', { type: 'merge', patch });
  cluster.deploy('other', 1);
  load = 1000;
  cluster.advance(20);
  expect(cluster.you.get('replicationcontrollers', 'default', 'web').spec?.replicas).toBe(2);
});
