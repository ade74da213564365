import { existsSync, realpathSync } from 'node:fs';

const bash = '/usr/bin/bash';

/**
 * The shell of busybox, which most images have, knows `[[ ]]` and `echo -e`, and hands on variables that it cannot name, such as
 * `p-data_1`. That of Debian does not, and bash does. So bash lies over the file to which /bin/sh leads.
 */
export function bindShell(): string[] {
  if (!existsSync(bash)) return [];
  const [own, wanted] = [realpathSync('/bin/sh'), realpathSync(bash)];
  return own === wanted ? [] : ['--ro-bind', wanted, own];
}
