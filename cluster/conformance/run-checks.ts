import { randomBytes } from 'node:crypto';
import { runCheck } from '../client/check.ts';
import type { Mismatch } from '../client/mismatch.ts';
import type { RunningCluster } from '../daemon/running-cluster.ts';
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
 * finishes. If the signal aborts, rejects once the running checks have removed what they created.
 */
export async function runConformanceChecks(
  address: ClusterAddress & Pick<RunningCluster, 'trustNamespaces'>,
  checks: readonly ConformanceCheck[],
  onResult: (result: CheckResult) => void,
  signal?: AbortSignal,
): Promise<void> {
  const prefix = `check-${randomBytes(4).toString('hex')}-`;
  await address.trustNamespaces(prefix);
  const entries = checks.map((check, index) => ({ check, namespace: `${prefix}${index}` }));
  const parallelQueue = entries.filter(({ check }) => !check.serial);
  const drain = async (queue: typeof entries): Promise<void> => {
    for (let next = queue.shift(); next && !signal?.aborted; next = queue.shift()) {
      const cluster = new ConformanceClient(address, next.namespace, signal);
      const result = await runAndCleanUp(next.check, cluster);
      if (!signal?.aborted) onResult(result);
    }
  };
  await Promise.all(Array.from({ length: concurrency }, () => drain(parallelQueue)));
  await drain(entries.filter(({ check }) => check.serial));
  signal?.throwIfAborted();
}

async function runAndCleanUp(
  check: ConformanceCheck,
  cluster: ConformanceClient,
): Promise<CheckResult> {
  try {
    return { check, mismatch: await runCheck(check, cluster) };
  } finally {
    await cluster.deleteCreatedObjects();
    cluster.close();
  }
}
