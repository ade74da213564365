import type { ControllerRevision, Pod, Stored } from 'course/kit';
import { restoringPatch } from '#small-cluster';
import { isReady } from '../../../diagnosis/objects.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { pause } from '../../pods.ts';
import {
  change,
  httpd,
  listPods,
  makeTemplate,
  makeWorkload,
  tryCollection,
  tryConditions,
  withImage,
} from './workloads.ts';

const suspect = 'controllers/daemonset';

async function listNodes(cluster: ConformanceClient): Promise<string[]> {
  const { items } = await cluster.get(cluster.url('nodes'));
  return items.map(({ metadata }: { metadata: { name: string } }) => metadata.name).sort();
}

/** Waits until each of these nodes has one Pod that is ready. Gives the Pods. */
async function awaitDaemons(
  cluster: ConformanceClient,
  nodes: readonly string[],
): Promise<Stored<Pod>[]> {
  const places = async () =>
    (await listPods(cluster, 'daemon'))
      .filter(isReady)
      .map(({ spec }) => spec?.nodeName)
      .sort();
  await cluster.eventually(places, [...nodes]);
  return listPods(cluster, 'daemon');
}

/** Starts one Pod on each node. Gives the URL of its DaemonSet and the nodes. */
async function startDaemons(cluster: ConformanceClient) {
  await cluster.create('daemonsets', makeWorkload('daemon'));
  const nodes = await listNodes(cluster);
  return {
    url: cluster.url('daemonsets', 'daemon'),
    nodes,
    pods: await awaitDaemons(cluster, nodes),
  };
}

/** The present template is remembered as this revision, letter by letter, and all Pods are of it. */
async function expectRevision(cluster: ConformanceClient, url: string, revision: number) {
  const { template } = (await cluster.get(url)).spec;
  const { items } = await cluster.get(cluster.url('controllerrevisions'));
  const present = JSON.stringify(restoringPatch(template));
  const found = items.filter(({ data }: ControllerRevision) => JSON.stringify(data) === present);
  cluster.expect(
    found.map((each: ControllerRevision) => each.revision),
    [revision],
  );
  const hash = 'controller-revision-hash';
  for (const { metadata } of await listPods(cluster, 'daemon'))
    cluster.expect(metadata.labels?.[hash], found[0].metadata.labels[hash]);
}

/** Upstream: test/e2e/apps/daemon_set.go. */
export const daemonSetChecks: readonly ConformanceCheck[] = [
  {
    name: 'Daemon set should run and stop simple daemon',
    suspect,
    async run(cluster) {
      const { nodes, pods } = await startDaemons(cluster);
      const { name } = pods[0]!.metadata;
      await cluster.request('DELETE', cluster.url('pods', name), { gracePeriodSeconds: 0 });
      const revived = await awaitDaemons(cluster, nodes);
      cluster.expect(
        revived.some(({ metadata }) => metadata.name === name),
        false,
      );
    },
  },
  {
    name: 'Daemon set should run and stop complex daemon',
    suspect,
    async run(cluster) {
      const colour = `colour-${cluster.namespace}`;
      const [node] = (await listNodes(cluster)) as [string];
      const paint = (value: string | null) =>
        cluster.request('PATCH', cluster.url('nodes', node), {
          metadata: { labels: { [colour]: value } },
        });
      const template = makeTemplate('daemon', undefined, { nodeSelector: { [colour]: 'blue' } });
      await cluster.create('daemonsets', makeWorkload('daemon', { template }));
      const url = cluster.url('daemonsets', 'daemon');
      await cluster.eventually(async () => (await cluster.get(url)).status?.observedGeneration, 1);
      cluster.expect(await listPods(cluster, 'daemon'), []);
      await paint('blue');
      await awaitDaemons(cluster, [node]);
      await paint('green');
      await awaitDaemons(cluster, []);
      await cluster.request('PATCH', url, {
        spec: {
          updateStrategy: { type: 'RollingUpdate' },
          template: { spec: { nodeSelector: { [colour]: 'green' } } },
        },
      });
      await awaitDaemons(cluster, [node]);
      await paint(null);
    },
  },
  {
    name: 'Daemon set should retry creating failed daemon pods',
    suspect,
    async run(cluster) {
      const { nodes, pods } = await startDaemons(cluster);
      const url = cluster.url('pods', pods[0]!.metadata.name);
      await change(cluster, `${url}/status`, ({ status }) => {
        status.phase = 'Failed';
      });
      await cluster.eventually(async () => (await cluster.send('GET', url)).status, 404);
      await awaitDaemons(cluster, nodes);
    },
  },
  {
    name: 'Daemon set should update pod when spec was updated and update strategy is RollingUpdate',
    suspect,
    async run(cluster) {
      const { url, nodes } = await startDaemons(cluster);
      await expectRevision(cluster, url, 1);
      await cluster.request('PATCH', url, withImage(httpd));
      const images = async () => {
        const pods = (await listPods(cluster, 'daemon')).filter(isReady);
        return pods.map(({ spec }) => spec?.containers[0]?.image);
      };
      await cluster.eventually(
        images,
        nodes.map(() => httpd),
      );
      await expectRevision(cluster, url, 2);
    },
  },
  {
    name: 'Daemon set should rollback without unnecessary restarts',
    suspect,
    async run(cluster) {
      const { url, nodes, pods } = await startDaemons(cluster);
      await cluster.request('PATCH', url, withImage('foo:non-existent'));
      const isStuck = ({ spec }: Pod) => spec?.containers[0]?.image === 'foo:non-existent';
      await cluster.eventually(async () => (await listPods(cluster, 'daemon')).some(isStuck), true);
      const names = (all: readonly Stored<Pod>[]) => all.map(({ metadata }) => metadata.name);
      const kept = names((await listPods(cluster, 'daemon')).filter((pod) => !isStuck(pod)));
      cluster.expect(kept.length, pods.length - 1);
      await cluster.request('PATCH', url, withImage(pause));
      const after = names(await awaitDaemons(cluster, nodes));
      cluster.expect(
        kept.filter((name) => !after.includes(name)),
        [],
      );
    },
  },
  {
    name: 'Daemon set should list and delete a collection of DaemonSets',
    suspect: 'apiserver/registry',
    run: (cluster) => tryCollection(cluster, 'daemonsets', [makeWorkload('daemon')]),
  },
  {
    name: 'Daemon set should verify changes to a daemon set status',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const { url } = await startDaemons(cluster);
      await tryConditions(cluster, url);
    },
  },
];
