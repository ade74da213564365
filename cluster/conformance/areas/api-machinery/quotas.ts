import type { ConformanceClient } from '../../conformance-client.ts';

type Amounts = Readonly<Record<string, string>>;

export async function createQuota(
  cluster: ConformanceClient,
  name: string,
  hard: Amounts,
  scopes?: readonly string[],
) {
  const spec = { hard, ...(scopes && { scopes }) };
  return cluster.create('resourcequotas', { metadata: { name }, spec });
}

/** Waits until a quota says that so much of it is used, as far as it is named here. */
export async function awaitUsed(
  cluster: ConformanceClient,
  name: string,
  amounts: Amounts,
): Promise<void> {
  const readUsed = async () => {
    const { used = {} } = (await cluster.get(cluster.url('resourcequotas', name))).status ?? {};
    return Object.fromEntries(Object.keys(amounts).map((each) => [each, used[each]]));
  };
  await cluster.eventually(readUsed, amounts);
}
