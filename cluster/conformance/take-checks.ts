import { Surprise } from '../diagnosis/surprise.ts';
import { CheckedCluster, type ClusterAddress } from './checked-cluster.ts';
import type { ConformanceCheck } from './conformance-check.ts';

/** What came of a check; `seen` is there if the cluster does not do it. */
export interface Checked {
  readonly check: ConformanceCheck;
  readonly seen?: Surprise['seen'];
}

/** So many checks run at once. Most of them wait for a Pod. */
const lanes = 8;

/** Takes all checks, those that need the cluster for themselves at the end. Tells of each as soon as it is done. */
export async function takeChecks(
  address: ClusterAddress,
  checks: readonly ConformanceCheck[],
  tell: (checked: Checked) => void,
): Promise<void> {
  const run = Date.now().toString(36);
  const entries = checks.map((check, index) => ({ check, namespace: `check-${run}-${index}` }));
  const together = entries.filter(({ check }) => !check.alone);
  const takeNext = async () => {
    for (let next = together.shift(); next; next = together.shift())
      tell(await takeCheck(address, next));
  };
  await Promise.all(Array.from({ length: lanes }, takeNext));
  for (const entry of entries) if (entry.check.alone) tell(await takeCheck(address, entry));
}

async function takeCheck(
  address: ClusterAddress,
  { check, namespace }: { readonly check: ConformanceCheck; readonly namespace: string },
): Promise<Checked> {
  const cluster = new CheckedCluster(address, namespace);
  try {
    await cluster.do('POST', cluster.url('namespaces'), { metadata: { name: namespace } });
    // Pods need the account that each new namespace gets.
    const account = cluster.url('serviceaccounts', 'default');
    await cluster.await(async () => (await cluster.ask('GET', account)).status, 200);
    await check.look(cluster);
    return { check };
  } catch (error) {
    if (error instanceof Surprise) return { check, seen: error.seen };
    // An answer that nobody can read, such as an object without its status.
    return { check, seen: cluster.fail('an answer that makes sense', String(error)).seen };
  } finally {
    await cluster.removeAll();
    await removeNamespace(cluster);
    cluster.close();
  }
}

/** Nobody waits for it: its Pods end at once, and the rest goes by itself. */
async function removeNamespace(cluster: CheckedCluster): Promise<void> {
  const now = { body: { gracePeriodSeconds: 0 } };
  await cluster.ask('DELETE', cluster.url('namespaces', cluster.namespace)).catch(() => {});
  await cluster.ask('DELETE', cluster.url('pods'), now).catch(() => {});
}
