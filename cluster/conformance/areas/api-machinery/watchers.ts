import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient, WatchEvent } from '../../conformance-client.ts';

const suspect = 'apiserver/registry';

/** Upstream: test/e2e/apimachinery/watch.go. */
export const watcherChecks: readonly ConformanceCheck[] = [
  {
    name: 'Watchers should observe add, update, and delete watch notifications on configmaps',
    suspect,
    async look(cluster) {
      const [a, b, both] = await Promise.all(
        ['label=a', 'label=b', 'label in (a,b)'].map((labels) => watch(cluster, labels)),
      );
      const ofA = ['ADDED a 0', 'MODIFIED a 1', 'MODIFIED a 2', 'DELETED a 2'];
      const ofB = ['ADDED b 0', 'DELETED b 0'];
      await create(cluster, 'a');
      await write(cluster, 'a', 1);
      await write(cluster, 'a', 2);
      await cluster.request('DELETE', cluster.url('configmaps', 'a'));
      await create(cluster, 'b');
      await cluster.request('DELETE', cluster.url('configmaps', 'b'));
      await cluster.eventually(() => tell(both!), [...ofA, ...ofB]);
      await cluster.eventually(() => tell(a!), ofA);
      await cluster.eventually(() => tell(b!), ofB);
    },
  },
  {
    name: 'Watchers should be able to start watching from a specific resource version',
    suspect,
    async look(cluster) {
      await create(cluster, 'a');
      const version = await write(cluster, 'a', 1);
      await write(cluster, 'a', 2);
      await cluster.request('DELETE', cluster.url('configmaps', 'a'));
      const changes = await watch(cluster, 'label=a', version);
      await cluster.eventually(() => tell(changes), ['MODIFIED a 2', 'DELETED a 2']);
    },
  },
  {
    name: 'Watchers should be able to restart watching from the last resource version observed by the previous watch',
    suspect,
    async look(cluster) {
      const before = await watch(cluster, 'label=a');
      await create(cluster, 'a');
      await write(cluster, 'a', 1);
      await cluster.eventually(() => tell(before), ['ADDED a 0', 'MODIFIED a 1']);
      const version = before[1]!.object.metadata.resourceVersion;
      await write(cluster, 'a', 2);
      await cluster.request('DELETE', cluster.url('configmaps', 'a'));
      const after = await watch(cluster, 'label=a', version);
      await cluster.eventually(() => tell(after), ['MODIFIED a 2', 'DELETED a 2']);
    },
  },
  {
    name: 'Watchers should observe an object deletion if it stops meeting the requirements of the selector',
    suspect: 'apiserver/label-selectors',
    async look(cluster) {
      const changes = await watch(cluster, 'label=a');
      await create(cluster, 'a');
      await write(cluster, 'a', 1);
      await write(cluster, 'a', 1, 'other');
      await write(cluster, 'a', 2, 'other');
      await write(cluster, 'a', 2, 'a');
      await write(cluster, 'a', 3);
      await cluster.request('DELETE', cluster.url('configmaps', 'a'));
      await cluster.eventually(
        () => tell(changes),
        ['ADDED a 0', 'MODIFIED a 1', 'DELETED a 1', 'ADDED a 2', 'MODIFIED a 3', 'DELETED a 3'],
      );
    },
  },
  {
    name: 'Watchers should receive events on concurrent watches in same order',
    suspect,
    async look(cluster) {
      const all = await watch(cluster, 'label');
      for (const name of ['a', 'b', 'c', 'd']) {
        await create(cluster, name);
        await write(cluster, name, 1);
        if (name !== 'c') await cluster.request('DELETE', cluster.url('configmaps', name));
      }
      const count = 11;
      await cluster.eventually(() => all.length, count);
      const versions = all.map(({ object }) => object.metadata.resourceVersion);
      const later = await Promise.all(versions.map((each) => watch(cluster, 'label', each)));
      for (const [i, changes] of later.entries())
        await cluster.eventually(() => tell(changes), tell(all).slice(i + 1));
    },
  },
];

function watch(
  cluster: ConformanceClient,
  labelSelector: string,
  resourceVersion = '',
): Promise<readonly WatchEvent[]> {
  const query = new URLSearchParams({ labelSelector, resourceVersion });
  return cluster.watch(`${cluster.url('configmaps')}?${query}`);
}

/** `MODIFIED a 2`: what has happened, to whom, and what was written there. */
function tell(changes: readonly WatchEvent[]): string[] {
  return changes.map(({ type, object }) => `${type} ${object.metadata.name} ${object.data.count}`);
}

async function create(cluster: ConformanceClient, name: string): Promise<void> {
  const metadata = { name, labels: { label: name } };
  await cluster.create('configmaps', { metadata, data: { count: '0' } });
}

/** Gives the version that has come of it. */
async function write(
  cluster: ConformanceClient,
  name: string,
  count: number,
  label = name,
): Promise<string> {
  const patch = { metadata: { labels: { label } }, data: { count: `${count}` } };
  const { metadata } = await cluster.request('PATCH', cluster.url('configmaps', name), patch);
  return metadata.resourceVersion;
}
