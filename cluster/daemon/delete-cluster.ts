import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join, sep } from 'node:path';
import { createDeadEndKubeconfig } from '../servers/certificates/dead-end.ts';
import { replaceFile } from '../supervisor/store/replace-file.ts';
import { releaseNetwork } from './choose-network.ts';
import { ClusterFolder } from './cluster-folder.ts';
import { getThrowawayLink } from './throwaway-info.ts';

const told = {
  own: 'This cluster was deleted. To create a new one, run: npx course cluster up',
  real: 'This server was deleted with its cluster. To start a new one, run: npx course cluster real-apiserver',
  throwaway: 'The throwaway cluster for this goal no longer exists. To leave this shell, run: exit',
};

/** Deletes all that the cluster of a workspace has left on disk. It must not run. Its kubeconfigs stay as dead ends, for open shells. */
export function deleteCluster(root: string): void {
  const { path, kubeconfig, realKubeconfig } = new ClusterFolder(root);
  deleteAllBut(path, [...close(kubeconfig, told.own), ...close(realKubeconfig, told.real)]);
  releaseNetwork(path);
}

/** The same for a throwaway cluster, with all else in its folder. */
export function deleteThrowaway(root: string): void {
  const { path, kubeconfig, realKubeconfig } = new ClusterFolder(root);
  rmSync(getThrowawayLink(root), { force: true });
  const kept = [kubeconfig, realKubeconfig].flatMap((file) => close(file, told.throwaway));
  deleteAllBut(root, kept);
  releaseNetwork(path);
}

/** Gives the file, if there is one. */
function close(kubeconfig: string, why: string): string[] {
  if (!existsSync(kubeconfig)) return [];
  replaceFile(kubeconfig, createDeadEndKubeconfig(why));
  return [kubeconfig];
}

function deleteAllBut(path: string, kept: readonly string[]): void {
  if (kept.some((file) => file.startsWith(path + sep)))
    for (const name of readdirSync(path)) deleteAllBut(join(path, name), kept);
  else if (!kept.includes(path)) rmSync(path, { recursive: true, force: true });
}
