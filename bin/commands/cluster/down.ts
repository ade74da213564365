import { deleteCluster, stopCluster } from '../../../cluster/index.ts';
import { t } from '../../../text/messages.ts';
import { printText } from '../../terminal.ts';
import { addWorkspaceFlag } from '../workspace-flag.ts';
import { type ClusterOptions, findThrowaway, findWorkspaceRoot } from './current-cluster.ts';

interface DownOptions extends ClusterOptions {
  readonly delete?: boolean;
}

/**
 * Stops the cluster, keeping its data on disk unless `--delete` is set. If a throwaway cluster is
 * running, deletes that one instead.
 */
export async function down(options: DownOptions): Promise<void> {
  const throwaway = await findThrowaway(options);
  if (throwaway) {
    await throwaway.remove();
    return void printText(
      `${t('Deleted the throwaway cluster. Your own cluster is unchanged.')}\n`,
    );
  }
  const root = findWorkspaceRoot(options);
  const wasRunning = await stopCluster(root);
  if (options.delete) await deleteCluster(root);
  const text = formatResult(wasRunning, options.delete === true);
  printText(`${addWorkspaceFlag(text, options)}\n`);
}

function formatResult(wasRunning: boolean, isDeleted: boolean): string {
  if (isDeleted)
    return t(
      'Deleted your cluster and all its objects. Your files are unchanged.\nTo create a new cluster, run `npx course cluster up`.',
    );
  return wasRunning
    ? t('Your cluster has stopped. `npx course cluster up` brings it back as it was.')
    : t("Your cluster isn't running.");
}
