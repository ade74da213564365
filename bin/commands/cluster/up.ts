import { examinePods, findCluster, startCluster } from '../../../cluster/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { clusterPort } from '../../../learner/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { describeSystemError } from '../../describe-system-error.ts';
import { printText } from '../../terminal.ts';
import { formatClusterDebugInstructions, notInDebugModeMessage } from '../debugger-messages.ts';
import { chooseOwnParts, clusterTarget, type OwnPartsOptions } from '../own-parts.ts';
import { aimCommands, aimFault, findRoot } from './cluster-here.ts';
import { missingKubectl } from './kubectl-here.ts';
import { alreadyUp, keepsNodes, upText } from './wording.ts';

interface UpOptions extends OwnPartsOptions {
  readonly nodes?: number;
  /** The port; true: the usual one. */
  readonly debug?: number | true;
}

/** Starts the cluster in the background, and says what to do next. */
export async function up({ nodes, debug, ...options }: UpOptions): Promise<void> {
  const root = findRoot(options);
  const { own } = chooseOwnParts(clusterTarget, readCatalog(courseRoot), options);
  const debugPort = debug === true ? clusterPort : debug;
  const { running, remarks, isNew } = await startCluster({
    root,
    own,
    goOn: !options.with && !options.references,
    ...(nodes && { nodes }),
    ...(debugPort && { debugPort }),
  }).catch((error: Error) => {
    throw explainStart(error, options);
  });
  for (const remark of remarks) printText(`${remark}\n`, process.stderr);
  if (!isNew) {
    const { debugPort: open } = running;
    const more = open ? `\n${formatClusterDebugInstructions(open)}` : notInDebugModeMessage;
    return void printText(aimCommands(alreadyUp(running) + (debugPort ? more : ''), options));
  }
  const view = await (await findCluster(root))?.view();
  if (nodes && view && view.nodes.length !== nodes)
    printText(`${aimCommands(keepsNodes(view.nodes.length), options)}\n`, process.stderr);
  const text = upText(view ?? { parts: [], addons: [] }, missingKubectl(), await examinePods());
  printText(aimCommands(text, options));
  if (debugPort) printText(`\n${formatClusterDebugInstructions(debugPort)}`);
}

/** What keeps a cluster from starting is this computer: a learner's file with which it does not start is left out. */
function explainStart(error: Error, options: OwnPartsOptions): Error {
  if (describeSystemError(error)) return aimFault(error, options);
  return new UsageError(
    `The cluster failed to start: ${error.message}`,
    aimCommands(
      'This computer may be too busy or low on memory. Close other programs, then try again: npx course cluster up',
      options,
    ),
  );
}
