import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Login } from './imitate-computer.ts';

/** This computer as it is, with a new home in an empty folder. */
export function prepareThisComputer(folder: string): Login {
  const home = join(folder, 'home');
  mkdirSync(home);
  const variables = [`HOME=${home}`, `PATH=${process.env.PATH}`, `SHELL=${process.env.SHELL}`];
  return {
    home,
    command: () => [
      'sh',
      '-c',
      'cd "$0" && exec "$@"',
      home,
      'env',
      '-i',
      ...variables,
      'LANG=en_US.UTF-8',
    ],
    borrow: (program) => program,
    adapt: () => {},
  };
}
