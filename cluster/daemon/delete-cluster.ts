import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join, sep } from 'node:path';
import { removeTree } from '../../platform/index.ts';
import { createDeadEndKubeconfig } from '../servers/certificates/dead-end.ts';
import { replaceFile } from '../supervisor/store/replace-file.ts';
import { releaseNetwork } from './choose-network.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { getThrowawayLink, isCheckRoot } from './throwaway-info.ts';

const deletedMessages = {
  own: 'This cluster was deleted. To create a new one, run: npx course cluster up',
  real: 'This server was deleted with its cluster. To start a new one, run: npx course cluster real-apiserver',
  throwaway: 'The throwaway cluster for this goal no longer exists. To leave this shell, run: exit',
};

/**
 * Deletes a stopped cluster's files. Its kubeconfigs are replaced with placeholders that tell any
 * open shells what happened.
 */
export function deleteCluster(root: string): void {
  const { path, kubeconfig, realKubeconfig } = new ClusterFolder(root);
  deleteAllBut(path, [
    ...invalidateKubeconfig(kubeconfig, deletedMessages.own),
    ...invalidateKubeconfig(realKubeconfig, deletedMessages.real),
  ]);
  releaseNetwork(path);
}

/**
 * Deletes a throwaway cluster and everything else in its directory. A goal's cluster leaves
 * placeholder kubeconfigs for its shells.
 */
export function deleteThrowaway(root: string): void {
  const { path, kubeconfig, realKubeconfig } = new ClusterFolder(root);
  rmSync(getThrowawayLink(root), { force: true });
  const kept = [kubeconfig, realKubeconfig].flatMap((file) =>
    invalidateKubeconfig(file, deletedMessages.throwaway),
  );
  deleteAllBut(root, isCheckRoot(root) ? [] : kept);
  releaseNetwork(path);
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

function deleteAllBut(path: string, kept: readonly string[]): void {
  if (kept.some((file) => file.startsWith(path + sep))) {
    for (const name of readdirSync(path)) deleteAllBut(join(path, name), kept);
  } else if (!kept.includes(path)) {
    removeTree(path);
  }
}
