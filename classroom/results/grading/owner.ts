import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';

/**
 * Returns this process's id as a job owner. It includes the start time, so that other processes can
 * check whether it's alive even if its pid is reused.
 */
export function getOwnerId(): string {
  return `${hostname()} ${process.pid} ${getStartTime(process.pid) ?? '?'}`;
}

/**
 * Returns whether an owner's process may still be alive. Always true for another machine, where
 * only the lease can tell.
 */
export function isOwnerAlive(owner: string): boolean {
  const [host, pid, start] = owner.split(' ');
  if (host !== hostname()) return true;
  return start === '?' ? isRunning(Number(pid)) : getStartTime(Number(pid)) === start;
}

/**
 * Returns a process's start time in clock ticks, or null if it isn't running or the time is
 * unavailable.
 */
function getStartTime(pid: number): string | null {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The state is the first field after the parenthesized name. Z is a zombie, which has already
    // exited.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return fields[0] === 'Z' ? null : (fields[19] ?? null);
  } catch (error) {
    // /proc may also hide other users' processes.
    if (/ENOENT|ESRCH|EACCES|EPERM/.test((error as NodeJS.ErrnoException).code ?? '')) return null;
    throw error;
  }
}

function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    // At worst, another user's job is graded twice.
    return false;
  }
}
