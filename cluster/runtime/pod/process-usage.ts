import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import type { Usage } from '../machine.ts';
import {
  getProcessTree,
  listProcesses,
  type ProcessEntry,
  readStat,
} from '../shim/process-table.ts';

/**
 * The resource usage of a process in a Pod. It excludes memory shared with other processes, and
 * includes children that have exited.
 */
export interface ProcessUsage extends ProcessEntry, Usage {
  /** The PID inside the Pod. */
  readonly podPid: number;
}

/** Returns a host process and all its descendants. */
export type ReadTree = (root: number) => ProcessUsage[];

/** Creates a reader for process trees, to be used for one measurement of many Pods. */
export function createTreeReader(): ReadTree {
  if (!existsSync('/proc/self/stat')) {
    const table = readUsageFromPs();
    return (root) => getProcessTree(root, table);
  }
  if (existsSync(`/proc/self/task/${process.pid}/children`))
    return (root) => listTree(root).flatMap(readUsage);
  // Not every kernel provides the `children` file.
  const table = listProcesses();
  return (root) => getProcessTree(root, table).flatMap(({ pid }) => readUsage(pid));
}

/** Walks only the Pod's own processes, because the host may have thousands. */
function listTree(root: number): number[] {
  const tree = [root];
  for (const pid of tree) tree.push(...listChildren(pid));
  return tree;
}

/** Children are listed under the thread that started them. */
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
    // NSpid lists the PIDs on the host, in the Pod and in the container.
    const podPid = /^NSpid:\t\d+\t(\d+)/m.exec(status)?.[1] ?? pid;
    return [
      {
        pid,
        parent: Number(fields[1]),
        podPid: Number(podPid),
        cpuSeconds: ticks / 100,
        memoryBytes: sizes.reduce((sum, kB) => sum + Number(kB) * 1024, 0),
      },
    ];
  }, []);
}

/**
 * Returns how much these processes and their exited children have written, to files or anywhere
 * else. Infinity if the host doesn't say.
 */
export function readWrittenBytes(pids: readonly number[]): number {
  const counts = pids.flatMap((pid) =>
    readOr(
      () => [Number(/^wchar: (\d+)/m.exec(readFileSync(`/proc/${pid}/io`, 'latin1'))![1])],
      [],
    ),
  );
  return counts.length > 0 ? counts.reduce((sum, count) => sum + count) : Infinity;
}

/** A process may have exited, or a file been deleted, since it was listed. */
export function readOr<T>(read: () => T, fallback: T): T {
  try {
    return read();
  } catch {
    return fallback;
  }
}

function readUsageFromPs(): ProcessUsage[] {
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
        podPid: Number(pid),
        cpuSeconds,
        memoryBytes: Number(rss) * 1024,
      };
    });
}
