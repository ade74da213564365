import { runCheck } from '../client/check.ts';
import type { Mismatch } from '../client/mismatch.ts';
import type { ConformanceCheck } from './conformance-check.ts';
import { type ClusterAddress, ConformanceClient } from './conformance-client.ts';

/** The result of a check. `mismatch` is set if the check failed. */
export interface CheckResult {
  readonly check: ConformanceCheck;
  readonly mismatch: Mismatch | undefined;
}

/** The number of checks that run at once. They spend most of their time waiting for Pods. */
const concurrency = 8;

/**
 * Runs the checks concurrently, then the serial ones one at a time. Calls `onResult` as each check
 * finishes.
 */
export async function runConformanceChecks(
  address: ClusterAddress,
  checks: readonly ConformanceCheck[],
  onResult: (result: CheckResult) => void,
): Promise<void> {
  const runId = Date.now().toString(36);
  const entries = checks.map((check, index) => ({ check, namespace: `check-${runId}-${index}` }));
  const parallelQueue = entries.filter(({ check }) => !check.serial);
  const drainQueue = async () => {
    for (let next = parallelQueue.shift(); next; next = parallelQueue.shift())
      onResult(await runInOwnNamespace(address, next));
  };
  await Promise.all(Array.from({ length: concurrency }, drainQueue));
  for (const entry of entries)
    if (entry.check.serial) onResult(await runInOwnNamespace(address, entry));
}

async function runInOwnNamespace(
  address: ClusterAddress,
  { check, namespace }: { readonly check: ConformanceCheck; readonly namespace: string },
): Promise<CheckResult> {
  const cluster = new ConformanceClient(address, namespace);
  try {
    return { check, mismatch: await runCheck(check, cluster) };
  } finally {
    await cluster.runDeferredDeletes();
    await deleteNamespace(cluster);
    cluster.close();
  }
}

/**
 * Starts deleting the namespace without waiting. Its Pods are killed immediately, and the cluster
 * cleans up the rest.
 */
async function deleteNamespace(cluster: ConformanceClient): Promise<void> {
  const immediately = { body: { gracePeriodSeconds: 0 } };
  await cluster.send('DELETE', cluster.url('namespaces', cluster.namespace)).catch(() => {});
  await cluster.send('DELETE', cluster.url('pods'), immediately).catch(() => {});
}
