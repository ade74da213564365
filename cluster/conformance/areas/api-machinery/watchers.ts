import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient, WatchEvent } from '../../conformance-client.ts';

const suspect = 'apiserver/registry';

/** Upstream: test/e2e/apimachinery/watch.go. */
export const watcherChecks: readonly ConformanceCheck[] = [
  {
    name: 'Watchers should observe add, update, and delete watch notifications on configmaps',
    suspect,
    async run(cluster) {
      const [a, b, both] = await Promise.all(
        ['label=a', 'label=b', 'label in (a,b)'].map((labels) => watchConfigMaps(cluster, labels)),
      );
      const expectedA = ['ADDED a 0', 'MODIFIED a 1', 'MODIFIED a 2', 'DELETED a 2'];
      const expectedB = ['ADDED b 0', 'DELETED b 0'];
      await createConfigMap(cluster, 'a');
      await updateConfigMap(cluster, 'a', 1);
      await updateConfigMap(cluster, 'a', 2);
      await cluster.request('DELETE', cluster.url('configmaps', 'a'));
      await createConfigMap(cluster, 'b');
      await cluster.request('DELETE', cluster.url('configmaps', 'b'));
      await cluster.eventually(() => formatEvents(both!), [...expectedA, ...expectedB]);
      await cluster.eventually(() => formatEvents(a!), expectedA);
      await cluster.eventually(() => formatEvents(b!), expectedB);
    },
  },
  {
    name: 'Watchers should be able to start watching from a specific resource version',
    suspect,
    async run(cluster) {
      await createConfigMap(cluster, 'a');
      const version = await updateConfigMap(cluster, 'a', 1);
      await updateConfigMap(cluster, 'a', 2);
      await cluster.request('DELETE', cluster.url('configmaps', 'a'));
      const events = await watchConfigMaps(cluster, 'label=a', version);
      await cluster.eventually(() => formatEvents(events), ['MODIFIED a 2', 'DELETED a 2']);
    },
  },
  {
    name: 'Watchers should be able to restart watching from the last resource version observed by the previous watch',
    suspect,
    async run(cluster) {
      const before = await watchConfigMaps(cluster, 'label=a');
      await createConfigMap(cluster, 'a');
      await updateConfigMap(cluster, 'a', 1);
      await cluster.eventually(() => formatEvents(before), ['ADDED a 0', 'MODIFIED a 1']);
      const version = before[1]!.object.metadata.resourceVersion;
      await updateConfigMap(cluster, 'a', 2);
      await cluster.request('DELETE', cluster.url('configmaps', 'a'));
      const after = await watchConfigMaps(cluster, 'label=a', version);
      await cluster.eventually(() => formatEvents(after), ['MODIFIED a 2', 'DELETED a 2']);
    },
  },
  {
    name: 'Watchers should observe an object deletion if it stops meeting the requirements of the selector',
    suspect: 'apiserver/label-selectors',
    async run(cluster) {
      const events = await watchConfigMaps(cluster, 'label=a');
      await createConfigMap(cluster, 'a');
      await updateConfigMap(cluster, 'a', 1);
      await updateConfigMap(cluster, 'a', 1, 'other');
      await updateConfigMap(cluster, 'a', 2, 'other');
      await updateConfigMap(cluster, 'a', 2, 'a');
      await updateConfigMap(cluster, 'a', 3);
      await cluster.request('DELETE', cluster.url('configmaps', 'a'));
      await cluster.eventually(
        () => formatEvents(events),
        ['ADDED a 0', 'MODIFIED a 1', 'DELETED a 1', 'ADDED a 2', 'MODIFIED a 3', 'DELETED a 3'],
      );
    },
  },
  {
    name: 'Watchers should receive events on concurrent watches in same order',
    suspect,
    async run(cluster) {
      const allEvents = await watchConfigMaps(cluster, 'label');
      for (const name of ['a', 'b', 'c', 'd']) {
        await createConfigMap(cluster, name);
        await updateConfigMap(cluster, name, 1);
        if (name !== 'c') await cluster.request('DELETE', cluster.url('configmaps', name));
      }
      const count = 11;
      await cluster.eventually(() => allEvents.length, count);
      const versions = allEvents.map(({ object }) => object.metadata.resourceVersion);
      const laterWatches = await Promise.all(
        versions.map((each) => watchConfigMaps(cluster, 'label', each)),
      );
      for (const [i, events] of laterWatches.entries())
        await cluster.eventually(() => formatEvents(events), formatEvents(allEvents).slice(i + 1));
    },
  },
];

function watchConfigMaps(
  cluster: ConformanceClient,
  labelSelector: string,
  resourceVersion = '',
): Promise<readonly WatchEvent[]> {
  const query = new URLSearchParams({ labelSelector, resourceVersion });
  return cluster.watch(`${cluster.url('configmaps')}?${query}`);
}

/** Formats each event as its type, the ConfigMap's name and its counter, such as `MODIFIED a 2`. */
function formatEvents(events: readonly WatchEvent[]): string[] {
  return events.map(({ type, object }) => `${type} ${object.metadata.name} ${object.data.count}`);
}

async function createConfigMap(cluster: ConformanceClient, name: string): Promise<void> {
  const metadata = { name, labels: { label: name } };
  await cluster.create('configmaps', { metadata, data: { count: '0' } });
}

/** Sets a ConfigMap's counter and label. Returns the new resourceVersion. */
async function updateConfigMap(
  cluster: ConformanceClient,
  name: string,
  count: number,
  label = name,
): Promise<string> {
  const patch = { metadata: { labels: { label } }, data: { count: `${count}` } };
  const { metadata } = await cluster.request('PATCH', cluster.url('configmaps', name), patch);
  return metadata.resourceVersion;
}
