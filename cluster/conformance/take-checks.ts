import { runCheck } from '../client/check.ts';
import type { Mismatch } from '../client/mismatch.ts';
import type { ConformanceCheck } from './conformance-check.ts';
import { type ClusterAddress, ConformanceClient } from './conformance-client.ts';

/** What came of a check; `seen` is there if the cluster does not do it. */
export interface Checked {
  readonly check: ConformanceCheck;
  readonly seen: Mismatch | undefined;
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
  const together = entries.filter(({ check }) => !check.serial);
  const takeNext = async () => {
    for (let next = together.shift(); next; next = together.shift())
      tell(await takeCheck(address, next));
  };
  await Promise.all(Array.from({ length: lanes }, takeNext));
  for (const entry of entries) if (entry.check.serial) tell(await takeCheck(address, entry));
}

async function takeCheck(
  address: ClusterAddress,
  { check, namespace }: { readonly check: ConformanceCheck; readonly namespace: string },
): Promise<Checked> {
  const cluster = new ConformanceClient(address, namespace);
  try {
    return { check, seen: await runCheck(check, cluster) };
  } finally {
    await cluster.runDeferredDeletes();
    await removeNamespace(cluster);
    cluster.close();
  }
}

/** Nobody waits for it: its Pods end at once, and the rest goes by itself. */
async function removeNamespace(cluster: ConformanceClient): Promise<void> {
  const now = { body: { gracePeriodSeconds: 0 } };
  await cluster.send('DELETE', cluster.url('namespaces', cluster.namespace)).catch(() => {});
  await cluster.send('DELETE', cluster.url('pods'), now).catch(() => {});
}
