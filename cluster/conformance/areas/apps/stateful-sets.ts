import type { Container } from 'course/kit';
import { isReady, nameOf } from '../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { makePod, pause, startPod } from '../../pods.ts';
import {
  httpd,
  listPods,
  makeTemplate,
  makeWorkload,
  verifyListAndDeleteCollection,
  verifyScale,
  verifyStatusUpdates,
  waitForReadyPods,
  withImage,
} from '../../workloads.ts';

const suspect = 'controllers/statefulset';
const prefix = 'StatefulSet Basic StatefulSet functionality [StatefulSetBasic]';
/** A Pod is ready as long as this file exists. */
const probedFile = '/usr/local/apache2/htdocs/index.html';
const probedContainer = {
  image: httpd,
  readinessProbe: { httpGet: { path: '/index.html', port: 80 }, periodSeconds: 1 },
};

async function createStatefulSet(
  cluster: ConformanceClient,
  spec: object,
  container: object = { image: pause },
): Promise<string> {
  // Go clients send 0 for an unset targetPort.
  const ports = [{ port: 80, targetPort: 0 }];
  await cluster.create('services', {
    metadata: { name: 'web' },
    spec: { clusterIP: 'None', selector: { name: 'web' }, ports },
  });
  await cluster.create(
    'statefulsets',
    makeWorkload('web', { serviceName: 'web', ...spec }, container),
  );
  return cluster.url('statefulsets', 'web');
}

/**
 * Removes or restores the probed file in all Pods, then waits until their readiness reflects it.
 */
async function setHealth(cluster: ConformanceClient, isHealthy: boolean): Promise<void> {
  const command = isHealthy ? ['mv', '/tmp/index.html', probedFile] : ['mv', probedFile, '/tmp/'];
  // The exec fails if the Pod is already terminating.
  for (const { metadata } of await listPods(cluster, 'web'))
    await cluster.exec(metadata.name, command).catch(() => {});
  const isReadinessUpdated = async () =>
    (await listPods(cluster, 'web')).every((pod) => isReady(pod) === isHealthy);
  await cluster.eventually(isReadinessUpdated, true);
}

/** Lists the images of the ready Pods in ordinal order. */
async function listImages(cluster: ConformanceClient): Promise<(string | undefined)[]> {
  const pods = (await listPods(cluster, 'web')).filter(isReady);
  return pods
    .sort((a, b) => a.metadata.name.localeCompare(b.metadata.name))
    .map(({ spec }) => spec?.containers[0]?.image);
}

