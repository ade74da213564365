import type { Seen } from '../client/surprise.ts';
import { ClusterFolder } from '../daemon/cluster-folder.ts';
import { findCluster } from '../daemon/running-cluster.ts';
import { conformanceAreas } from './areas.ts';
import type { ConformanceArea, LeftOut } from './conformance-check.ts';
import { fitArea, thisComputer } from './needs.ts';
import { type Checked, takeChecks } from './take-checks.ts';

/** What a cluster does of what the official tests of an area ask for. */
export interface AreaReport {
  /** `sig-node` */
  readonly name: string;
  readonly passed: number;
  /** Those that can apply to a cluster whose Pods are processes, and can be tried on this computer. */
  readonly all: number;
  readonly failed: readonly FailedTest[];
  readonly leftOut: readonly LeftOut[];
}

/** An official test that the cluster does not do right. */
export interface FailedTest extends Seen {
  readonly test: string;
  /** The exercise that is to blame most of the time; null where none is. */
  readonly suspect: string | null;
}

export interface CheckRequest {
  /** The workspace of a running cluster. */
  readonly root: string;
  /** Only these areas; absent: all. */
  readonly only?: readonly string[] | undefined;
  /** Called after each check. */
  readonly tell: (done: number, all: number) => void;
}

/** Does what the official conformance tests do, in namespaces of its own. */
export async function checkCluster({ root, only, tell }: CheckRequest): Promise<AreaReport[]> {
  const { apiserver: port, request, remark } = (await findCluster(root))!;
  const compact = (revision: number) => request({ etcd: { call: 'compact', revision } });
  const { certificates } = new ClusterFolder(root).readSettings()!;
  // The cluster's remark says why its Pods have no walls. Bubblewrap can have been installed since it started.
  const computer = thisComputer(remark === undefined);
  const areas = conformanceAreas
    .filter(({ name }) => !only || only.includes(name))
    .map((area) => fitArea(area, computer));
  const checks = areas.flatMap((area) => area.checks);
  const done: Checked[] = [];
  await takeChecks({ port, certificates, compact }, checks, (checked) => {
    done.push(checked);
    tell(done.length, checks.length);
  });
  return areas.map((area) => reportArea(area, done));
}

function reportArea(
  { name, checks, leftOut }: ConformanceArea,
  done: readonly Checked[],
): AreaReport {
  const failed = done.flatMap(({ check, seen }) => {
    const { name: test, suspect = null } = check;
    return seen && checks.includes(check) ? [{ test, suspect, ...seen }] : [];
  });
  return {
    name,
    passed: checks.length - failed.length,
    all: checks.length + leftOut.filter(({ never, notHere }) => !never && !notHere).length,
    failed,
    leftOut,
  };
}
