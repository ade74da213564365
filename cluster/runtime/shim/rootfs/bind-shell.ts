import { existsSync, realpathSync } from 'node:fs';

const bash = '/usr/bin/bash';

/**
 * Returns the bubblewrap arguments that mount bash over the target of /bin/sh. Most images have
 * busybox's shell, which supports `[[ ]]` and `echo -e` and passes on variables with invalid names
 * such as `p-data_1`. Bash does too, but Debian's default shell doesn't.
 *
 * Each command needs this mount anew, because upgrading the default shell removes it.
 */
export function bindShell(): string[] {
  if (!existsSync(bash)) return [];
  const shellPath = realpathSync('/bin/sh');
  const bashPath = realpathSync(bash);
  return shellPath === bashPath ? [] : ['--ro-bind', bashPath, shellPath];
}
