import { expect, it } from 'vitest';
import { FakeCluster } from '../../../fake-cluster/fake-cluster.ts';
import { ReplicaSetController } from '../replicaset/reference.ts';
import { createTemplate } from './objects.ts';
import { DeploymentController } from './reference.ts';

/**
 * Creates a fake cluster that runs the Deployment and ReplicaSet controllers. `countPodsByImage`
 * ignores terminating Pods.
 */
function createCluster() {
  const cluster = new FakeCluster();
  const { client, clock, events } = cluster;
  const [replicaSets, pods] = [cluster.informer('replicasets'), cluster.informer('pods')];
  const deployments = cluster.informer('deployments');
  const [queue, setQueue] = [cluster.queue(), cluster.queue()];
  const shared = { client, clock, events, replicaSets, pods };
  const expectations = cluster.expectations();
  const workers = [
    { controller: new DeploymentController({ ...shared, deployments, queue }), queue },
    {
      controller: new ReplicaSetController({
        ...shared,
        queue: setQueue,
        expectations,
        burstReplicas: 500,
      }),
      queue: setQueue,
    },
  ];
  const countPodsByImage = () => {
    const counts: Record<string, number> = {};
    for (const { spec, metadata } of cluster.server.list('pods').items) {
      const image = spec?.containers[0]?.image ?? '';
      if (!metadata.deletionTimestamp) counts[image] = (counts[image] ?? 0) + 1;
    }
    return counts;
  };
  /** Alternates between the controllers and the kubelets, one simulated second at a time. */
  const runFor = (seconds: number, onTick = () => {}) => {
    for (let second = 0; second < seconds; second++) {
      cluster.run(1000, ...workers);
      onTick();
      cluster.runPods();
    }
  };
  return { cluster, runFor, countPodsByImage };
}

it('rolls out Pods within maxSurge when run with the ReplicaSet controller from the previous exercise', () => {
  const { cluster, runFor, countPodsByImage } = createCluster();
  const { server } = cluster;
  server.create('deployments', {
    metadata: { name: 'web' },
    spec: {
      replicas: 4,
      selector: { matchLabels: { app: 'web' } },
      template: createTemplate('v1'),
      strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 1 } },
    },
  });
  runFor(5);
  expect(countPodsByImage()).toEqual({ v1: 4 });
  const deployment = server.get('deployments', 'default', 'web');
  server.update('deployments', {
    ...deployment,
    spec: { ...deployment.spec!, template: createTemplate('v2') },
  });
  let peakPods = 0;
  runFor(20, () => {
    peakPods = Math.max(
      peakPods,
      Object.values(countPodsByImage()).reduce((sum, count) => sum + count, 0),
    );
  });
  expect(countPodsByImage()).toEqual({ v2: 4 });
  expect(peakPods, 'Pods at once').toBe(5);
  const { status } = server.get('deployments', 'default', 'web');
  expect(status).toMatchObject({ replicas: 4, updatedReplicas: 4, availableReplicas: 4 });
  expect(status?.conditions?.map(({ reason }) => reason).sort()).toEqual([
    'MinimumReplicasAvailable',
    'NewReplicaSetAvailable',
  ]);
});
