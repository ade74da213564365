import type { ConfigMap } from 'course/kit';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import { type List, nameOf } from '../objects.ts';

const url = '/api/v1/namespaces/default/configmaps';
const labeledUrl = `${url}?labelSelector=${encodeURIComponent('tour')}`;

/**
 * Checks how the apiserver stores, lists, watches and deletes objects. The checks run in order on
 * one simulated cluster, and their ConfigMaps have the label `tour` to set them apart from others.
 * `suspect` is the exercise most likely at fault if a check fails.
 */
export const objectChecks: readonly DiagnosisCheck[] = [
  {
    name: "The apiserver rejects a write if the client hasn't seen the latest version.",
    suspect: 'apiserver/registry',
    async run(cluster) {
      const first = await create(cluster, 'one', { tour: '1', color: 'red' });
      const duplicate = await cluster.send('POST', url, { body: { metadata: { name: 'one' } } });
      cluster.expect(duplicate.status, 409);
      const same = await cluster.request<ConfigMap>('PUT', `${url}/one`, first);
      cluster.expect(
        versionOf(same) === versionOf(first) ? 'no new version' : 'a new version',
        'no new version',
      );
      await cluster.request('PUT', `${url}/one`, { ...first, data: { x: '1' } });
      const stale = await cluster.send('PUT', `${url}/one`, {
        body: { ...first, data: { x: '2' } },
      });
      cluster.expect(stale.status, 409);
      cluster.expect((await cluster.get<ConfigMap>(`${url}/one`)).data, { x: '1' });
    },
  },
  {
    name: 'The apiserver lists objects page by page, then streams every change.',
    suspect: 'apiserver/registry',
    async run(cluster) {
      await create(cluster, 'two', { tour: '22', color: 'blue' });
      await create(cluster, 'three', { tour: '3' });
      const first = await cluster.get<List<ConfigMap>>(`${labeledUrl}&limit=2`);
      cluster.expect(first.items.map(nameOf), ['one', 'three']);
      const { continue: token = '', resourceVersion } = first.metadata;
      const rest = await cluster.get<List<ConfigMap>>(
        `${labeledUrl}&limit=2&continue=${encodeURIComponent(token)}`,
      );
      cluster.expect(rest.items.map(nameOf), ['two']);
      const drainEvents = await cluster.watch(
        `${labeledUrl}&watch=true&resourceVersion=${resourceVersion}`,
      );
      const created = await create(cluster, 'four', { tour: '4' });
      await cluster.request('PUT', `${url}/four`, { ...created, data: { x: '1' } });
      await cluster.request('DELETE', `${url}/four`);
      await cluster.advanceSeconds(1);
      const events = drainEvents() as { type: string; object: List<ConfigMap>['items'][number] }[];
      cluster.expect(
        events.map(({ type, object }) => `${type} ${nameOf(object)}`),
        ['ADDED four', 'MODIFIED four', 'DELETED four'],
      );
    },
  },
  {
    name: 'An object with a finalizer remains until the finalizer is removed.',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const metadata = { name: 'held', finalizers: ['tour/hold'] };
      await cluster.request('POST', url, { metadata });
      await cluster.request('DELETE', `${url}/held`);
      const held = await cluster.get<ConfigMap>(`${url}/held`);
      cluster.expect(
        held.metadata?.deletionTimestamp ? 'being deleted' : 'unchanged',
        'being deleted',
      );
      await cluster.request('PUT', `${url}/held`, {
        ...held,
        metadata: { ...held.metadata, finalizers: [] },
      });
      cluster.expect((await cluster.send('GET', `${url}/held`)).status, 404);
    },
  },
  {
    name: 'A label selector returns the objects that match it.',
    suspect: 'apiserver/label-selectors',
    async run(cluster) {
      await create(cluster, 'blank', { tour: '0', color: '' });
      const expectedBySelector: Record<string, readonly string[]> = {
        'tour,color=red': ['one'],
        'tour,color!=red': ['blank', 'three', 'two'],
        color: ['blank', 'one', 'two'],
        'tour,!color': ['three'],
        'color in (red, blue)': ['one', 'two'],
        'tour,color notin (red)': ['blank', 'three', 'two'],
        'tour>3': ['two'],
      };
      for (const [selector, names] of Object.entries(expectedBySelector)) {
        const query = `labelSelector=${encodeURIComponent(selector)}`;
        const { items } = await cluster.get<List<ConfigMap>>(`${url}?${query}`);
        cluster.expect(items.map(nameOf), names);
      }
    },
  },
];

function create(cluster: DiagnosisCluster, name: string, labels: Record<string, string>) {
  return cluster.request<ConfigMap>('POST', url, { metadata: { name, labels } });
}

function versionOf({ metadata }: ConfigMap): string | undefined {
  return metadata?.resourceVersion;
}
