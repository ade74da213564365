import { deleteCluster, stopCluster } from '../../../cluster/index.ts';
import { printText } from '../../terminal.ts';
import { aimCommands, type ClusterOptions, findRoot, findThrowaway } from './cluster-here.ts';

interface DownOptions extends ClusterOptions {
  readonly delete?: boolean;
}

/** Stops the cluster; what is in it stays on disk, unless it is to be deleted. A throwaway cluster goes in its place. */
export async function down(options: DownOptions): Promise<void> {
  const throwaway = await findThrowaway(options);
  if (throwaway) {
    await throwaway.remove();
    return void printText('Deleted the throwaway cluster. Your own cluster is unchanged.\n');
  }
  const root = findRoot(options);
  const ran = await stopCluster(root);
  if (options.delete) await deleteCluster(root);
  const text = resultText(ran, options.delete === true);
  printText(`${aimCommands(text, options)}\n`);
}

function resultText(ran: boolean, isDeleted: boolean): string {
  if (isDeleted)
    return 'Deleted your cluster and all its objects. Your files are unchanged.\nTo create a new cluster, run `npx course cluster up`.';
  return ran
    ? 'Your cluster has stopped. Run `npx course cluster up` to bring it back as it was.'
    : "Your cluster isn't running.";
}
