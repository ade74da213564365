import {
  type ClusterView,
  checkCluster,
  findCluster,
  keepScore,
  listConformanceAreas,
  startFreshCluster,
} from '../../../cluster/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { printJson, printText } from '../../terminal.ts';
import { clearLine } from '../class/progress-reporter.ts';
import { chooseOwnParts, clusterTarget, type OwnPartsOptions } from '../own-parts.ts';
import { createCheckReport, formatCheckReport } from './check-wording.ts';
import { findRoot } from './cluster-here.ts';
import { findBlame } from './find-blame.ts';

interface CheckOptions extends OwnPartsOptions {
  readonly only?: readonly string[];
  readonly fresh?: boolean;
  readonly json?: boolean;
}

/** Does what the official conformance tests do, and says what works. Exit code 1 when something does not. */
export async function check({ only, fresh, json, ...options }: CheckOptions): Promise<ExitCode> {
  const areas = only && (await chooseAreas(only));
  const root = findRoot(options);
  const catalog = readCatalog(courseRoot);
  const view = options.with || options.references ? undefined : await viewCluster(root);
  const own = view ? listOwn(view) : chooseOwnParts(clusterTarget, catalog, options).own;
  const beside = fresh || !view ? await startFreshCluster(root, own) : undefined;
  try {
    const place = { root: beside?.root ?? root, only: areas };
    const found = await checkCluster({ ...place, tell: showProgress });
    const failed = found.some((area) => area.failed.length > 0);
    const blame = failed && own.length > 0 ? await findBlame(root, own) : undefined;
    const report = createCheckReport(found, own, blame);
    // The map tells of the learner's own cluster.
    if (!only && !options.references) keepScore(root, report);
    if (json) printJson(report);
    else printText(formatCheckReport(report, catalog));
    return failed ? exitCode.notPassed : exitCode.success;
  } finally {
    await beside?.remove();
  }
}

const viewCluster = async (root: string) => (await findCluster(root))?.view();

function listOwn({ parts }: ClusterView): string[] {
  return parts.filter(({ own }) => own).map(({ exercise }) => exercise);
}

/** People can leave out `sig-`. Throws UsageError. */
async function chooseAreas(only: readonly string[]): Promise<string[]> {
  const areas = await listConformanceAreas();
  return only.map((name) => {
    const area = areas.find((each) => each === name || each === `sig-${name}`);
    if (area) return area;
    const known = areas.map((each) => each.replace('sig-', '')).join(', ');
    throw new UsageError(`Unknown area "${name}".`, `Choose one of these: ${known}.`);
  });
}

/** A counter on a terminal, nothing elsewhere. */
function showProgress(done: number, all: number): void {
  const { stderr } = process;
  if (!stderr.isTTY) return;
  stderr.write(done === all ? clearLine : `${clearLine}${done} of ${all} checks`);
}
