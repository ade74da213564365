import {
  type ClusterView,
  checkCluster,
  findCluster,
  listConformanceAreas,
  saveScore,
  startFreshCluster,
} from '../../../cluster/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { withInterrupt } from '../../interrupt.ts';
import { clearLine, printJson, printText } from '../../terminal.ts';
import { chooseOwnParts, clusterTarget, type OwnPartsOptions } from '../own-parts.ts';
import { createCheckReport, formatCheckReport } from './check-wording.ts';
import { findWorkspaceRoot } from './current-cluster.ts';
import { findBlame } from './find-blame.ts';

interface CheckOptions extends OwnPartsOptions {
  readonly only?: readonly string[];
  readonly fresh?: boolean;
  readonly json?: boolean;
}

/**
 * Runs checks modeled on the Kubernetes conformance tests and reports the results. The exit code is
 * 1 if any check fails.
 */
export async function check({ only, fresh, json, ...options }: CheckOptions): Promise<ExitCode> {
  const areas = only && (await resolveAreas(only));
  const root = findWorkspaceRoot(options);
  const catalog = readCatalog(courseRoot);
  const usesOtherFiles = Boolean(options.with || options.references);
  const view = usesOtherFiles ? undefined : await viewCluster(root);
  const own = view
    ? listLearnerParts(view)
    : (await chooseOwnParts(clusterTarget, catalog, options)).own;
  const results = await withInterrupt(async (signal) => {
    const freshCluster = fresh || !view ? await startFreshCluster(root, own) : undefined;
    const target = { root: freshCluster?.root ?? root, only: areas };
    return checkCluster({ ...target, signal, onProgress: showProgress }).finally(
      freshCluster?.remove,
    );
  });
  const failed = results.some((area) => area.failed.length > 0);
  const blame = failed && own.length > 0 ? await findBlame(root, own) : undefined;
  const report = createCheckReport(results, own, blame);
  // The course map shows this score, so only save it for a full run on the learner's own cluster.
  if (!only && !usesOtherFiles) saveScore(root, report);
  if (json) printJson(report);
  else printText(formatCheckReport(report, catalog));
  return failed ? exitCode.notPassed : exitCode.success;
}

/** Ignores an outdated cluster, whose failures would be blamed on the learner's files. */
async function viewCluster(root: string): Promise<ClusterView | undefined> {
  const cluster = await findCluster(root);
  return cluster?.isOutdated ? undefined : cluster?.view();
}

function listLearnerParts({ parts }: ClusterView): string[] {
  return parts.filter(({ own }) => own).map(({ exercise }) => exercise);
}

/**
 * Resolves area names, in which the `sig-` prefix is optional. Throws UsageError for an unknown
 * area.
 */
async function resolveAreas(only: readonly string[]): Promise<string[]> {
  const areas = await listConformanceAreas();
  return only.map((name) => {
    const area = areas.find((each) => each === name || each === `sig-${name}`);
    if (area) return area;
    const available = areas.map((each) => each.replace('sig-', '')).join(', ');
    throw new UsageError(`Unknown area "${name}".`, `Choose one of these: ${available}.`);
  });
}

/** Shows a progress counter if stderr is a terminal. */
function showProgress(done: number, total: number): void {
  const { stderr } = process;
  if (!stderr.isTTY) return;
  stderr.write(done === total ? clearLine : `${clearLine}${done} of ${total} checks`);
}
