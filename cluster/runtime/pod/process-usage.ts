import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import {
  getProcessTree,
  listProcesses,
  type ProcessEntry,
  readStat,
} from '../shim/process-table.ts';

/** A process in a Pod. */
export interface ProcessUsage extends ProcessEntry {
  /** The PID inside the Pod. */
  readonly podPid: number;
  /** Includes children that have exited. */
  readonly cpuSeconds: number;
  /** Resident memory without mapped files. Pages that other processes share count in full. */
  readonly residentBytes: number;
  readonly pageFaults?: number;
}

/**
 * Between vfork and exec, a child reports all of its parent's memory as its own. It takes hardly any
 * page faults there, while a child with its own address space takes about twenty right away.
 */
const minOwnPageFaults = 10;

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
    // NSpid lists the PIDs on the host, in the Pod and in the container.
    const podPid = /^NSpid:\t\d+\t(\d+)/m.exec(status)?.[1] ?? pid;
    return [
      {
        pid,
        parent: Number(fields[1]),
        podPid: Number(podPid),
        cpuSeconds: ticks / 100,
        pageFaults: Number(fields[7]),
        residentBytes: parseBytes(status, 'RssAnon') + parseBytes(status, 'RssShmem'),
      },
    ];
  }, []);
}

/** Returns an upper bound for `readMemoryBytes` that costs nothing more to read. */
export function sumResidentBytes(processes: readonly ProcessUsage[]): number {
  return processes.reduce((sum, { residentBytes }) => sum + residentBytes, 0);
}

/**
 * Returns the memory that these processes use, counting a shared page once, as a cgroup does. It
 * adds up their proportional set sizes (PSS), for which Linux has to walk their page tables.
 */
export function readMemoryBytes(processes: readonly ProcessUsage[]): number {
  if (!existsSync('/proc/self/stat')) return sumResidentBytes(processes);
  const shares = processes.map(readProportionalBytes);
  let total = 0;
  let largestAnon = 0;
  let largestSegments = 0;
  for (const [index, { pid }] of processes.entries()) {
    const status = readProcFile(pid, 'status');
    const anon = parseBytes(status, 'RssAnon');
    const segments = parseBytes(status, 'RssShmem');
    const share = shares[index];
    // A process that has exited or called exec since it was read has left its share to the others.
    total += share === undefined ? anon : Math.min(share, anon + segments);
    // Without PSS, assume that the processes map the same segments, as a database's do.
    if (share === undefined) largestSegments = Math.max(largestSegments, segments);
    largestAnon = Math.max(largestAnon, anon);
  }
  // Short-lived children mustn't hide their parent's leak by taking shares of it.
  return Math.max(total + largestSegments, largestAnon);
}

/** Returns undefined before Linux 5.3, or without permission to trace the process. */
function readProportionalBytes({ pid, pageFaults = 0 }: ProcessUsage): number | undefined {
  const rollup = readProcFile(pid, 'smaps_rollup');
  if (!rollup.includes('Pss_Anon:')) return undefined;
  if (pageFaults < minOwnPageFaults) return 0;
  return parseBytes(rollup, 'Pss_Anon') + parseBytes(rollup, 'Pss_Shmem');
}

function readProcFile(pid: number, name: string): string {
  return readOr(() => readFileSync(`/proc/${pid}/${name}`, 'latin1'), '');
}

/** Parses a line such as `RssAnon: 12 kB`. Returns 0 if there is none. */
function parseBytes(text: string, field: string): number {
  return Number(new RegExp(`^${field}:\\s+(\\d+) kB`, 'm').exec(text)?.[1] ?? 0) * 1024;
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
        residentBytes: Number(rss) * 1024,
      };
    });
}
