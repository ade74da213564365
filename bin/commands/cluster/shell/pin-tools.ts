import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { quoteShellArg } from '../../../../platform/index.ts';
import { t } from '../../../../text/messages.ts';
import { formatExports, type Variables } from '../environment.ts';
import { isInstalled } from '../installed-programs.ts';
import { execWrappedProgram } from '../wrap-etcdctl.ts';

export const pinnedTools: readonly string[] = ['kubectl', 'helm', 'etcdctl'];

/**
 * Returns code that sets the variables again. It allows the two changes to KUBECONFIG that lessons
 * ask for: adding another workspace's cluster, and switching to the real apiserver.
 */
export function formatPin({ KUBECONFIG = '', ...others }: Variables, shell = 'sh'): string {
  const own = quoteShellArg(KUBECONFIG);
  const added = ':*/.course/cluster/kubeconfig';
  const real = '*/.course/cluster/real.kubeconfig';
  const pin =
    shell === 'fish'
      ? `switch "$KUBECONFIG"; case ${own}'${added}' '${real}'; case '*'; export KUBECONFIG=${own}; end`
      : `case \${KUBECONFIG-} in ${own}${added}|${real}) ;; *) export KUBECONFIG=${own}; esac`;
  return [pin, ...formatExports(others)].join('; ');
}

/**
 * Writes wrappers that set the variables again on each call, because a shell started inside ours
 * reads the user's files without our hooks. Returns their directory. If cluster shells are nested,
 * COURSE_SHELL is the innermost one's folder, and only its wrappers apply. Another kubeconfig for
 * the same server, such as one for testing RBAC, is left alone.
 */
export function pinTools(variables: Variables, folder: string): string {
  const note = t('This shell ignores your KUBECONFIG. To use another file, pass --kubeconfig.');
  const script = `#!/bin/sh
list_servers() (IFS=:; cat /dev/null $1 2>/dev/null | tr -d ' "' | sort -u | grep server:)
if [ "$COURSE_SHELL" = ${quoteShellArg(folder)} ]; then
  given=$KUBECONFIG
  ${formatPin(variables)}
  if [ "$KUBECONFIG" != "$given" ]; then
    ours=$(list_servers "$KUBECONFIG") && [ "$(list_servers "$given")" = "$ours" ] &&
      KUBECONFIG=$given || echo ${quoteShellArg(note)} >&2
  fi
fi
${execWrappedProgram}`;
  const binDir = join(folder, 'bin');
  mkdirSync(binDir);
  for (const tool of pinnedTools.filter(isInstalled))
    writeFileSync(join(binDir, tool), script, { mode: 0o755 });
  return binDir;
}
