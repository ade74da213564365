import { execFile, spawnSync } from 'node:child_process';
import { existsSync, readlinkSync } from 'node:fs';
import { quoteShellArg } from '../../../platform/index.ts';
import type { ProcessEntry } from './process-table.ts';

/**
 * BSD `script` rejects a socket as stdin, and on macOS also a named pipe, so `cat` forwards the
 * input.
 */
const bsdScript = 'exec 3<&0; exec script -q /dev/null "$@" < <(exec cat <&3 2> /dev/null) 3<&-';

/**
 * Wraps a command in a pseudo-terminal, using `script` from util-linux or BSD. Throws if neither is
 * installed.
 */
export function withTerminal(command: readonly string[]): string[] {
  const { error, status } = spawnSync('script', ['--version'], { stdio: 'ignore' });
  if (error)
    throw new Error(
      'a terminal needs the "script" program, which isn\'t installed. Leave out -t, or install it. Its package is bsdutils on Debian and Ubuntu, and util-linux-script on Fedora',
    );
  if (status !== 0) return ['bash', '--norc', '-c', bsdScript, 'bash', ...command];
  return ['script', '-qefc', `exec ${command.map(quoteShellArg).join(' ')}`, '/dev/null'];
}

/** Sets the window size of these processes' terminal. Returns false if they don't have one yet. */
export function resizeTerminal(
  tree: readonly ProcessEntry[],
  columns: number,
  rows: number,
): boolean {
  const terminal = tree.map(findTerminal).find((path) => path !== null);
  if (!terminal) return false;
  // Redirect stdin, because the stty flag that selects a terminal differs between systems.
  execFile(
    'sh',
    ['-c', `stty rows ${+rows} cols ${+columns} < ${quoteShellArg(terminal)}`],
    () => {},
  );
  return true;
}

function findTerminal({ pid }: ProcessEntry): string | null {
  try {
    const path = existsSync('/proc/self')
      ? readlinkSync(`/proc/${pid}/fd/0`)
      : findTerminalWithPs(pid);
    return /^\/dev\/(pts\/|ttys)\d+$/.test(path) ? path : null;
  } catch {
    return null;
  }
}

function findTerminalWithPs(pid: number): string {
  const { stdout } = spawnSync('ps', ['-o', 'tty=', '-p', String(pid)], { encoding: 'utf8' });
  return `/dev/${stdout.trim()}`;
}
