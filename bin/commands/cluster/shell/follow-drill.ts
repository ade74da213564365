import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { getThrowawayCluster, type RunningCluster } from '../../../../cluster/index.ts';
import { quoteShellArg } from '../../../../platform/index.ts';
import { isInstalled } from '../installed-programs.ts';
import type { ShellOptions } from './run-shell.ts';

/**
 * Returns the options that make a shell follow a drill: it targets the throwaway cluster while
 * one exists, and the workspace's own cluster otherwise. kubectl and Helm use the first kubeconfig
 * that exists. etcdctl has no such fallback, so its wrapper runs `cluster env` on every call.
 */
export async function followDrill(
  root: string,
  ownCluster: Pick<RunningCluster, 'kubeconfig'>,
): Promise<Pick<ShellOptions, 'variables' | 'wrapTools'>> {
  const envCommand = [process.execPath, process.argv[1]!, 'cluster', 'env', '--workspace', root];
  const script = `#!/bin/sh
PATH=${quoteShellArg(process.env.PATH ?? '')}
settings=$(${envCommand.map(quoteShellArg).join(' ')}) && eval "$settings" && exec etcdctl "$@"
`;
  const kubeconfigs = [(await getThrowawayCluster(root)).link, ownCluster.kubeconfig];
  return {
    variables: { KUBECONFIG: kubeconfigs.join(delimiter) },
    wrapTools(folder) {
      if (isInstalled('etcdctl')) writeFileSync(join(folder, 'etcdctl'), script, { mode: 0o755 });
      return folder;
    },
  };
}
