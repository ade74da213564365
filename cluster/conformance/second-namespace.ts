import type { ConformanceClient } from './conformance-client.ts';

/** Runs `action` with an additional namespace, which is deleted afterward. */
export async function withSecondNamespace(
  cluster: ConformanceClient,
  action: (namespace: string) => Promise<void>,
): Promise<void> {
  const name = `${cluster.namespace}-second`;
  await cluster.request('POST', cluster.url('namespaces'), { metadata: { name } });
  try {
    await action(name);
  } finally {
    await cluster.send('DELETE', cluster.url('namespaces', name)).catch(() => {});
  }
}
