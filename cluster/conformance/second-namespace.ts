import type { CheckedCluster } from './checked-cluster.ts';

/** Does something with one more namespace, which goes afterwards. */
export async function withSecondNamespace(
  cluster: CheckedCluster,
  act: (namespace: string) => Promise<void>,
): Promise<void> {
  const name = `${cluster.namespace}-second`;
  await cluster.do('POST', cluster.url('namespaces'), { metadata: { name } });
  try {
    await act(name);
  } finally {
    await cluster.ask('DELETE', cluster.url('namespaces', name)).catch(() => {});
  }
}
