import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { quoteShellArg } from '../../../../platform/index.ts';
import { formatExports } from '../environment.ts';
import { isInstalled } from '../installed-programs.ts';
import { execWrappedProgram } from '../wrap-etcdctl.ts';
import { formatFishConnect, prepareShell, type ShellSetup } from './prepare-shell.ts';

/**
 * Writes wrappers that connect a shell which the user starts inside ours, as with `exec zsh`. Its
 * startup files could otherwise select another cluster. `getHook` returns a shell's last commands.
 */
export function wrapShells(
  binDir: string,
  outer: ShellSetup,
  getHook: (shell: string) => string,
): void {
  for (const shell of ['bash', 'zsh', 'fish'].filter(isInstalled)) {
    const folder = join(outer.folder, `nested-${shell}`);
    mkdirSync(folder);
    const setup = { ...outer, folder, input: '/dev/tty', onConnected: getHook(shell) };
    // Our directory for fish only works once.
    const invocation =
      shell === 'fish' ? { args: ['-C', formatFishConnect(setup)] } : prepareShell(shell, setup);
    const { args = [], env = {} } = invocation ?? {};
    const script = `#!/bin/sh
if [ $# = 0 ] && [ -t 0 ] && [ "$COURSE_SHELL" = ${quoteShellArg(outer.folder)} ]; then
  ${formatExports(env).join('; ')}
  set -- ${args.map(quoteShellArg).join(' ')}
fi
${execWrappedProgram}`;
    writeFileSync(join(binDir, shell), script, { mode: 0o755 });
  }
}
