import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { activateLanguage, getCurrentLanguage } from '../../../choose-language.ts';
import { printText } from '../../../terminal.ts';
import { type ClusterOptions, findWorkspaceRoot, requireCluster } from '../current-cluster.ts';
import { getClusterEnvironment } from '../environment.ts';
import { getKubectlInstallHint } from '../installed-programs.ts';
import { listMissingTools } from '../lesson-tools.ts';
import { getNoProxyVariables } from '../no-proxy.ts';
import { formatShellGreeting } from '../wording.ts';
import { wrapEtcdctl } from '../wrap-etcdctl.ts';
import { followDrill } from './follow-drill.ts';
import { prepareShell } from './prepare-shell.ts';

/** Opens the user's shell with kubectl and etcdctl connected to the cluster. */
export async function shell(options: ClusterOptions & { readonly drill?: boolean }): Promise<void> {
  activateLanguage(getCurrentLanguage(options.workspace));
  const root = options.drill ? findWorkspaceRoot(options) : undefined;
  const cluster = await requireCluster(options, root);
  const variables = {
    ...getClusterEnvironment(cluster),
    ...getNoProxyVariables(process.env, await cluster.listReachable(), cluster.services),
  };
  printText(formatShellGreeting(getKubectlInstallHint(), listMissingTools()));
  const program = process.env.SHELL || '/bin/sh';
  const folder = mkdtempSync(join(tmpdir(), 'course-shell-'));
  try {
    const { args, env } = root
      ? prepareShell(
          program,
          { ...variables, ...(await followDrill(root, cluster, folder)) },
          folder,
          folder,
        )
      : prepareShell(program, variables, folder, wrapEtcdctl(cluster));
    const child = spawn(program, args, { stdio: 'inherit', env: { ...process.env, ...env } });
    await new Promise((resolve, reject) => {
      child.once('exit', resolve);
      child.once('error', reject);
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
