import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { getThrowawayCluster, type RunningCluster } from '../../../../cluster/index.ts';
import { quoteShellArg } from '../../../../platform/index.ts';
import { isInstalled } from '../installed-programs.ts';

/**
 * Returns the variables that make a shell follow a drill: it targets the throwaway cluster while
 * one exists, and the workspace's own cluster otherwise. kubectl and Helm use the first kubeconfig
 * that exists. etcdctl has no such fallback, so a script in `folder` runs `cluster env` on every
 * call.
 */
export async function followDrill(
  root: string,
  ownCluster: Pick<RunningCluster, 'kubeconfig'>,
  folder: string,
): Promise<{ readonly KUBECONFIG: string }> {
  const envCommand = [process.execPath, process.argv[1]!, 'cluster', 'env', '--workspace', root];
  const script = `#!/bin/sh
PATH=${quoteShellArg(process.env.PATH ?? '')}
settings=$(${envCommand.map(quoteShellArg).join(' ')}) && eval "$settings" && exec etcdctl "$@"
`;
  if (isInstalled('etcdctl')) writeFileSync(join(folder, 'etcdctl'), script, { mode: 0o755 });
  return {
    KUBECONFIG: [(await getThrowawayCluster(root)).link, ownCluster.kubeconfig].join(delimiter),
  };
}
