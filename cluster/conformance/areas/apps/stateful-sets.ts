import type { Container, Pod, Stored } from 'course/kit';
import { isReady } from '../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { makePod, pause, startPod } from '../../pods.ts';
import {
  awaitPods,
  httpd,
  listPods,
  makeTemplate,
  makeWorkload,
  tryCollection,
  tryConditions,
  tryScale,
  withImage,
} from './workloads.ts';

const suspect = 'controllers/statefulset';
const basic = 'StatefulSet Basic StatefulSet functionality [StatefulSetBasic]';
/** Pods are ready as long as they have this page. */
const page = '/usr/local/apache2/htdocs/index.html';
const server = {
  image: httpd,
  readinessProbe: { httpGet: { path: '/index.html', port: 80 }, periodSeconds: 1 },
};

async function createSet(
  cluster: ConformanceClient,
  spec: object,
  container: object = { image: pause },
): Promise<string> {
  // A client in Go sends a port of 0 if its author named none.
  const ports = [{ port: 80, targetPort: 0 }];
  await cluster.create('services', {
    metadata: { name: 'web' },
    spec: { clusterIP: 'None', selector: { name: 'web' }, ports },
  });
  const { metadata, spec: usual } = makeWorkload('web', { serviceName: 'web', ...spec }, container);
  await cluster.create('statefulsets', { metadata, spec: usual });
  return cluster.url('statefulsets', 'web');
}

/** Takes the page away from all Pods, or gives it back, and waits until they are known to be ill or well. */
async function setHealth(cluster: ConformanceClient, isWell: boolean): Promise<void> {
  const command = isWell ? ['mv', '/tmp/index.html', page] : ['mv', page, '/tmp/'];
  // One that is leaving already cannot be asked.
  for (const { metadata } of await listPods(cluster, 'web'))
    await cluster.exec(metadata.name, command).catch(() => {});
  const isSeen = async () =>
    (await listPods(cluster, 'web')).every((pod) => isReady(pod) === isWell);
  await cluster.eventually(isSeen, true);
}

/** The images of all Pods in the order of their numbers, if all are ready. */
async function listImages(cluster: ConformanceClient): Promise<(string | undefined)[]> {
  const pods = (await listPods(cluster, 'web')).filter(isReady);
  return pods
    .sort((a, b) => a.metadata.name.localeCompare(b.metadata.name))
    .map(({ spec }) => spec?.containers[0]?.image);
}

const names = (pods: readonly Stored<Pod>[]) => pods.map(({ metadata }) => metadata.name).sort();

