import type { Pod, PodSpec } from 'course/kit';
import { isReady } from '../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { agnhost } from '../../pods.ts';
import {
  makeReplicationController,
  startReplicationController,
} from '../../replication-controllers.ts';

const suspect = 'controllers/replicaset';

const nautilus: PodSpec = {
  terminationGracePeriodSeconds: 0,
  containers: [
    {
      name: 'update-demo',
      image: 'registry.k8s.io/e2e-test-images/nautilus:1.7',
      ports: [{ containerPort: 80 }],
    },
  ],
};

/** The parts of the guestbook: what their containers do, and on which port. */
const guestbook: readonly (readonly [name: string, port: number, ...args: string[]])[] = [
  ['agnhost-primary', 6379, 'guestbook', '--http-port', '6379'],
  ['agnhost-replica', 6379, 'guestbook', '--replicaof', 'agnhost-primary', '--http-port', '6379'],
  ['frontend', 80, 'guestbook', '--backend-port', '6379'],
];

/** The tests of test/e2e/kubectl/kubectl.go that start applications. */
export const workloadChecks: readonly ConformanceCheck[] = [
  {
    name: 'Kubectl client Guestbook application should create and stop a working application',
    suspect: 'controllers/deployment-rollout',
    async run(cluster) {
      for (const [name, port, ...args] of guestbook) {
        const ports = [{ port }];
        const selector = { name };
        await cluster.create('services', { metadata: { name }, spec: { selector, ports } });
        const containers = [{ name, image: agnhost, args, ports: [{ containerPort: port }] }];
        const { metadata, spec } = makeReplicationController(name, 1, { containers });
        const whole = { ...spec, selector: { matchLabels: selector } };
        await cluster.create('deployments', { metadata, spec: whole });
      }
      const ask = async (query: string) => {
        const url = `${cluster.url('services', 'frontend')}/proxy/guestbook?${query}`;
        return (await cluster.send('GET', url)).text;
      };
      await cluster.eventually(() => ask('cmd=get&key=messages'), '{"data":""}');
      cluster.expect(await ask('cmd=set&key=messages&value=hello'), '{"message":"Updated"}');
      await cluster.eventually(() => ask('cmd=get&key=messages'), '{"data":"hello"}');
    },
  },
  {
    name: 'Kubectl client Update Demo should create and stop a replication controller',
    suspect,
    async run(cluster) {
      await startReplicationController(
        cluster,
        makeReplicationController('update-demo', 2, nautilus),
      );
      await awaitPictures(cluster, 2);
      const url = cluster.url('replicationcontrollers', 'update-demo');
      await cluster.request('DELETE', url, { propagationPolicy: 'Background' });
      await cluster.eventually(
        async () => (await cluster.get(cluster.url('pods'))).items.length,
        0,
      );
    },
  },
  {
    name: 'Kubectl client Update Demo should scale a replication controller',
    suspect,
    async run(cluster) {
      await startReplicationController(
        cluster,
        makeReplicationController('update-demo', 2, nautilus),
      );
      await awaitPictures(cluster, 2);
      const url = `${cluster.url('replicationcontrollers', 'update-demo')}/scale`;
      for (const replicas of [1, 2]) {
        await cluster.update(url, ({ spec }) => {
          spec.replicas = replicas;
        });
        await awaitPictures(cluster, replicas);
      }
    },
  },
];

/** Waits until so many Pods run, and each tells what it shows. */
async function awaitPictures(cluster: ConformanceClient, count: number): Promise<void> {
  const list = async (): Promise<Pod[]> =>
    (await cluster.get(`${cluster.url('pods')}?labelSelector=name%3Dupdate-demo`)).items;
  const areReady = async () => {
    const pods = await list();
    return pods.length === count && pods.every(isReady);
  };
  await cluster.eventually(areReady, true);
  for (const { metadata } of await list()) {
    const url = `${cluster.url('pods', metadata!.name!)}/proxy/data.json`;
    // A container runs before its server listens.
    await cluster.eventually(
      async () => (await cluster.send('GET', url)).body.image,
      'nautilus.jpg',
    );
  }
}
