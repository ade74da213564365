import type { Mismatch } from '../client/mismatch.ts';
import { ClusterFolder } from '../daemon/cluster-folder.ts';
import { findCluster } from '../daemon/running-cluster.ts';
import { conformanceAreas } from './areas.ts';
import type { ConformanceArea, SkippedTest } from './conformance-check.ts';
import { getHostCapabilities, selectRunnableChecks } from './host-requirements.ts';
import { type CheckResult, runConformanceChecks } from './run-checks.ts';

/**
 * A cluster's results for the conformance tests of one area, as printed by `cluster check --json`.
 */
export interface AreaReport {
  /** For example, `sig-node`. */
  readonly name: string;
  readonly passed: number;
  /**
   * The number of tests that apply to a cluster whose Pods are processes and that can run on this
   * machine.
   */
  readonly all: number;
  readonly failed: readonly FailedTest[];
  readonly leftOut: readonly SkippedTest[];
}

/** A conformance test that the cluster fails. */
export interface FailedTest extends Mismatch {
  readonly test: string;
  /** The exercise most likely at fault, or null if there is none. Reports name only the learner's. */
  readonly suspect: string | null;
}

export interface CheckClusterOptions {
  /** The workspace of a running cluster. */
  readonly root: string;
  /** The areas to check. Defaults to all. */
  readonly only?: readonly string[] | undefined;
  /** Called after each check. */
  readonly onProgress: (done: number, total: number) => void;
  readonly signal?: AbortSignal;
}

/** Runs the conformance checks against a live cluster, each in its own namespace. */
export async function checkCluster({
  root,
  only,
  onProgress,
  signal,
}: CheckClusterOptions): Promise<AreaReport[]> {
  const { apiserver: port, request, remark, trustNamespaces } = (await findCluster(root))!;
  const compact = (revision: number) => request({ etcd: { call: 'compact', revision } });
  const { certificates } = new ClusterFolder(root).readSettings()!;
  // The cluster has a `remark` if its Pods aren't isolated. Use that instead of looking for
  // bubblewrap, which may have been installed after the cluster started.
  const host = getHostCapabilities(remark === undefined);
  const areas = conformanceAreas
    .filter(({ name }) => !only || only.includes(name))
    .map((area) => selectRunnableChecks(area, host));
  const checks = areas.flatMap((area) => area.checks);
  const results: CheckResult[] = [];
  await runConformanceChecks(
    { port, certificates, compact, trustNamespaces },
    checks,
    (result) => {
      results.push(result);
      onProgress(results.length, checks.length);
    },
    signal,
  );
  return areas.map((area) => createAreaReport(area, results));
}

function createAreaReport(
  { name, checks, leftOut }: ConformanceArea,
  results: readonly CheckResult[],
): AreaReport {
  const failed = results.flatMap(({ check, mismatch }) => {
    const { name: test, suspect = null } = check;
    return mismatch && checks.includes(check) ? [{ test, suspect, ...mismatch }] : [];
  });
  return {
    name,
    passed: checks.length - failed.length,
    all: checks.length + leftOut.filter(({ never, notHere }) => !never && !notHere).length,
    failed,
    leftOut,
  };
}
