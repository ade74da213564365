import type { ConformanceClient } from '../../conformance-client.ts';

type ResourceList = Readonly<Record<string, string>>;

export async function createQuota(
  cluster: ConformanceClient,
  name: string,
  hard: ResourceList,
  scopes?: readonly string[],
) {
  const spec = { hard, ...(scopes && { scopes }) };
  return cluster.create('resourcequotas', { metadata: { name }, spec });
}

/**
 * Waits until a quota reports this usage. Resources that aren't listed in `amounts` are ignored.
 */
export async function waitForQuotaUsage(
  cluster: ConformanceClient,
  name: string,
  amounts: ResourceList,
): Promise<void> {
  const readUsed = async () => {
    const { used = {} } = (await cluster.get(cluster.url('resourcequotas', name))).status ?? {};
    return Object.fromEntries(Object.keys(amounts).map((resource) => [resource, used[resource]]));
  };
  await cluster.eventually(readUsed, amounts);
}
