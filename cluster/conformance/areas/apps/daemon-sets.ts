import type { Pod, Stored } from 'course/kit';
import { restoringPatch } from '#kubernetes-logic';
import { isReady, nameOf } from '../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { pause } from '../../pods.ts';
import {
  httpd,
  listPods,
  makeTemplate,
  makeWorkload,
  verifyListAndDeleteCollection,
  verifyStatusUpdates,
  withImage,
} from '../../workloads.ts';

const suspect = 'controllers/daemonset';

async function listNodeNames(cluster: ConformanceClient): Promise<string[]> {
  return (await cluster.list('nodes')).map(nameOf).sort();
}

/** Waits until each of these nodes has one ready Pod, and returns the Pods. */
async function waitForDaemonPods(
  cluster: ConformanceClient,
  nodes: readonly string[],
): Promise<Stored<Pod>[]> {
  const getReadyNodes = async () =>
    (await listPods(cluster, 'daemon'))
      .filter(isReady)
      .map(({ spec }) => spec?.nodeName)
      .sort();
  await cluster.eventually(getReadyNodes, [...nodes]);
  return listPods(cluster, 'daemon');
}

/**
 * Creates a DaemonSet and waits until it has a Pod on every node. Returns its URL, the nodes and
 * the Pods.
 */
async function startDaemonSet(cluster: ConformanceClient) {
  await cluster.create('daemonsets', makeWorkload('daemon'));
  const nodes = await listNodeNames(cluster);
  return {
    url: cluster.url('daemonsets', 'daemon'),
    nodes,
    pods: await waitForDaemonPods(cluster, nodes),
  };
}

/**
 * Verifies that the current template is stored byte for byte as this revision, and that all Pods
 * belong to it.
 */
async function expectRevision(cluster: ConformanceClient, url: string, revision: number) {
  const { template } = (await cluster.get(url)).spec;
  const revisions = await cluster.list('controllerrevisions');
  const currentData = JSON.stringify(restoringPatch(template));
  const matching = revisions.filter(({ data }) => JSON.stringify(data) === currentData);
  cluster.expect(
    matching.map((each) => each.revision),
    [revision],
  );
  const hashLabel = 'controller-revision-hash';
  for (const { metadata } of await listPods(cluster, 'daemon'))
    cluster.expect(metadata.labels?.[hashLabel], matching[0]!.metadata.labels![hashLabel]);
}

/** Upstream: test/e2e/apps/daemon_set.go. */
export const daemonSetChecks: readonly ConformanceCheck[] = [
  {
    name: 'Daemon set should run and stop simple daemon',
    suspect,
    async run(cluster) {
      const { nodes, pods } = await startDaemonSet(cluster);
      const { name } = pods[0]!.metadata;
      await cluster.request('DELETE', cluster.url('pods', name), { gracePeriodSeconds: 0 });
      const currentPods = await waitForDaemonPods(cluster, nodes);
      cluster.expect(
        currentPods.some(({ metadata }) => metadata.name === name),
        false,
      );
    },
  },
  {
    name: 'Daemon set should run and stop complex daemon',
    suspect,
    async run(cluster) {
      const colorLabel = `colour-${cluster.namespace}`;
      const [node] = (await listNodeNames(cluster)) as [string];
      const setNodeColor = (value: string | null) =>
        cluster.request('PATCH', cluster.url('nodes', node), {
          metadata: { labels: { [colorLabel]: value } },
        });
      const template = makeTemplate('daemon', undefined, {
        nodeSelector: { [colorLabel]: 'blue' },
      });
      await cluster.create('daemonsets', makeWorkload('daemon', { template }));
      const url = cluster.url('daemonsets', 'daemon');
      await cluster.eventually(async () => (await cluster.get(url)).status?.observedGeneration, 1);
      cluster.expect(await listPods(cluster, 'daemon'), []);
      await setNodeColor('blue');
      try {
        await waitForDaemonPods(cluster, [node]);
        await setNodeColor('green');
        await waitForDaemonPods(cluster, []);
        await cluster.request('PATCH', url, {
          spec: {
            updateStrategy: { type: 'RollingUpdate' },
            template: { spec: { nodeSelector: { [colorLabel]: 'green' } } },
          },
        });
        await waitForDaemonPods(cluster, [node]);
      } finally {
        await setNodeColor(null);
      }
    },
  },
  {
    name: 'Daemon set should retry creating failed daemon pods',
    suspect,
    async run(cluster) {
      const { nodes, pods } = await startDaemonSet(cluster);
      const url = cluster.url('pods', pods[0]!.metadata.name);
      await cluster.update(`${url}/status`, ({ status }) => {
        status.phase = 'Failed';
      });
      await cluster.waitForStatusCode(url, 404);
      await waitForDaemonPods(cluster, nodes);
    },
  },
  {
    name: 'Daemon set should update pod when spec was updated and update strategy is RollingUpdate',
    suspect,
    async run(cluster) {
      const { url, nodes } = await startDaemonSet(cluster);
      await expectRevision(cluster, url, 1);
      await cluster.request('PATCH', url, withImage(httpd));
      const getImages = async () => {
        const pods = (await listPods(cluster, 'daemon')).filter(isReady);
        return pods.map(({ spec }) => spec?.containers[0]?.image);
      };
      await cluster.eventually(
        getImages,
        nodes.map(() => httpd),
      );
      await expectRevision(cluster, url, 2);
    },
  },
  {
    name: 'Daemon set should rollback without unnecessary restarts',
    suspect,
    async run(cluster) {
      const { url, nodes, pods } = await startDaemonSet(cluster);
      await cluster.request('PATCH', url, withImage('foo:non-existent'));
      const isStuck = ({ spec }: Pod) => spec?.containers[0]?.image === 'foo:non-existent';
      await cluster.eventually(async () => (await listPods(cluster, 'daemon')).some(isStuck), true);
      const oldPodNames = (await listPods(cluster, 'daemon'))
        .filter((pod) => !isStuck(pod))
        .map(nameOf);
      cluster.expect(oldPodNames.length, pods.length - 1);
      await cluster.request('PATCH', url, withImage(pause));
      const namesAfterRollback = (await waitForDaemonPods(cluster, nodes)).map(nameOf);
      cluster.expect(
        oldPodNames.filter((name) => !namesAfterRollback.includes(name)),
        [],
      );
    },
  },
  {
    name: 'Daemon set should list and delete a collection of DaemonSets',
    suspect: 'apiserver/registry',
    run: (cluster) =>
      verifyListAndDeleteCollection(cluster, 'daemonsets', [makeWorkload('daemon')]),
  },
  {
    name: 'Daemon set should verify changes to a daemon set status',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const { url } = await startDaemonSet(cluster);
      await verifyStatusUpdates(cluster, url);
    },
  },
];
