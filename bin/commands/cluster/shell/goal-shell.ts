import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter } from 'node:path';
import { parse } from 'yaml';
import { restoreEditor } from '../../../../learner/index.ts';
import { formatColored, isScreenReader } from '../../../terminal.ts';
import { requireCluster } from '../current-cluster.ts';
import { getShellVariables } from '../environment.ts';
import type { LiveGoal } from '../goal/open-goal.ts';
import { renderMarkdown } from '../goal/wording.ts';
import { isInstalled } from '../installed-programs.ts';
import { wrapEtcdctl } from '../wrap-etcdctl.ts';
import type { GoalNotices } from './goal-notices.ts';
import { getUserShell, runShell } from './run-shell.ts';

/** Runs a shell that shows `briefing` and `notices`, and where kubectl uses the goal's namespace. */
export async function runGoalShell(
  { goal, host: { workspace, root } }: LiveGoal,
  briefing: string,
  notices: GoalNotices,
): Promise<void> {
  const cluster = await requireCluster({ workspace }, root);
  const variables = {
    ...(await getShellVariables(cluster)),
    KUBECONFIG: overlayNamespace(cluster.kubeconfig, goal.namespace ?? goal.name),
  };
  // Only these three shells can print a notice while they wait for a command.
  const keepsShell = /(^|\/)(bash|zsh|fish)$/.test(getUserShell()) || !isInstalled('bash');
  const program = keepsShell ? getUserShell() : 'bash';
  // Scrolling clears the screen without erasing the learner's earlier commands.
  const clear = isScreenReader(process.env) ? '' : `${'\n'.repeat(process.stdout.rows)}\u001b[H`;
  await runShell(program, {
    variables,
    // `kubectl edit` would fall back to vi, which doesn't show how to exit.
    defaults: !restoreEditor(process.env).EDITOR && isInstalled('nano') ? { EDITOR: 'nano' } : {},
    wrapTools: () => wrapEtcdctl(cluster),
    greeting: clear + formatColored(renderMarkdown(briefing)),
    cwd: workspace,
    notices,
  });
}

/**
 * Returns a KUBECONFIG whose first file overrides only the current context's namespace, so other
 * shells aren't affected. That file is kept, because `kubectl config` adds new entries to it.
 */
function overlayNamespace(kubeconfig: string, namespace: string): string {
  const path = `${kubeconfig}-goal-${namespace}`;
  const base = readKubeconfig(kubeconfig);
  const overlay = readKubeconfig(path);
  const name = base['current-context'];
  const current = base.contexts?.find((entry) => entry.name === name);
  const others = overlay.contexts?.filter((entry) => entry.name !== name) ?? [];
  const contexts = [{ name, context: { ...current?.context, namespace } }, ...others];
  writeFileSync(path, JSON.stringify({ ...overlay, 'current-context': name, contexts }), {
    mode: 0o600,
  });
  return [path, kubeconfig].join(delimiter);
}

interface Kubeconfig {
  readonly 'current-context'?: string;
  readonly contexts?: readonly { readonly name: string; readonly context: object }[] | null;
}

function readKubeconfig(path: string): Kubeconfig {
  return (existsSync(path) && parse(readFileSync(path, 'utf8'))) || {};
}
