import { constants } from 'node:os';
import { isWindows } from '../platform/index.ts';

const { SIGHUP } = constants.signals;

/**
 * Terminates the process as an unhandled SIGHUP would. A normal exit tries to restore the closed
 * terminal, which makes Node 20 abort and leave a 100 MB core file.
 */
export function exitWithSighup(): never {
  process.removeAllListeners('SIGHUP');
  if (!isWindows) process.kill(process.pid, 'SIGHUP');
  process.exit(128 + SIGHUP);
}
