import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { HostAccess } from './emulate-host.ts';

/** Uses this machine without emulation, with a new home directory inside `folder`. */
export function prepareLocalHost(folder: string): HostAccess {
  const home = join(folder, 'home');
  mkdirSync(home);
  const variables = [`HOME=${home}`, `PATH=${process.env.PATH}`, `SHELL=${process.env.SHELL}`];
  return {
    home,
    commandPrefix: () => [
      'sh',
      '-c',
      'cd "$0" && exec "$@"',
      home,
      'env',
      '-i',
      ...variables,
      'LANG=en_US.UTF-8',
    ],
    getRealBinaryPath: (program) => program,
    afterInstall: () => {},
  };
}
