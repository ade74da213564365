import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { removeTree } from '../../platform/index.ts';
import { createDeadEndKubeconfig } from '../servers/certificates/dead-end.ts';
import { replaceFile } from '../supervisor/store/replace-file.ts';
import { releaseNetwork } from './choose-network.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { withClusterLock } from './cluster-lock.ts';
import { getThrowawayLink, isCheckRoot, removeThrowawayInfo } from './throwaway-info.ts';
import { emptyTrash, moveToTrash } from './trash.ts';

const deletedMessages = {
  own: 'This cluster was deleted. To create a new one, run: npx course cluster up',
  real: 'This server was deleted with its cluster. To start a new one, run: npx course cluster real-apiserver',
  throwaway: 'The throwaway cluster for this goal no longer exists. To leave this shell, run: exit',
};

/**
 * Deletes a stopped cluster's files. Throws MachineFault if another command has started it again.
 * Only the quick part needs the lock, so a new cluster can start while a large volume is removed.
 */
export async function deleteCluster(root: string): Promise<void> {
  const folder = new ClusterFolder(root);
  if (!existsSync(folder.path)) return;
  await withClusterLock(folder, () => discardCluster(folder));
  emptyTrash(folder.path);
}

/**
 * Moves a cluster's files to the trash. Its kubeconfigs are replaced with placeholders that tell any
 * open shells what happened. The caller must hold the lock.
 */
export function discardCluster(folder: ClusterFolder, spared: readonly string[] = []): void {
  const { path, deletionMarker } = folder;
  writeFileSync(deletionMarker, '');
  const kept = [
    ...invalidateKubeconfig(folder.kubeconfig, deletedMessages.own),
    ...invalidateKubeconfig(folder.realKubeconfig, deletedMessages.real),
    ...spared,
    deletionMarker,
    folder.lockFile,
    // Removing a ping would answer it, and its sender would take this process for a daemon.
    join(path, 'knock'),
  ];
  for (const each of listAllBut(path, kept)) moveToTrash(each);
  releaseNetwork(path);
  rmSync(deletionMarker);
}

/** Completes a deletion that was killed halfway. The caller must hold the lock. */
export function resumeDeletion(folder: ClusterFolder): void {
  if (!existsSync(folder.deletionMarker)) return;
  // The new cluster's daemon is already writing to the log.
  discardCluster(folder, [folder.log]);
  emptyTrash(folder.path);
}

/**
 * Deletes a throwaway cluster and everything else in its directory. A goal's cluster leaves
 * placeholder kubeconfigs for its shells.
 */
export function deleteThrowaway(root: string): void {
  const { path, kubeconfig, realKubeconfig } = new ClusterFolder(root);
  // This goes first, so that a goal never continues on a cluster that's half deleted.
  removeThrowawayInfo(root);
  rmSync(getThrowawayLink(root), { force: true });
  const kept = [kubeconfig, realKubeconfig].flatMap((file) =>
    invalidateKubeconfig(file, deletedMessages.throwaway),
  );
  releaseNetwork(path);
  if (isCheckRoot(root)) removeTree(root);
  if (!existsSync(root)) return;
  // The next goal can reuse these paths while the old files are still being removed.
  for (const each of listAllBut(root, kept).map(moveToTrash)) removeTree(each);
}

/**
 * Replaces a kubeconfig with a placeholder. Returns its path in an array, which is empty if the
 * file doesn't exist.
 */
function invalidateKubeconfig(kubeconfig: string, message: string): string[] {
  if (!existsSync(kubeconfig)) return [];
  replaceFile(kubeconfig, createDeadEndKubeconfig(message));
  return [kubeconfig];
}

/** Lists the paths to delete so that only `kept` remains under `path`. */
function listAllBut(path: string, kept: readonly string[]): string[] {
  if (kept.some((file) => file.startsWith(path + sep)))
    return readdirSync(path).flatMap((name) => listAllBut(join(path, name), kept));
  return kept.includes(path) ? [] : [path];
}
