import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';

/** A process and who has started it. */
export interface ProcessEntry {
  readonly pid: number;
  readonly parent: number;
}

/** All processes of the Pod; where there is no /proc, all that this user may see. */
export function processTable(): ProcessEntry[] {
  if (existsSync('/proc/self/stat'))
    return readdirSync('/proc')
      .filter((name) => /^\d+$/.test(name))
      .flatMap((name) => readEntry(Number(name)));
  const { stdout, status } = spawnSync('ps', ['-axo', 'pid=,ppid='], { encoding: 'utf8' });
  return status === 0 ? stdout.trim().split('\n').map(readLine) : [];
}

/** A process and all that it started, itself first. */
export function treeOf<Entry extends ProcessEntry>(root: number, table: readonly Entry[]): Entry[] {
  const tree = table.filter(({ pid }) => pid === root);
  for (const { pid } of tree) tree.push(...table.filter(({ parent }) => parent === pid));
  return tree;
}

/** What the kernel tells of a process, from its state on. Before that stands its name, which can hold anything. */
export function readStat(pid: number): string[] {
  const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
  return stat.slice(stat.lastIndexOf(')') + 2).split(' ');
}

function readEntry(pid: number): ProcessEntry[] {
  try {
    return [{ pid, parent: Number(readStat(pid)[1]) }];
  } catch {
    // It has ended since.
    return [];
  }
}

function readLine(line: string): ProcessEntry {
  const [pid, parent] = line.trim().split(/\s+/).map(Number);
  return { pid: pid!, parent: parent! };
}
