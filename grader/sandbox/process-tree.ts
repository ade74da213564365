import { existsSync, readdirSync, readFileSync } from 'node:fs';

/** The CPU usage of a process tree, as reported by the kernel. */
export interface TreeUsage {
  /** The total CPU time used since the previous sample. */
  readonly cpuMs: number;
  /** True if all the processes are sleeping. */
  readonly asleep: boolean;
}

/** The length of a /proc clock tick. It is 100 Hz on every Linux that Node runs on. */
const tickMs = 10;
/**
 * Look for new descendants only once in this many samples, because it can mean reading all of
 * /proc.
 */
const rescanInterval = 20;

/**
 * Measures a process and its descendants through /proc. CPU time used before construction doesn't
 * count.
 */
export class ProcessTree {
  private pids: number[];
  private sampleCount = 0;
  private usedMs = 0;

  constructor(
    private readonly root: number,
    private readonly kernelListsChildren = canListChildren(),
  ) {
    this.pids = [root];
    this.sample();
  }

  /**
   * Returns the usage since the previous sample, or null if there is no /proc or all the processes
   * have exited.
   */
  sample(): TreeUsage | null {
    if (this.sampleCount++ % rescanInterval === 0)
      this.pids = [this.root, ...listDescendants(this.root, this.kernelListsChildren)];
    const stats = this.pids.map(readStat).filter((stat) => stat !== null);
    if (stats.length === 0) return null;
    const usedMs = stats.reduce((sum, { cpuMs }) => sum + cpuMs, 0);
    const cpuMs = Math.max(0, usedMs - this.usedMs);
    this.usedMs = usedMs;
    return { cpuMs, asleep: stats.every(({ state }) => state === 'S') };
  }
}

/** Returns the pids of the descendants with this command name. Empty without /proc. */
export function findDescendantsByName(parent: number, name: string): number[] {
  return listDescendants(parent).filter((pid) => readStat(pid)?.name === name);
}

/**
 * Returns the pids of all descendants. Empty without /proc. If the kernel doesn't list children,
 * this scans all of /proc.
 */
export function listDescendants(root: number, kernelListsChildren = canListChildren()): number[] {
  const tree = [root];
  const childrenByParent = kernelListsChildren ? null : groupByParent();
  for (const parent of tree)
    tree.push(...(childrenByParent ? (childrenByParent.get(parent) ?? []) : listChildren(parent)));
  return tree.slice(1);
}

/**
 * Returns whether one of our own threads is sleeping. Also true if the kernel doesn't report it.
 */
export function isThreadAsleep(id: number): boolean {
  const stat = id === 0 ? null : parseStat(`/proc/self/task/${id}/stat`);
  return stat === null || stat.state === 'S';
}

interface Stat {
  /** The command name, truncated to 15 characters. */
  readonly name: string;
  readonly state: string;
  readonly parent: number;
  readonly cpuMs: number;
  /** The CPU time of its children that have exited. */
  readonly childrenCpuMs: number;
}

/** Returns null if there's no /proc, or the process has exited. */
export function readStat(pid: number): Stat | null {
  return parseStat(`/proc/${pid}/stat`);
}

/**
 * Parses a /proc stat file. The command name is in parentheses and can contain anything, so fields
 * are counted from the last `)`.
 */
function parseStat(path: string): Stat | null {
  try {
    const text = readFileSync(path, 'latin1');
    const end = text.lastIndexOf(')');
    const name = text.slice(text.indexOf('(') + 1, end);
    const fields = text.slice(end + 2).split(' ');
    const [state, parent] = fields;
    const sumMs = (user: number) => (Number(fields[user]) + Number(fields[user + 1])) * tickMs;
    return {
      name,
      state: state!,
      parent: Number(parent),
      cpuMs: sumMs(11),
      childrenCpuMs: sumMs(13),
    };
  } catch {
    return null;
  }
}

let hasChildrenFile: boolean | undefined;

function canListChildren(): boolean {
  hasChildrenFile ??= existsSync('/proc/thread-self/children');
  return hasChildrenFile;
}

/** Returns a process's direct children. The kernel lists them per thread. */
function listChildren(pid: number): number[] {
  try {
    const threads = readdirSync(`/proc/${pid}/task`);
    return threads.flatMap((thread) =>
      parsePids(readFileSync(`/proc/${pid}/task/${thread}/children`, 'latin1').split(' ')),
    );
  } catch {
    return [];
  }
}

/** Maps each pid to its children by scanning all of /proc. */
function groupByParent(): Map<number, number[]> {
  const children = new Map<number, number[]>();
  for (const pid of listAllPids()) {
    const parent = readStat(pid)?.parent ?? 0;
    children.set(parent, [...(children.get(parent) ?? []), pid]);
  }
  return children;
}

function listAllPids(): number[] {
  try {
    return parsePids(readdirSync('/proc'));
  } catch {
    return [];
  }
}

function parsePids(texts: readonly string[]): number[] {
  return texts.map(Number).filter((number) => Number.isInteger(number) && number > 0);
}
