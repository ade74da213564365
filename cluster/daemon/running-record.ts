import { lstatSync } from 'node:fs';
import { createConnection } from 'node:net';
import { basename, dirname, join } from 'node:path';
import { removeTree } from '../../platform/index.ts';
import { readJson } from '../supervisor/store/read-json.ts';
import { replaceFile } from '../supervisor/store/replace-file.ts';
import type { ClusterFolder } from './cluster-folder.ts';

/**
 * Describes how to reach a running cluster. The daemon saves it as JSON in the cluster directory.
 */
export interface RunningRecord {
  readonly pid: number;
  readonly course: string;
  /** The id of the build that the daemon runs. Older versions don't record one. */
  readonly build?: string | undefined;
  /** The exercises that the learner asked for by name. */
  readonly pinned?: readonly string[];
  /** The apiserver's port on 127.0.0.1. */
  readonly apiserver: number;
  /** One endpoint per member, such as `https://127.0.0.1:2379`. */
  readonly etcd: readonly string[];
  /** The port that debuggers attach to, if debugging is enabled. */
  readonly debugPort?: number;
  /** A warning, present if Pod isolation is weaker than usual. */
  readonly remark?: string;
  /** The directory for sockets and Pod files. It's removed when the cluster stops. */
  readonly runFolder: string;
}

export function writeRunningRecord(folder: ClusterFolder, record: RunningRecord): void {
  replaceFile(folder.running, JSON.stringify(record));
}

/** Returns the path of the socket on which the daemon accepts CLI commands. */
export function getControlSocketPath({ runFolder }: Pick<RunningRecord, 'runFolder'>): string {
  return join(runFolder, 'control');
}

/** Returns the saved record, or undefined if it's missing or a crash left it incomplete. */
export function readRunningRecord({ running }: ClusterFolder): RunningRecord | undefined {
  return readJson(running) as RunningRecord | undefined;
}

/**
 * Only removes directories named like ours, because the path comes from a workspace file that
 * anyone could have written.
 */
export function removeRunFolder(path: string): void {
  if (!basename(path).startsWith('course-')) return;
  try {
    removeTree(path);
  } catch {
    // Ours is already gone, and another user has created a directory with the same name.
  }
}

/**
 * Returns whether the daemon is listening on this socket. `sourceFile` is the file that the
 * socket's path came from.
 */
export async function isListening(socket: string, sourceFile: string): Promise<boolean> {
  // Check ownership first. Once our directory is gone, another user could recreate it and intercept
  // our requests.
  const [socketOwner, sourceOwner] = [dirname(socket), sourceFile].map(ownerOf);
  if (socketOwner === undefined || ![process.getuid?.(), sourceOwner].includes(socketOwner))
    return false;
  return new Promise((resolve) => {
    const connection = createConnection(socket);
    connection.once('connect', () => {
      connection.destroy();
      resolve(true);
    });
    connection.once('error', () => resolve(false));
  });
}

function ownerOf(path: string): number | undefined {
  return lstatSync(path, { throwIfNoEntry: false })?.uid;
}
