import { execFile, spawnSync } from 'node:child_process';
import { existsSync, readlinkSync } from 'node:fs';
import { quoteWord } from '../../../platform/index.ts';
import type { ProcessEntry } from './process-table.ts';

/** BSD's `script` refuses a socket as its input, and on macOS a named pipe, too. So `cat` passes the input on. */
const bsdScript = 'exec 3<&0; exec script -q /dev/null "$@" < <(exec cat <&3 2> /dev/null) 3<&-';

/** A command with a terminal of its own around it: `script` of util-linux, or that of BSD. Throws if there is neither. */
export function withTerminal(command: readonly string[]): string[] {
  const { error, status } = spawnSync('script', ['--version'], { stdio: 'ignore' });
  if (error)
    throw new Error(
      'a terminal needs the "script" program, which isn\'t installed. Leave out -t, or install it: sudo apt install bsdutils',
    );
  if (status !== 0) return ['bash', '--norc', '-c', bsdScript, 'bash', ...command];
  return ['script', '-qefc', `exec ${command.map(quoteWord).join(' ')}`, '/dev/null'];
}

/** Tells the terminal in which these processes run how large its window is. False when they have none yet. */
export function resizeTerminal(
  tree: readonly ProcessEntry[],
  columns: number,
  rows: number,
): boolean {
  const terminal = tree.map(terminalOf).find((path) => path !== null);
  if (!terminal) return false;
  // The flag that names a terminal differs between systems.
  execFile('sh', ['-c', `stty rows ${+rows} cols ${+columns} < ${quoteWord(terminal)}`], () => {});
  return true;
}

function terminalOf({ pid }: ProcessEntry): string | null {
  try {
    const path = existsSync('/proc/self') ? readlinkSync(`/proc/${pid}/fd/0`) : askPs(pid);
    return /^\/dev\/(pts\/|ttys)\d+$/.test(path) ? path : null;
  } catch {
    return null;
  }
}

function askPs(pid: number): string {
  const { stdout } = spawnSync('ps', ['-o', 'tty=', '-p', String(pid)], { encoding: 'utf8' });
  return `/dev/${stdout.trim()}`;
}
