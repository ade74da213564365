import { spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { builtFile } from '../../grader/hosting.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { findRunning } from './find-running.ts';
import { keepRunning } from './keep-running.ts';
import type { StartNews, StartOrder } from './main.ts';
import { prepareSettings } from './prepare-settings.ts';
import { makePrivateFolder } from './private-folder.ts';
import type { RunningRecord } from './running-record.ts';
import { problemError } from './start-problem.ts';

/** What to start. */
export interface StartRequest extends StartOrder {
  /** Also the files that the cluster had taken while it ran last: they have passed, though nobody has graded them otherwise. */
  readonly goOn?: boolean;
  /** For a new cluster: how many nodes it gets. */
  readonly nodes?: number;
}

/** A cluster that runs, and what there is to say of its start. */
export interface StartedCluster {
  readonly running: RunningRecord;
  readonly remarks: readonly string[];
  /** False when it ran already. */
  readonly isNew: boolean;
}

/** Starts the cluster of a workspace in the background, unless it runs. Resolves when it answers. Throws MachineFault, or ClusterNotStarted. */
export async function startInBackground({
  root,
  own,
  goOn = false,
  nodes,
  debugPort,
}: StartRequest): Promise<StartedCluster> {
  const folder = new ClusterFolder(root);
  const before = await findRunning(folder);
  if (before) return { running: before, remarks: [], isNew: false };
  const remark = makePrivateFolder(folder.path, folder.disk);
  const { settings, remarks } = prepareSettings(folder, nodes, Date.now());
  folder.saveSettings(settings);
  const last = goOn ? folder.readOwnParts() : [];
  const news = await launchProgram(folder, {
    root,
    own: [...new Set([...own, ...last])],
    ...(debugPort !== undefined && { debugPort }),
  });
  if ('problem' in news) throw problemError(news);
  return {
    ...news,
    remarks: [...(remark ? [remark] : []), ...remarks, ...news.remarks],
    isNew: true,
  };
}

function launchProgram(folder: ClusterFolder, order: StartOrder): Promise<StartNews> {
  const log = openSync(folder.log, 'w', 0o600);
  const { NODE_EXTRA_CA_CERTS: _, ...env } = process.env;
  const door = String(order.debugPort ?? '');
  const program = [process.execPath, builtFile('cluster-program.js'), order.root, door];
  const [shell, ...args] = keepRunning(folder.claim, program);
  const child = spawn(shell!, args, {
    detached: true,
    cwd: '/',
    env,
    stdio: ['ignore', log, log, 'ipc'],
  });
  closeSync(log);
  child.send(order);
  return new Promise((resolve) => {
    child.once('message', (news: StartNews) => {
      child.disconnect();
      child.unref();
      resolve(news);
    });
    child.once('exit', () =>
      resolve({ problem: `its process exited. For details, see ${folder.log}.` }),
    );
  });
}
