// The daemon that runs a cluster in the background. The parent sends it the
// start options, waits for the result and then detaches. A nonzero exit code counts as a crash and
// restarts the daemon.
import { rmSync } from 'node:fs';
import { DebugPort, loadEsbuild } from '../../grader/hosting.ts';
import { courseRoot, courseVersion, MachineFault } from '../../grader/index.ts';
import { readBuildStamp } from '../../platform/index.ts';
import { findIsolation } from '../runtime/isolation/find-isolation.ts';
import { checkLoopback } from './check-loopback.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { acquireClusterLock, type ClusterLock } from './cluster-lock.ts';
import { ControlServer } from './control/control-server.ts';
import { deleteThrowaway, resumeDeletion } from './delete-cluster.ts';
import { isAbandoned, isDisposable } from './is-abandoned.ts';
import type { StopOptions } from './lock-holder.ts';
import { type OpenCluster, type OpenClusterOptions, openCluster } from './open-cluster.ts';
import { type PreparedSettings, prepareSettings } from './prepare-settings.ts';
import { createPrivateFolder } from './private-folder.ts';
import { getControlSocketPath, type RunningRecord, writeRunningRecord } from './running-record.ts';
import { type SerializedStartError, serializeStartError } from './start-error.ts';
import { containerGracePeriodSeconds } from './stop-cluster.ts';
import { updateKubeconfig } from './update-kubeconfig.ts';

/**
 * The message that the parent sends to the daemon. `root` is the workspace, and `own` lists the
 * exercises that use the learner's file instead of the reference solution.
 */
export interface DaemonOptions {
  readonly root: string;
  readonly own: readonly string[];
  /** The exercises in `own` that the learner asked for by name, whether or not they pass. */
  readonly pinned?: readonly string[];
  /** The number of nodes, if the cluster is new. */
  readonly nodes?: number;
  /** The port on which to listen for debuggers. */
  readonly debugPort?: number;
}

/** The daemon's reply. */
export type DaemonStartResult =
  { readonly running: RunningRecord; readonly remarks: readonly string[] } | SerializedStartError;

type Hooks = Pick<OpenClusterOptions, 'grade'>;
type StartOptions = DaemonOptions & Hooks & Pick<OpenClusterOptions, 'candidates'>;

/** Runs under the lock. Returns the cluster's settings and any warnings. */
type LoadSettings = (folder: ClusterFolder) => PreparedSettings;

async function start(options: StartOptions, load: LoadSettings): Promise<DaemonStartResult> {
  await checkLoopback();
  const folder = new ClusterFolder(options.root);
  const lock = await acquireClusterLock(folder);
  try {
    resumeDeletion(folder);
    return await Promise.race([
      rejectOnStop(lock),
      startWithLock(options, folder, lock, load(folder)),
    ]);
  } catch (error) {
    lock.release();
    throw error;
  }
}

/** Covers the start, after which `serveUntilShutdown` takes over. */
function rejectOnStop(lock: ClusterLock): Promise<never> {
  return new Promise((_, reject) => {
    lock.onStop = () =>
      reject(
        new MachineFault(
          'Another command stopped your cluster while it was starting.',
          'To start it again, run: npx course cluster up',
        ),
      );
  });
}

function prepareFolder(folder: ClusterFolder, nodes: number | undefined): PreparedSettings {
  const warning = createPrivateFolder(folder.path, [folder.disk, folder.nodes]);
  const { settings, remarks } = prepareSettings(folder, nodes, Date.now());
  folder.saveSettings(settings);
  return { settings, remarks: warning ? [warning, ...remarks] : remarks };
}

/** A restart must not bring back a cluster that was deleted after its crash. */
function requireSettings(folder: ClusterFolder): PreparedSettings {
  const settings = folder.readSettings();
  if (!settings) throw new Error("The cluster wasn't restarted, because its settings are gone.");
  return { settings, remarks: [] };
}

