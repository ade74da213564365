import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import type { Usage } from '../machine.ts';
import { type ProcessEntry, processTable, readStat, treeOf } from '../shim/process-table.ts';

/** What a process of a Pod uses. Memory that it shares with others does not count, and its children that have ended do. */
export interface ProcessUsage extends ProcessEntry, Usage {
  /** Its number in its Pod. */
  readonly inner: number;
}

/** Gives a process of this computer and all that it started. */
export type ReadTree = (root: number) => ProcessUsage[];

/** The way to look at processes, for one look at many Pods. */
export function openProcesses(): ReadTree {
  if (!existsSync('/proc/self/stat')) {
    const table = askPs();
    return (root) => treeOf(root, table);
  }
  if (existsSync(`/proc/self/task/${process.pid}/children`))
    return (root) => listTree(root).flatMap(readUsage);
  // Not every kernel tells the children of a process.
  const table = processTable();
  return (root) => treeOf(root, table).flatMap(({ pid }) => readUsage(pid));
}

/** Only the Pods' own processes are read: this computer can have thousands. */
function listTree(root: number): number[] {
  const tree = [root];
  for (const pid of tree) tree.push(...listChildren(pid));
  return tree;
}

/** Each thread has the children that it has started. */
function listChildren(pid: number): number[] {
  const folder = `/proc/${pid}/task`;
  return readOr(() => readdirSync(folder), []).flatMap((thread) => {
    const text = readOr(() => readFileSync(`${folder}/${thread}/children`, 'latin1'), '');
    return text.split(' ').filter(Boolean).map(Number);
  });
}

function readUsage(pid: number): ProcessUsage[] {
  return readOr(() => {
    const fields = readStat(pid);
    const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
    const status = readFileSync(`/proc/${pid}/status`, 'latin1');
    const sizes = Array.from(status.matchAll(/^Rss(?:Anon|Shmem):\s+(\d+) kB/gm), ([, kB]) => kB);
    // Its numbers, from the outermost space of processes to its own.
    const inner = /^NSpid:.*?(\d+)$/m.exec(status)?.[1] ?? pid;
    return [
      {
        pid,
        parent: Number(fields[1]),
        inner: Number(inner),
        cpuSeconds: ticks / 100,
        memoryBytes: sizes.reduce((sum, kB) => sum + Number(kB) * 1024, 0),
      },
    ];
  }, []);
}

/** It can have ended since it was found. */
function readOr<T>(read: () => T, otherwise: T): T {
  try {
    return read();
  } catch {
    return otherwise;
  }
}

function askPs(): ProcessUsage[] {
  const { stdout, status } = spawnSync('ps', ['-axo', 'pid=,ppid=,rss=,time='], {
    encoding: 'utf8',
  });
  if (status !== 0) return [];
  return stdout
    .trim()
    .split('\n')
    .map((line) => {
      const [pid, parent, rss, time] = line.trim().split(/\s+/);
      const cpuSeconds = time!.split(':').reduce((sum, part) => sum * 60 + Number(part), 0);
      return {
        pid: Number(pid),
        parent: Number(parent),
        inner: Number(pid),
        cpuSeconds,
        memoryBytes: Number(rss) * 1024,
      };
    });
}
