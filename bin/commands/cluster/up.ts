import {
  examinePods,
  findCluster,
  type RunningCluster,
  setGpus,
  startCluster,
  stopCluster,
} from '../../../cluster/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { clusterDebugPort } from '../../../learner/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';
import { describeSystemError } from '../../describe-system-error.ts';
import { withInterrupt } from '../../interrupt.ts';
import { printText } from '../../terminal.ts';
import { formatClusterDebugInstructions, notInDebugModeMessage } from '../debugger-messages.ts';
import { chooseOwnParts, clusterTarget, type OwnPartsOptions } from '../own-parts.ts';
import { addWorkspaceFlag, addWorkspaceFlagToError } from '../workspace-flag.ts';
import { applyConsentFlag, askIfPodsWait, type ConsentOptions } from './consent.ts';
import { findWorkspaceRoot, removeFinishedThrowaway, warnIfOutdated } from './current-cluster.ts';
import { getKubectlInstallHint } from './installed-programs.ts';
import {
  formatAlreadyRunning,
  formatClusterStarted,
  formatGpuCount,
  formatNodeCountUnchanged,
} from './wording.ts';

interface UpOptions extends OwnPartsOptions, ConsentOptions {
  readonly nodes?: number;
  readonly gpus?: number;
  /** The debugger port, or true for the default one. */
  readonly debug?: number | true;
}

/** Starts the cluster in the background and suggests what to do next. */
export async function up({ nodes, gpus, debug, ...options }: UpOptions): Promise<void> {
  const root = findWorkspaceRoot(options);
  applyConsentFlag(options);
  await removeFinishedThrowaway(options);
  const { own } = await chooseOwnParts(clusterTarget, readCatalog(courseRoot), options);
  const debugPort = debug === true ? clusterDebugPort : debug;
  const { running, remarks, isNew } = await withInterrupt(async (signal) => {
    const started = await startCluster({
      root,
      own,
      pinned: options.with ? own : [],
      ...(nodes && { nodes }),
      ...(debugPort && { debugPort }),
    }).catch((error: Error) => {
      throw explainStartFailure(error, options);
    });
    if (signal.aborted && started.isNew) await stopCluster(root);
    signal.throwIfAborted();
    return started;
  });
  for (const remark of remarks) printText(`${remark}\n`, process.stderr);
  if (gpus !== undefined) await applyGpuCount(gpus, options);
  await askIfPodsWait(options);
  if (!isNew) {
    warnIfOutdated(await requireStillRunning(options), options);
    const { debugPort: activePort } = running;
    const debugHint = activePort
      ? `\n${formatClusterDebugInstructions(activePort)}`
      : t(notInDebugModeMessage);
    return void printText(
      addWorkspaceFlag(formatAlreadyRunning(running) + (debugPort ? debugHint : ''), options),
    );
  }
  const pods = await examinePods();
  const view = await callCluster(options, (cluster) => cluster.view());
  if (nodes && view.nodes.length !== nodes)
    printText(
      `${addWorkspaceFlag(formatNodeCountUnchanged(view.nodes.length), options)}\n`,
      process.stderr,
    );
  const text = formatClusterStarted(view, getKubectlInstallHint(), pods);
  printText(addWorkspaceFlag(text, options));
  if (debugPort) printText(`\n${formatClusterDebugInstructions(debugPort)}`);
}

/** Another command can stop the cluster at any time, so call this last before saying that it's running. */
async function requireStillRunning(options: UpOptions): Promise<RunningCluster> {
  const cluster = await findCluster(findWorkspaceRoot(options));
  if (cluster) return cluster;
  throw new UsageError(
    t('Your cluster has stopped.'),
    addWorkspaceFlag(t('To restart it, run: npx course cluster up'), options),
  );
}

/** If the cluster stops during the call, that error replaces the call's own result. */
async function callCluster<T>(
  options: UpOptions,
  call: (cluster: RunningCluster) => Promise<T>,
): Promise<T> {
  return call(await requireStillRunning(options)).finally(() => requireStillRunning(options));
}

async function applyGpuCount(count: number, options: UpOptions): Promise<void> {
  await callCluster(options, (cluster) =>
    setGpus(cluster, count).catch((error: Error) => {
      throw new UsageError(
        t("The cluster is running, but its GPUs couldn't be set: {reason}", {
          reason: error.message,
        }),
        t('To look for the cause, run: npx course cluster status'),
      );
    }),
  );
  printText(formatGpuCount(count));
}

/**
 * Explains a failed start as a problem with this machine. It can't be the learner's code, because a
 * file that prevents startup is left out.
 */
function explainStartFailure(error: Error, options: OwnPartsOptions): Error {
  if (describeSystemError(error)) return addWorkspaceFlagToError(error, options);
  return new UsageError(
    t('The cluster failed to start: {reason}', { reason: error.message }),
    addWorkspaceFlag(
      t(
        'This computer may be too busy or low on memory. Close other programs, then try again: npx course cluster up',
      ),
      options,
    ),
  );
}