/** Upstream: test/e2e/apps/statefulset.go. */
export const statefulSetChecks: readonly ConformanceCheck[] = [
  {
    name: `${basic} Scaling should happen in predictable order and halt if any stateful pod is unhealthy`,
    needs: ['walls'],
    suspect,
    async run(cluster) {
      const changes = await cluster.watch(`${cluster.url('pods')}?labelSelector=name%3Dweb`);
      const seen = (type: string) =>
        changes.filter((each) => each.type === type).map(({ object }) => object.metadata.name);
      const url = await createSet(cluster, { replicas: 1 }, server);
      await awaitPods(cluster, 'web', 1);
      await setHealth(cluster, false);
      await cluster.request('PATCH', url, { spec: { replicas: 3 } });
      await cluster.eventually(async () => (await cluster.get(url)).status.observedGeneration, 2);
      cluster.expect(names(await listPods(cluster, 'web')), ['web-0']);
      await setHealth(cluster, true);
      await awaitPods(cluster, 'web', 3);
      cluster.expect(seen('ADDED'), ['web-0', 'web-1', 'web-2']);

      await setHealth(cluster, false);
      await cluster.request('PATCH', url, { spec: { replicas: 0 } });
      await cluster.eventually(async () => (await cluster.get(url)).status.observedGeneration, 3);
      cluster.expect((await listPods(cluster, 'web')).length, 3);
      await setHealth(cluster, true);
      await cluster.eventually(() => seen('DELETED'), ['web-2', 'web-1', 'web-0']);
    },
  },
  {
    name: `${basic} Burst scaling should run to completion even with unhealthy pods`,
    needs: ['walls'],
    suspect,
    async run(cluster) {
      const spec = { replicas: 1, podManagementPolicy: 'Parallel' };
      const url = await createSet(cluster, spec, server);
      await awaitPods(cluster, 'web', 1);
      await setHealth(cluster, false);
      await cluster.request('PATCH', url, { spec: { replicas: 3 } });
      const ready = async () => (await listPods(cluster, 'web')).map(isReady);
      await cluster.eventually(ready, [false, true, true]);
      await setHealth(cluster, true);
      await awaitPods(cluster, 'web', 3);
      await setHealth(cluster, false);
      await cluster.request('PATCH', url, { spec: { replicas: 0 } });
      await cluster.eventually(async () => (await cluster.get(url)).status.replicas, 0);
    },
  },
  {
    name: `${basic} should perform rolling updates and roll backs of template modifications`,
    suspect,
    async run(cluster) {
      const url = await createSet(cluster, { replicas: 3 });
      await awaitPods(cluster, 'web', 3);
      const first = (await cluster.get(url)).status;
      cluster.expect(first.currentRevision, first.updateRevision);
      const changes = await cluster.watch(cluster.url('pods'));
      await cluster.request('PATCH', url, withImage(httpd));
      await cluster.eventually(() => listImages(cluster), [httpd, httpd, httpd]);
      const deleted = changes.filter(({ type }) => type === 'DELETED');
      cluster.expect(
        deleted.map(({ object }) => object.metadata.name),
        ['web-2', 'web-1', 'web-0'],
      );
      const isDone = async () => {
        const { currentRevision, updateRevision } = (await cluster.get(url)).status;
        return currentRevision === updateRevision && updateRevision !== first.updateRevision;
      };
      await cluster.eventually(isDone, true);
      await cluster.request('PATCH', url, withImage(pause));
      await cluster.eventually(() => listImages(cluster), [pause, pause, pause]);
      const revision = async () => (await cluster.get(url)).status.currentRevision;
      await cluster.eventually(revision, first.currentRevision);
    },
  },
  {
    name: `${basic} should perform canary updates and phased rolling updates of template modifications`,
    suspect,
    async run(cluster) {
      const partition = (from: number) => ({
        updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: from } },
      });
      const url = await createSet(cluster, { replicas: 3, ...partition(3) });
      await awaitPods(cluster, 'web', 3);
      await cluster.request('PATCH', url, withImage(httpd));
      const isKnown = async () => {
        const { currentRevision, updateRevision } = (await cluster.get(url)).status;
        return currentRevision !== updateRevision;
      };
      await cluster.eventually(isKnown, true);
      cluster.expect(await listImages(cluster), [pause, pause, pause]);
      await cluster.request('PATCH', url, { spec: partition(2) });
      await cluster.eventually(() => listImages(cluster), [pause, pause, httpd]);
      // A Pod that is deleted comes back as its number says.
      for (const name of ['web-0', 'web-2'])
        await cluster.request('DELETE', cluster.url('pods', name), { gracePeriodSeconds: 0 });
      await cluster.eventually(() => listImages(cluster), [pause, pause, httpd]);
      await cluster.request('PATCH', url, { spec: partition(0) });
      await cluster.eventually(() => listImages(cluster), [httpd, httpd, httpd]);
    },
  },
  {
    name: `${basic} Should recreate evicted statefulset`,
    suspect,
    async run(cluster) {
      const { items } = await cluster.get(cluster.url('nodes'));
      const nodeName = items[0].metadata.name;
      const container = { image: pause, ports: [{ containerPort: 21017, hostPort: 21017 }] };
      await startPod(cluster, makePod('neighbour', container, { nodeName }));
      const changes = await cluster.watch(`${cluster.url('pods')}?labelSelector=name%3Dweb`);
      await createSet(cluster, {
        replicas: 1,
        template: makeTemplate('web', container, { nodeName }),
      });
      const failed = () =>
        changes.some(({ object }) => object.status?.phase === 'Failed') &&
        changes.some(({ type }) => type === 'DELETED');
      await cluster.eventually(failed, true);
      await cluster.request('DELETE', cluster.url('pods', 'neighbour'), { gracePeriodSeconds: 0 });
      await awaitPods(cluster, 'web', 1);
    },
  },
  {
    name: `${basic} should have a working scale subresource`,
    suspect: 'apiserver/registry',
    async run(cluster) {
      const url = await createSet(cluster, { replicas: 1 });
      await awaitPods(cluster, 'web', 1);
      await tryScale(cluster, url);
      await awaitPods(cluster, 'web', 3);
    },
  },
  {
    name: `${basic} should list, patch and delete a collection of StatefulSets`,
    suspect: 'apiserver/registry',
    async run(cluster) {
      const url = await createSet(cluster, { replicas: 1 });
      await awaitPods(cluster, 'web', 1);
      const metadata = { labels: { patched: 'true' } };
      const containers = [{ name: 'more', image: httpd }];
      const template = { spec: { terminationGracePeriodSeconds: 0, containers } };
      const patch = { metadata, spec: { replicas: 2, template } };
      const contentType = 'application/strategic-merge-patch+json';
      const patched = await cluster.request('PATCH', url, patch, { contentType });
      cluster.expect(patched.metadata.labels.patched, 'true');
      const images = patched.spec.template.spec.containers.map((each: Container) => each.image);
      cluster.expect(images, [httpd, pause]);
      await awaitPods(cluster, 'web', 2);
      const many = makeWorkload('many', { serviceName: 'web', replicas: 1 });
      await tryCollection(cluster, 'statefulsets', [many]);
    },
  },
  {
    name: `${basic} should validate Statefulset Status endpoints`,
    suspect: 'apiserver/registry',
    async run(cluster) {
      const url = await createSet(cluster, { replicas: 1 });
      await awaitPods(cluster, 'web', 1);
      await tryConditions(cluster, url);
    },
  },
];
