// CPU time comes from cgroups because getrusage (and so Node's resourceUsage and /usr/bin/time)
// misses a daemon, and a child whose parent was killed before reaping it, which is how a sandbox
// exits.
import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmdirSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { sleep } from '../../platform/sleep.ts';

const drainTimeoutMs = 5000;
let cgroupCount = 0;

/** A Linux control group, which accounts for the CPU time of every process ever started in it. */
export class Cgroup {
  private constructor(private readonly folder: string) {}

  /**
   * Creates an empty cgroup inside this process's own. Returns null if that isn't possible here.
   * `closeAllOf(owner)` will find it.
   */
  static open(owner: number = process.pid): Cgroup | null {
    const parent = findOwnCgroup();
    if (!parent) return null;
    const folder = join(parent, `${getPrefix(owner)}${process.pid}-${++cgroupCount}`);
    try {
      mkdirSync(folder);
    } catch {
      return null;
    }
    const group = new Cgroup(folder);
    // Some systems let us create a cgroup, but not move a process into it.
    if (spawnSync(...group.wrapCommand('true', [])).status === 0) return group;
    rmdirSync(folder);
    return null;
  }

  /** Returns the cgroups that this process, or a child of it, has opened for `owner`. */
  static listAllOf(owner: number): Cgroup[] {
    const parent = findOwnCgroup();
    if (!parent) return [];
    return readdirSync(parent)
      .filter((name) => name.startsWith(getPrefix(owner)))
      .map((name) => new Cgroup(join(parent, name)));
  }

  /** Removes the cgroups of `owner`, and kills whatever still runs in them. */
  static closeAllOf(owner: number): void {
    for (const group of Cgroup.listAllOf(owner)) group.close();
  }

  /** Moves this process into the cgroup. Its future children start there too. */
  enter(): void {
    writeFileSync(join(this.folder, 'cgroup.procs'), String(process.pid));
  }

  /** Wraps a command so that it runs in this cgroup. */
  wrapCommand(program: string, args: readonly string[]): [program: string, args: string[]] {
    const line = 'echo $$ >"$0/cgroup.procs" && exec "$@"';
    return ['sh', ['-c', line, this.folder, program, ...args]];
  }

  /** Returns the CPU time used so far. */
  cpuSeconds(): number {
    return Number(/^usage_usec (\d+)/m.exec(this.read('cpu.stat'))![1]) / 1e6;
  }

  listPids(): number[] {
    return this.read('cgroup.procs').split('\n').filter(Boolean).map(Number);
  }

  /** Waits for leftover processes, because a killed process takes a moment to exit. */
  waitUntilEmpty(): void {
    const deadline = performance.now() + drainTimeoutMs;
    while (this.read('cgroup.events').includes('populated 1') && performance.now() < deadline)
      sleep(5);
  }

  /** Kills the remaining processes, and removes the cgroup with those inside it. */
  close(): void {
    for (const pid of this.listPids()) sendSignal(pid, 'SIGKILL');
    for (const entry of readdirSync(this.folder, { withFileTypes: true })) {
      if (entry.isDirectory()) new Cgroup(join(this.folder, entry.name)).close();
    }
    this.waitUntilEmpty();
    rmdirSync(this.folder);
  }

  private read(file: string): string {
    return readFileSync(join(this.folder, file), 'utf8');
  }
}

/** Returns the directory of this process's cgroup, if the system has cgroups of version 2. */
function findOwnCgroup(): string | undefined {
  if (!existsSync('/proc/self/cgroup')) return undefined;
  const mountPoint = /^\S+ (\S+) cgroup2 /m.exec(readFileSync('/proc/self/mounts', 'utf8'))?.[1];
  const path = /^0::(.*)/m.exec(readFileSync('/proc/self/cgroup', 'utf8'))?.[1];
  const folder = mountPoint && path && join(mountPoint, path);
  return folder && existsSync(folder) ? folder : undefined;
}

function getPrefix(owner: number): string {
  return `course-${owner}-`;
}

/** Sends a signal to a process that may already have exited. */
export function sendSignal(pid: number, name: 'SIGSTOP' | 'SIGKILL'): void {
  try {
    process.kill(pid, name);
  } catch {
    // The process has already exited.
  }
}