/** Upstream: test/e2e/apps/statefulset.go. */
export const statefulSetChecks: readonly ConformanceCheck[] = [
  {
    name: `${prefix} Scaling should happen in predictable order and halt if any stateful pod is unhealthy`,
    needs: ['isolation'],
    suspect,
    async run(cluster) {
      const events = await cluster.watch(`${cluster.url('pods')}?labelSelector=name%3Dweb`);
      const podNamesFor = (type: string) =>
        events.filter((each) => each.type === type).map(({ object }) => object.metadata.name);
      const url = await createStatefulSet(cluster, { replicas: 1 }, probedContainer);
      await waitForReadyPods(cluster, 'web', 1);
      await setHealth(cluster, false);
      await cluster.request('PATCH', url, { spec: { replicas: 3 } });
      await cluster.eventually(async () => (await cluster.get(url)).status.observedGeneration, 2);
      cluster.expect((await listPods(cluster, 'web')).map(nameOf), ['web-0']);
      await setHealth(cluster, true);
      await waitForReadyPods(cluster, 'web', 3);
      cluster.expect(podNamesFor('ADDED'), ['web-0', 'web-1', 'web-2']);

      await setHealth(cluster, false);
      await cluster.request('PATCH', url, { spec: { replicas: 0 } });
      await cluster.eventually(async () => (await cluster.get(url)).status.observedGeneration, 3);
      cluster.expect((await listPods(cluster, 'web')).length, 3);
      await setHealth(cluster, true);
      await cluster.eventually(() => podNamesFor('DELETED'), ['web-2', 'web-1', 'web-0']);
    },
  },
  {
    name: `${prefix} Burst scaling should run to completion even with unhealthy pods`,
    needs: ['isolation'],
    suspect,
    async run(cluster) {
      const spec = { replicas: 1, podManagementPolicy: 'Parallel' };
      const url = await createStatefulSet(cluster, spec, probedContainer);
      await waitForReadyPods(cluster, 'web', 1);
      await setHealth(cluster, false);
      await cluster.request('PATCH', url, { spec: { replicas: 3 } });
      const getReadiness = async () => (await listPods(cluster, 'web')).map(isReady);
      await cluster.eventually(getReadiness, [false, true, true]);
      await setHealth(cluster, true);
      await waitForReadyPods(cluster, 'web', 3);
      await setHealth(cluster, false);
      await cluster.request('PATCH', url, { spec: { replicas: 0 } });
      await cluster.eventually(async () => (await cluster.get(url)).status.replicas, 0);
    },
  },
  {
    name: `${prefix} should perform rolling updates and roll backs of template modifications`,
    suspect,
    async run(cluster) {
      const url = await createStatefulSet(cluster, { replicas: 3 });
      await waitForReadyPods(cluster, 'web', 3);
      const initialStatus = (await cluster.get(url)).status;
      cluster.expect(initialStatus.currentRevision, initialStatus.updateRevision);
      const events = await cluster.watch(cluster.url('pods'));
      await cluster.request('PATCH', url, withImage(httpd));
      await cluster.eventually(() => listImages(cluster), [httpd, httpd, httpd]);
      const deleted = events.filter(({ type }) => type === 'DELETED');
      cluster.expect(
        deleted.map(({ object }) => object.metadata.name),
        ['web-2', 'web-1', 'web-0'],
      );
      const isDone = async () => {
        const { currentRevision, updateRevision } = (await cluster.get(url)).status;
        return (
          currentRevision === updateRevision && updateRevision !== initialStatus.updateRevision
        );
      };
      await cluster.eventually(isDone, true);
      await cluster.request('PATCH', url, withImage(pause));
      await cluster.eventually(() => listImages(cluster), [pause, pause, pause]);
      const getCurrentRevision = async () => (await cluster.get(url)).status.currentRevision;
      await cluster.eventually(getCurrentRevision, initialStatus.currentRevision);
    },
  },
  {
    name: `${prefix} should perform canary updates and phased rolling updates of template modifications`,
    suspect,
    async run(cluster) {
      const withPartition = (ordinal: number) => ({
        updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: ordinal } },
      });
      const url = await createStatefulSet(cluster, { replicas: 3, ...withPartition(3) });
      await waitForReadyPods(cluster, 'web', 3);
      await cluster.request('PATCH', url, withImage(httpd));
      const hasNewRevision = async () => {
        const { currentRevision, updateRevision } = (await cluster.get(url)).status;
        return currentRevision !== updateRevision;
      };
      await cluster.eventually(hasNewRevision, true);
      cluster.expect(await listImages(cluster), [pause, pause, pause]);
      await cluster.request('PATCH', url, { spec: withPartition(2) });
      await cluster.eventually(() => listImages(cluster), [pause, pause, httpd]);
      // A deleted Pod is recreated with the revision that its ordinal calls for.
      for (const name of ['web-0', 'web-2'])
        await cluster.request('DELETE', cluster.url('pods', name), { gracePeriodSeconds: 0 });
      await cluster.eventually(() => listImages(cluster), [pause, pause, httpd]);
      await cluster.request('PATCH', url, { spec: withPartition(0) });
      await cluster.eventually(() => listImages(cluster), [httpd, httpd, httpd]);
    },
  },
  {
    name: `${prefix} Should recreate evicted statefulset`,
    suspect,
    async run(cluster) {
      const nodeName = (await cluster.list('nodes'))[0]!.metadata.name;
      const container = { image: pause, ports: [{ containerPort: 21017, hostPort: 21017 }] };
      await startPod(cluster, makePod('neighbour', container, { nodeName }));
      const events = await cluster.watch(`${cluster.url('pods')}?labelSelector=name%3Dweb`);
      await createStatefulSet(cluster, {
        replicas: 1,
        template: makeTemplate('web', container, { nodeName }),
      });
      const hasFailedAndBeenDeleted = () =>
        events.some(({ object }) => object.status?.phase === 'Failed') &&
        events.some(({ type }) => type === 'DELETED');
      await cluster.eventually(hasFailedAndBeenDeleted, true);
      await cluster.request('DELETE', cluster.url('pods', 'neighbour'), { gracePeriodSeconds: 0 });
      await waitForReadyPods(cluster, 'web', 1);
    },
  },
  {
    name: `${prefix} should have a working scale subresource`,
    suspect: 'apiserver/registry',
    async run(cluster) {
      const url = await createStatefulSet(cluster, { replicas: 1 });
      await waitForReadyPods(cluster, 'web', 1);
      await verifyScale(cluster, url);
      await waitForReadyPods(cluster, 'web', 3);
    },
  },
  {
    name: `${prefix} should list, patch and delete a collection of StatefulSets`,
    suspect: 'apiserver/registry',
    async run(cluster) {
      const url = await createStatefulSet(cluster, { replicas: 1 });
      await waitForReadyPods(cluster, 'web', 1);
      const metadata = { labels: { patched: 'true' } };
      const containers = [{ name: 'more', image: httpd }];
      const template = { spec: { terminationGracePeriodSeconds: 0, containers } };
      const patch = { metadata, spec: { replicas: 2, template } };
      const patched = await cluster.strategicPatch(url, patch);
      cluster.expect(patched.metadata.labels.patched, 'true');
      const images = patched.spec.template.spec.containers.map((each: Container) => each.image);
      cluster.expect(images, [httpd, pause]);
      await waitForReadyPods(cluster, 'web', 2);
      const many = makeWorkload('many', { serviceName: 'web', replicas: 1 });
      await verifyListAndDeleteCollection(cluster, 'statefulsets', [many]);
    },
  },
  {
    name: `${prefix} should validate Statefulset Status endpoints`,
    suspect: 'apiserver/registry',
    async run(cluster) {
      const url = await createStatefulSet(cluster, { replicas: 1 });
      await waitForReadyPods(cluster, 'web', 1);
      await verifyStatusUpdates(cluster, url);
    },
  },
];
