import { execFileSync } from 'node:child_process';
import { fstatSync, readFileSync } from 'node:fs';
import { isWindows } from '../platform/index.ts';

const signalDelayMs = 50;

/** Waits long enough for a signal that was just sent to arrive, and for the handlers of pending signals to run. */
export function waitForSignals(): Promise<void> {
  // A timer that expired during a stop fires before the signal handlers do, hence the extra turn.
  return new Promise((resolve) => setTimeout(() => setImmediate(resolve), signalDelayMs));
}

/**
 * Returns whether the shell has given the terminal at this descriptor to another job. Returns false
 * if the system can't tell us.
 */
export function isInBackground(fd: number): boolean {
  try {
    const [group = 0, foreground = 0] = isWindows ? [] : readProcessGroups(fd);
    return group > 0 && foreground > 0 && group !== foreground;
  } catch {
    return false;
  }
}

/** Returns the ids of our process group and of the terminal's foreground group. */
function readProcessGroups(fd: number): number[] {
  const terminal = fstatSync(fd);
  if (!terminal.isCharacterDevice()) return [];
  if (process.platform !== 'linux') {
    const args = ['-o', 'pgid=', '-o', 'tpgid=', '-p', String(process.pid)];
    return execFileSync('ps', args, { stdio: 'pipe' }).toString().trim().split(/\s+/).map(Number);
  }
  const stat = readFileSync('/proc/self/stat', 'utf8');
  const [, , group, , device, foreground] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return Number(device) === terminal.rdev ? [Number(group), Number(foreground)] : [];
}

/**
 * Stops the whole job, because the shell only notices if our parent `npx` stops too. Resolves after
 * `fg` or `bg`.
 */
export async function stopJob(signal: 'SIGTSTP' | 'SIGTTOU'): Promise<void> {
  process.off('exit', terminateInBackground).on('exit', terminateInBackground);
  process.kill(0, signal);
  await waitForSignals();
}

/**
 * Stops the job again after each `bg`, as Vim does, until it's in the foreground or `isExiting`
 * returns true (after `kill %1`, for example).
 */
export async function waitForForeground(fd: number, isExiting = () => false): Promise<void> {
  while (!isExiting() && isInBackground(fd)) await stopJob('SIGTTOU');
}

/** On an ordinary exit, Node resets the terminal, which would stop a killed background job once more. */
function terminateInBackground(): void {
  if (!isInBackground(process.stdin.fd)) return;
  process.removeAllListeners('SIGTERM');
  process.kill(process.pid, 'SIGTERM');
}
