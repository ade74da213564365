import { type ClusterView, findCluster, listDiagnosisChecks } from '../../../cluster/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { printJson, printText } from '../../terminal.ts';
import { chooseOwnParts, clusterTarget, type OwnPartsOptions } from '../own-parts.ts';
import {
  blameText,
  failedBlame,
  failedText,
  nothingFoundText,
  nothingOwnText,
} from './blame-wording.ts';
import { findRoot } from './cluster-here.ts';
import { findBlame } from './find-blame.ts';
import { findFailed } from './find-failed.ts';

interface BlameOptions extends Omit<OwnPartsOptions, 'references'> {
  readonly json?: boolean;
}

/** Finds out which of the learner's files makes the cluster behave oddly. Exit code 1 when there is one. */
export async function blame({ json, ...options }: BlameOptions): Promise<ExitCode> {
  const root = findRoot(options);
  const view = await (await findCluster(root))?.view();
  const own = chooseFiles(options, view);
  const found = await findBlame(root, own);
  // The tests of the exercises know more mistakes than a client can see in a minute.
  const failed = found || own.length === 0 ? [] : await findFailed(root, own);
  const faults = (view?.happenings ?? []).filter(({ kind }) => kind === 'fault');
  if (json) printJson({ own, blame: found ?? failedBlame(failed) });
  else if (found) printText(blameText(found));
  else if (failed.length > 0) printText(failedText(failed));
  else if (own.length === 0) printText(nothingOwnText(faults));
  else printText(nothingFoundText(own, await listDiagnosisChecks(), faults));
  return found || failed.length > 0 ? exitCode.notPassed : exitCode.success;
}

/** Those that were named, else those with which the cluster runs, else those that have passed. */
function chooseFiles(options: OwnPartsOptions, view: ClusterView | undefined): readonly string[] {
  if (view && !options.with)
    // A file with a note was put aside: it has stopped the cluster, or does not start.
    return view.parts.filter(({ own, note }) => own || note).map(({ exercise }) => exercise);
  return chooseOwnParts(clusterTarget, readCatalog(courseRoot), options).own;
}
