import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';

/** A process and its parent's PID. */
export interface ProcessEntry {
  readonly pid: number;
  readonly parent: number;
}

/** Lists all processes in the Pod or, without /proc, all that this user can see. */
export function listProcesses(): ProcessEntry[] {
  if (existsSync('/proc/self/stat'))
    return readdirSync('/proc')
      .filter((name) => /^\d+$/.test(name))
      .flatMap((name) => readEntry(Number(name)));
  const { stdout, status } = spawnSync('ps', ['-axo', 'pid=,ppid='], { encoding: 'utf8' });
  return status === 0 ? stdout.trim().split('\n').map(parsePsLine) : [];
}

/** Returns a process followed by all its descendants. */
export function getProcessTree<Entry extends ProcessEntry>(
  root: number,
  table: readonly Entry[],
): Entry[] {
  const tree = table.filter(({ pid }) => pid === root);
  for (const { pid } of tree) tree.push(...table.filter(({ parent }) => parent === pid));
  return tree;
}

/**
 * Returns the fields of /proc/PID/stat, starting with the state. The name before it may contain any
 * character.
 */
export function readStat(pid: number): string[] {
  const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
  return stat.slice(stat.lastIndexOf(')') + 2).split(' ');
}

function readEntry(pid: number): ProcessEntry[] {
  try {
    return [{ pid, parent: Number(readStat(pid)[1]) }];
  } catch {
    // The process has exited in the meantime.
    return [];
  }
}

function parsePsLine(line: string): ProcessEntry {
  const [pid, parent] = line.trim().split(/\s+/).map(Number);
  return { pid: pid!, parent: parent! };
}
