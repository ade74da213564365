import type { ConformanceCheck } from '../../conformance-check.ts';
import {
  httpd,
  listPods,
  makeWorkload,
  verifyListAndDeleteCollection,
  verifyScale,
  verifyStatusUpdates,
  waitForReadyPods,
} from '../../workloads.ts';
import { verifyAdoption, verifyRelease, verifyServing } from './replicas.ts';

const suspect = 'controllers/replicaset';

/** Upstream: test/e2e/apps/replica_set.go. */
export const replicaSetChecks: readonly ConformanceCheck[] = [
  {
    name: 'ReplicaSet should serve a basic image on each replica with a public image',
    suspect,
    run: (cluster) => verifyServing(cluster, 'replicasets'),
  },
  {
    name: 'ReplicaSet should adopt matching pods on creation and release no longer matching pods',
    suspect,
    async run(cluster) {
      await verifyAdoption(cluster, 'replicasets');
      await verifyRelease(cluster);
    },
  },
  {
    name: 'ReplicaSet Replicaset should have a working scale subresource',
    suspect: 'apiserver/registry',
    async run(cluster) {
      await cluster.create('replicasets', makeWorkload('web', { replicas: 1 }));
      await waitForReadyPods(cluster, 'web', 1);
      await verifyScale(cluster, cluster.url('replicasets', 'web'));
      await waitForReadyPods(cluster, 'web', 3);
    },
  },
  {
    name: 'ReplicaSet Replace and Patch tests',
    suspect,
    async run(cluster) {
      const url = cluster.url('replicasets', 'web');
      await cluster.create('replicasets', makeWorkload('web', { replicas: 1 }));
      await waitForReadyPods(cluster, 'web', 1);
      await cluster.update(url, ({ spec }) => {
        spec.replicas = 2;
      });
      await waitForReadyPods(cluster, 'web', 2);
      const spec = {
        terminationGracePeriodSeconds: 0,
        containers: [{ name: 'main', image: httpd }],
      };
      const metadata = { labels: { 'test-rs': 'patched' } };
      const patch = { metadata, spec: { replicas: 3, template: { spec } } };
      const patched = await cluster.strategicPatch(url, patch);
      cluster.expect(patched.metadata.labels['test-rs'], 'patched');
      cluster.expect(patched.spec.template.spec.terminationGracePeriodSeconds, 0);
      const getReadyReplicas = async () => (await cluster.get(url)).status.readyReplicas;
      await cluster.eventually(getReadyReplicas, 3);
      const images = (await listPods(cluster, 'web')).map((pod) => pod.spec!.containers[0]!.image);
      cluster.expect(images.filter((image) => image === httpd).length, 1);
    },
  },
  {
    name: 'ReplicaSet should list and delete a collection of ReplicaSets',
    suspect: 'apiserver/registry',
    async run(cluster) {
      await verifyListAndDeleteCollection(cluster, 'replicasets', [
        makeWorkload('web', { replicas: 3 }),
      ]);
      await cluster.eventually(async () => (await listPods(cluster, 'web')).length, 0);
    },
  },
  {
    name: 'ReplicaSet should validate Replicaset Status endpoints',
    suspect: 'apiserver/registry',
    async run(cluster) {
      await cluster.create('replicasets', makeWorkload('web', { replicas: 1 }));
      await waitForReadyPods(cluster, 'web', 1);
      await verifyStatusUpdates(cluster, cluster.url('replicasets', 'web'));
    },
  },
];
