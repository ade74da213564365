import { constants } from 'node:os';
import { isWindows } from '../platform/index.ts';

const { SIGHUP } = constants.signals;

/**
 * Ends this process as one that does not listen when its terminal is closed. An ordinary exit would want to give that terminal
 * back: Node 20 aborts then, and leaves a core file of 100 MB.
 */
export function hangUp(): never {
  process.removeAllListeners('SIGHUP');
  if (!isWindows) process.kill(process.pid, 'SIGHUP');
  process.exit(128 + SIGHUP);
}
