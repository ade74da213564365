import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import {
  configMapVolume,
  createSourceObject,
  encodeData,
  type KeyedVolume,
  secretVolume,
} from './volumes/keyed-volumes.ts';

async function verifyImmutability(cluster: ConformanceClient, kind: KeyedVolume): Promise<void> {
  const { resource } = kind;
  const url = cluster.url(resource, 'frozen');
  const update = async (change: object) =>
    (await cluster.send('PUT', url, { body: { ...(await cluster.get<object>(url)), ...change } }))
      .status;
  await createSourceObject(cluster, kind, 'frozen', { 'data-1': 'value-1' });
  cluster.expect(await update({ data: encodeData(resource, { 'data-4': 'value-4' }) }), 200);
  cluster.expect(await update({ immutable: true }), 200);
  cluster.expect(await update({ data: encodeData(resource, { 'data-5': 'value-5' }) }), 422);
  cluster.expect(await update({ immutable: false }), 422);
  await cluster.request('PATCH', url, { metadata: { labels: { label1: 'value1' } } });
  await cluster.request('DELETE', url);
}

/** Upstream: test/e2e/common/storage/configmap_volume.go and secrets_volume.go. */
export const immutableChecks: readonly ConformanceCheck[] = [configMapVolume, secretVolume].map(
  (kind) => ({
    name: `${kind.namePrefix} should be immutable if \`immutable\` field is set`,
    run: (cluster) => verifyImmutability(cluster, kind),
  }),
);
