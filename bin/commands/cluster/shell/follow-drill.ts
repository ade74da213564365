import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type RunningCluster, throwawayOf } from '../../../../cluster/index.ts';
import { quoteWord } from '../../../../platform/index.ts';
import { isInstalled } from '../installed-programs.ts';

/**
 * What lets one shell reach the throwaway cluster while there is one, and else the workspace's own. kubectl and Helm take the
 * first kubeconfig that exists. etcdctl has no such list, so a script in `folder` asks the course at each call.
 */
export async function followDrill(
  root: string,
  own: Pick<RunningCluster, 'kubeconfig'>,
  folder: string,
): Promise<{ readonly KUBECONFIG: string }> {
  const env = [process.execPath, process.argv[1]!, 'cluster', 'env', '--workspace', root];
  const script = `#!/bin/sh
PATH=${quoteWord(process.env.PATH ?? '')}
settings=$(${env.map(quoteWord).join(' ')}) && eval "$settings" && exec etcdctl "$@"
`;
  if (isInstalled('etcdctl')) writeFileSync(join(folder, 'etcdctl'), script, { mode: 0o755 });
  return { KUBECONFIG: [(await throwawayOf(root)).link, own.kubeconfig].join(delimiter) };
}