async function startWithLock(
  { root, debugPort, nodes: _, ...parts }: StartOptions,
  folder: ClusterFolder,
  lock: ClusterLock,
  { settings, remarks }: PreparedSettings,
): Promise<DaemonStartResult> {
  const { runFolder } = lock;
  const build = readBuildStamp(courseRoot)?.id;
  const debugServer = debugPort === undefined ? undefined : await openDebugPort(debugPort);
  const cluster = await openCluster({ folder, settings, root, runFolder, debugServer, ...parts });
  const isolation = findIsolation();
  const record = {
    pid: process.pid,
    course: courseVersion,
    build,
    pinned: parts.pinned ?? [],
    runFolder,
    ...(!isolation.isAvailable && {
      remark: `${isolation.description} ${isolation.advice}`,
    }),
    apiserver: cluster.web.port,
    etcd: cluster.etcd.endpoints,
    ...(debugServer && { debugPort: debugServer.port }),
  };
  const [port1, port2, port3] = record.etcd.map((endpoint) => Number(new URL(endpoint).port));
  const ports = { apiserver: record.apiserver, etcd: [port1!, port2!, port3!] as const };
  folder.saveSettings({ ...settings, ports });
  await updateKubeconfig(folder, settings, record.apiserver);
  await serveUntilShutdown(cluster, root, record, lock);
  return { running: record, remarks: [...remarks, ...cluster.remarks] };
}

async function openDebugPort(port: number): Promise<DebugPort> {
  return DebugPort.open(port, 'My cluster').catch((error: NodeJS.ErrnoException) => {
    throw new MachineFault(
      `Can't listen for debuggers on port ${port} (${error.code})`,
      `Stop the program that's using it, or choose another port: npx course cluster up --debug ${port + 10}`,
    );
  });
}

/**
 * Serves the control socket, and shuts the cluster down cleanly on request, on a signal (such as at
 * system shutdown), or when its directory is gone. A throwaway cluster, which is created for one
 * practice task, also shuts down once it's abandoned.
 */
async function serveUntilShutdown(
  cluster: OpenCluster,
  root: string,
  record: RunningRecord,
  lock: ClusterLock,
): Promise<void> {
  const folder = new ClusterFolder(root);
  const gracePeriod = new AbortController();
  let stopping: Promise<string[]> | undefined;
  // The control plane stays up until the containers have exited, because they may need it to save
  // their data.
  const shutDown = ({ force }: StopOptions = {}) => {
    if (force) gracePeriod.abort();
    if (stopping) return stopping;
    stopping = cluster.machines.shutDown(containerGracePeriodSeconds, gracePeriod.signal);
    void stopping.then(exit);
    rmSync(folder.running, { force: true });
    return stopping;
  };
  const exit = async () => {
    control.close();
    // esbuild runs as a separate process, which would briefly outlive this one.
    loadEsbuild().stop();
    // Closing can fail if the directory is gone. Everything that was written is already on disk.
    await cluster.close().catch((error) => console.error(error));
    lock.release();
    if (isAbandoned(root) && isDisposable(root)) deleteThrowaway(root);
    process.exit(0);
  };
  const control = new ControlServer(cluster, getControlSocketPath(record), shutDown);
  await control.open();
  writeRunningRecord(folder, record);
  lock.onPoll = () => {
    if (stopping) return;
    if (cluster.state.isLost) void shutDown({ force: true });
    else if (isAbandoned(root)) void shutDown({ force: isDisposable(root) });
    else control.repair();
  };
  lock.onStop = shutDown;
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const)
    process.on(signal, () => void shutDown());
  // A request to stop may have arrived since the last poll, and the parent mustn't report a start.
  lock.poll();
}

/** Runs the daemon in this process. */
export function runDaemon(hooks: Hooks): void {
  // Files written by the daemon and its Pods are private to this user.
  process.umask(0o077);

  // A system error for one client or one file shouldn't take the cluster down. Any other error does,
  // which is safe because the objects are on disk.
  process.on('uncaughtException', (error: NodeJS.ErrnoException) => {
    console.error(error);
    if (error.code === undefined) process.exit(1);
  });

  if (process.send)
    process.once('message', async (options: DaemonOptions) => {
      const result = await start({ ...options, ...hooks }, (folder) =>
        prepareFolder(folder, options.nodes),
      ).catch(serializeStartError);
      process.send!(result, () => {
        // The parent may have been killed. The cluster keeps running regardless.
        if (process.connected) process.disconnect!();
        if ('problem' in result) process.exit(0);
      });
    });
  else void restartAfterCrash(hooks);
}

/** Restarts after a crash, when there's no parent to send the options. */
async function restartAfterCrash(hooks: Hooks): Promise<void> {
  const [, , root = '', debugPortArg, ...pinned] = process.argv;
  const result = await start(
    {
      ...hooks,
      root,
      own: pinned,
      pinned,
      candidates: new ClusterFolder(root).readOwnParts(),
      ...(debugPortArg && { debugPort: Number(debugPortArg) }),
    },
    requireSettings,
  ).catch(serializeStartError);
  if (!('problem' in result)) return;
  console.error(result.problem);
  process.exit(0);
}
