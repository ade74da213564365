import type { Container } from 'course/kit';
import { isReady } from '../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { agnhost } from '../../pods.ts';
import { makeWorkload, startReplicationController } from '../../workloads.ts';

const suspect = 'controllers/replicaset';

const nautilus: Container = {
  name: 'update-demo',
  image: 'registry.k8s.io/e2e-test-images/nautilus:1.7',
  ports: [{ containerPort: 80 }],
};
const podSpec = { terminationGracePeriodSeconds: 0 };

/** The guestbook's components, each with its port and container arguments. */
const guestbook: readonly (readonly [name: string, port: number, ...args: string[]])[] = [
  ['agnhost-primary', 6379, 'guestbook', '--http-port', '6379'],
  ['agnhost-replica', 6379, 'guestbook', '--replicaof', 'agnhost-primary', '--http-port', '6379'],
  ['frontend', 80, 'guestbook', '--backend-port', '6379'],
];

/** Checks for the kubectl tests that deploy applications. Upstream: test/e2e/kubectl/kubectl.go. */
export const kubectlWorkloadChecks: readonly ConformanceCheck[] = [
  {
    name: 'Kubectl client Guestbook application should create and stop a working application',
    suspect: 'controllers/deployment-rollout',
    async run(cluster) {
      for (const [name, port, ...args] of guestbook) {
        const ports = [{ port }];
        const selector = { name };
        await cluster.create('services', { metadata: { name }, spec: { selector, ports } });
        const container = { name, image: agnhost, args, ports: [{ containerPort: port }] };
        await cluster.create('deployments', makeWorkload(name, { replicas: 1 }, container));
      }
      const queryGuestbook = async (query: string) => {
        const url = `${cluster.url('services', 'frontend')}/proxy/guestbook?${query}`;
        return (await cluster.send('GET', url)).text;
      };
      await cluster.eventually(() => queryGuestbook('cmd=get&key=messages'), '{"data":""}');
      cluster.expect(
        await queryGuestbook('cmd=set&key=messages&value=hello'),
        '{"message":"Updated"}',
      );
      await cluster.eventually(() => queryGuestbook('cmd=get&key=messages'), '{"data":"hello"}');
    },
  },
  {
    name: 'Kubectl client Update Demo should create and stop a replication controller',
    suspect,
    async run(cluster) {
      await startReplicationController(cluster, 'update-demo', 2, nautilus, podSpec);
      await waitForDemoPods(cluster, 2);
      const url = cluster.url('replicationcontrollers', 'update-demo');
      await cluster.request('DELETE', url, { propagationPolicy: 'Background' });
      await cluster.eventually(async () => (await cluster.list('pods')).length, 0);
    },
  },
  {
    name: 'Kubectl client Update Demo should scale a replication controller',
    suspect,
    async run(cluster) {
      await startReplicationController(cluster, 'update-demo', 2, nautilus, podSpec);
      await waitForDemoPods(cluster, 2);
      const url = `${cluster.url('replicationcontrollers', 'update-demo')}/scale`;
      for (const replicas of [1, 2]) {
        await cluster.update(url, ({ spec }) => {
          spec.replicas = replicas;
        });
        await waitForDemoPods(cluster, replicas);
      }
    },
  },
];

/** Waits until exactly `count` Pods are ready and each one serves the name of its picture. */
async function waitForDemoPods(cluster: ConformanceClient, count: number): Promise<void> {
  const listDemoPods = () => cluster.list('pods', 'name=update-demo');
  const areReady = async () => {
    const pods = await listDemoPods();
    return pods.length === count && pods.every(isReady);
  };
  await cluster.eventually(areReady, true);
  for (const { metadata } of await listDemoPods()) {
    const url = `${cluster.url('pods', metadata.name)}/proxy/data.json`;
    // A container can be running before its server is listening.
    await cluster.eventually(
      async () => (await cluster.send('GET', url)).body.image,
      'nautilus.jpg',
    );
  }
}
