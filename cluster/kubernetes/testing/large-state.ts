import type { SavedLines } from '../etcd/saved/saved-state.ts';

/**
 * Builds the saved etcd state of a cluster that contains only `count` small ConfigMaps in the
 * `default` namespace.
 */
export function largeState(count: number): SavedLines {
  const lines = Array.from({ length: count }, (_, i) => {
    const name = `c${String(i).padStart(6, '0')}`;
    const metadata = { name, namespace: 'default', uid: `uid-${i}`, generation: 1 };
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { a: 'x'.repeat(200) } };
    const key = `/registry/configmaps/default/${name}`;
    const revision = i + 2;
    const numbers = { createRevision: revision, modRevision: revision, version: 1, lease: 0 };
    return JSON.stringify({ key, value: JSON.stringify(object), ...numbers });
  });
  const head = { term: 1, index: count, revision: count + 1, leases: 0, kvs: count };
  return { snapshot: [JSON.stringify(head), ...lines], log: [] };
}
