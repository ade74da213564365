import { formatColored } from '../../../terminal.ts';
import {
  type ClusterOptions,
  findThrowaway,
  findWorkspaceRoot,
  requireCluster,
} from '../current-cluster.ts';
import { getShellVariables } from '../environment.ts';
import { getKubectlInstallHint } from '../installed-programs.ts';
import { listMissingTools } from '../lesson-tools.ts';
import { formatShellGreeting } from '../wording.ts';
import { wrapEtcdctl } from '../wrap-etcdctl.ts';
import { followDrill } from './follow-drill.ts';
import { getUserShell, runShell } from './run-shell.ts';

/** Opens the user's shell with kubectl and etcdctl connected to the cluster. */
export async function shell(options: ClusterOptions & { readonly drill?: boolean }): Promise<void> {
  const throwaway = options.drill ? undefined : await findThrowaway(options, { opensShell: true });
  const root = throwaway?.root ?? findWorkspaceRoot(options);
  const cluster = await requireCluster(options, root);
  const variables = await getShellVariables(cluster);
  const drill = options.drill ? await followDrill(root, cluster) : undefined;
  await runShell(getUserShell(), {
    variables: { ...variables, ...drill?.variables },
    wrapTools: drill?.wrapTools ?? (() => wrapEtcdctl(cluster)),
    greeting: formatColored(
      formatShellGreeting(getKubectlInstallHint(), listMissingTools(), throwaway !== undefined),
    ),
  });
}
