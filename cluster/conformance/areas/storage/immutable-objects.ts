import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import {
  configMapVolume,
  encode,
  type KeyedVolume,
  keep,
  secretVolume,
} from './volumes/keyed-volumes.ts';

async function freeze(cluster: ConformanceClient, kind: KeyedVolume): Promise<void> {
  const { resource } = kind;
  const url = cluster.url(resource, 'frozen');
  const write = async (change: object) =>
    (await cluster.send('PUT', url, { body: { ...(await cluster.get<object>(url)), ...change } }))
      .status;
  await keep(cluster, kind, 'frozen', { 'data-1': 'value-1' });
  cluster.expect(await write({ data: encode(resource, { 'data-4': 'value-4' }) }), 200);
  cluster.expect(await write({ immutable: true }), 200);
  cluster.expect(await write({ data: encode(resource, { 'data-5': 'value-5' }) }), 422);
  cluster.expect(await write({ immutable: false }), 422);
  await cluster.request('PATCH', url, { metadata: { labels: { label1: 'value1' } } });
  await cluster.request('DELETE', url);
}

/** Upstream: test/e2e/common/storage/configmap_volume.go and secrets_volume.go. */
export const immutableChecks: readonly ConformanceCheck[] = [configMapVolume, secretVolume].map(
  (kind) => ({
    name: `${kind.called} should be immutable if \`immutable\` field is set`,
    run: (cluster) => freeze(cluster, kind),
  }),
);
