import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { formatColored, printText } from '../../../terminal.ts';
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
import { getNoticePath, prepareShell, type ShellInvocation } from './prepare-shell.ts';

/** Shows text as soon as a shell is at its prompt, in place of any that it hasn't shown yet. */
export type Notify = (text: string) => void;

/** Opens the user's shell with kubectl and etcdctl connected to the cluster. */
export async function shell(options: ClusterOptions & { readonly drill?: boolean }): Promise<void> {
  const throwaway = options.drill ? undefined : await findThrowaway(options, { opensShell: true });
  const root = throwaway?.root ?? findWorkspaceRoot(options);
  const cluster = await requireCluster(options, root);
  const variables = await getShellVariables(cluster);
  printText(
    formatShellGreeting(getKubectlInstallHint(), listMissingTools(), throwaway !== undefined),
  );
  const program = getUserShell();
  await runShell(program, async (folder) => {
    if (!options.drill) return prepareShell(program, variables, folder, wrapEtcdctl(cluster));
    const drillVariables = await followDrill(root, cluster, folder);
    return prepareShell(program, { ...variables, ...drillVariables }, folder, folder);
  });
}

export function getUserShell(): string {
  return process.env.SHELL || '/bin/sh';
}

/** Runs a shell until it exits. `prepare` writes its startup files to a temporary directory. */
export async function runShell(
  program: string,
  prepare: (folder: string) => ShellInvocation | Promise<ShellInvocation>,
  { cwd, onStart }: { cwd?: string; onStart?: (notify: Notify) => void } = {},
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'course-shell-'));
  try {
    const { args, env } = await prepare(folder);
    const child = spawn(program, args, { cwd, stdio: 'inherit', env: { ...process.env, ...env } });
    onStart?.((text) => {
      writeFileSync(getNoticePath(folder), formatColored(text));
      if (text) child.kill('SIGWINCH');
    });
    await once(child, 'exit');
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
