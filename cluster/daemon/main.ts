// The program of a cluster that runs in the background. Its parent sends an order and hears how it went; then it lives alone. What
// ends it against its will starts it again, with exit codes other than 0.
import { rmSync } from 'node:fs';
import { DebugPort, loadEsbuild } from '../../grader/hosting.ts';
import { courseVersion, MachineFault } from '../../grader/index.ts';
import { findIsolation } from '../runtime/isolation/find-isolation.ts';
import { type Claim, claimCluster } from './claim.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { ControlServer } from './control/control-server.ts';
import { deleteThrowaway } from './delete-cluster.ts';
import { keepKubeconfig } from './keep-kubeconfig.ts';
import { type OpenCluster, openCluster } from './open-cluster.ts';
import { proveLoopback } from './prove-loopback.ts';
import { controlSocket, noteRunning, type RunningRecord } from './running-record.ts';
import { type StartProblem, tellProblem } from './start-problem.ts';
import { isAbandoned } from './throwaway-note.ts';

/** What the parent sends. */
export interface StartOrder {
  readonly root: string;
  readonly own: readonly string[];
  /** Lets debuggers in at this port. */
  readonly debugPort?: number;
}

/** What it hears. */
export type StartNews =
  | { readonly running: RunningRecord; readonly remarks: readonly string[] }
  | StartProblem;

async function start(order: StartOrder): Promise<StartNews> {
  await proveLoopback();
  const folder = new ClusterFolder(order.root);
  const claim = await claimCluster(folder);
  try {
    return await startClaimed(order, folder, claim);
  } catch (error) {
    claim.release();
    throw error;
  }
}

async function startClaimed(
  { root, own, debugPort }: StartOrder,
  folder: ClusterFolder,
  claim: Claim,
): Promise<StartNews> {
  const { runFolder } = claim;
  const settings = folder.readSettings()!;
  const door = debugPort === undefined ? undefined : await openDoor(debugPort);
  const cluster = await openCluster({ folder, settings, root, own, runFolder, door });
  const walls = findIsolation();
  const record = {
    pid: process.pid,
    course: courseVersion,
    runFolder,
    ...(!walls.isAvailable && {
      remark: `${walls.description} For details, run \`npx course doctor\`.`,
    }),
    apiserver: cluster.web.port,
    etcd: cluster.etcd.endpoints,
    ...(door && { debugPort: door.port }),
  };
  const [one, two, three] = record.etcd.map((endpoint) => Number(new URL(endpoint).port));
  const used = { apiserver: record.apiserver, etcd: [one!, two!, three!] as const };
  folder.saveSettings({ ...settings, ports: used });
  await keepKubeconfig(folder, settings, record.apiserver);
  await watchOver(cluster, root, record, claim);
  return { running: record, remarks: cluster.remarks };
}

async function openDoor(port: number): Promise<DebugPort> {
  return DebugPort.open(port, 'My cluster').catch((error: NodeJS.ErrnoException) => {
    throw new MachineFault(
      `Can't listen for debuggers on port ${port} (${error.code})`,
      `Stop the program that's using it, or choose another port: npx course cluster up --debug ${port + 10}`,
    );
  });
}

/** Ends the cluster properly when somebody asks for it, its folder or its goal is gone, or the computer is switched off. */
async function watchOver(
  cluster: OpenCluster,
  root: string,
  record: RunningRecord,
  claim: Claim,
): Promise<void> {
  const folder = new ClusterFolder(root);
  let isEnding = false;
  const end = async () => {
    if (isEnding) return;
    isEnding = true;
    rmSync(folder.running, { force: true });
    control.close();
    // A program of its own, which would outlive this one for a moment.
    loadEsbuild().stop();
    // Without its folder, some of it cannot end as it should. What was written is on disk.
    await cluster.close().catch((error) => console.error(error));
    claim.release();
    if (isAbandoned(root)) deleteThrowaway(root);
    process.exit(0);
  };
  const control = new ControlServer(cluster, controlSocket(record), () => void end());
  await control.open();
  noteRunning(folder, record);
  claim.onLook = () => {
    if (isEnding) return;
    if (cluster.state.isLost || isAbandoned(root)) void end();
    else control.repair();
  };
  claim.onEnd = () => void end();
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const)
    process.on(signal, () => void end());
}

// What it and its Pods write is nobody else's business.
process.umask(0o077);

// What the system refuses to one client or one file is no reason to end the cluster. Any other fault is: its objects are on disk.
process.on('uncaughtException', (error: NodeJS.ErrnoException) => {
  console.error(error);
  if (error.code === undefined) process.exit(1);
});

if (process.send)
  process.once('message', async (order: StartOrder) => {
    const news = await start(order).catch(tellProblem);
    process.send!(news, () => {
      // Its parent can have been stopped, and the cluster runs all the same.
      if (process.connected) process.disconnect();
      if ('problem' in news) process.exit(0);
    });
  });
else void startAgain();

/** After a crash, nobody is there to send an order. */
async function startAgain(): Promise<void> {
  const [, , root = '', door] = process.argv;
  const own = new ClusterFolder(root).readOwnParts();
  const news = await start({ root, own, ...(door && { debugPort: Number(door) }) }).catch(
    tellProblem,
  );
  if (!('problem' in news)) return;
  console.error(news.problem);
  process.exit(0);
}
