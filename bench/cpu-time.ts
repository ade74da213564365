import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmdirSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sleep } from '../platform/sleep.ts';
import { runSync } from './measure.ts';

// CPU time comes from cgroups because getrusage (and so Node's resourceUsage and /usr/bin/time)
// misses a child whose parent was killed before reaping it, which is how a sandbox exits.

const cgroupRoot = '/sys/fs/cgroup';
const cgroupVersion = existsSync(join(cgroupRoot, 'cgroup.controllers')) ? 2 : 1;
const parentCgroup = cgroupVersion === 2 ? cgroupRoot : join(cgroupRoot, 'cpuacct');
const drainTimeoutMs = 5000;
let cgroupCount = 0;

/** A Linux control group, which accounts for the CPU time of every process ever started in it. */
export class Cgroup {
  private constructor(private readonly folder: string) {}

  /** Creates an empty cgroup, or returns null if that isn't possible here. */
  static open(): Cgroup | null {
    const folder = join(parentCgroup, `${cgroupPrefix(process.pid)}${++cgroupCount}`);
    const group = new Cgroup(folder);
    try {
      mkdirSync(folder);
    } catch {
      return null;
    }
    const [program, args] = group.wrapCommand('true', []);
    if (spawnSync(program, args).status === 0) return group;
    rmdirSync(folder);
    return null;
  }

  /** Removes the cgroups left behind by a killed process. */
  static closeAllOf(pid: number): void {
    const names = existsSync(parentCgroup) ? readdirSync(parentCgroup) : [];
    for (const name of names.filter((each) => each.startsWith(cgroupPrefix(pid))))
      new Cgroup(join(parentCgroup, name)).close();
  }

  /** Wraps a command so that it runs in this cgroup. */
  wrapCommand(program: string, args: readonly string[]): [program: string, args: string[]] {
    const line = 'echo $$ >"$0/cgroup.procs" && exec "$@"';
    return ['sh', ['-c', line, this.folder, program, ...args]];
  }

  /** Returns the CPU time used so far. */
  cpuSeconds(): number {
    if (cgroupVersion === 1) return Number(this.read('cpuacct.usage')) / 1e9;
    return Number(/^usage_usec (\d+)/m.exec(this.read('cpu.stat'))![1]) / 1e6;
  }

  /** Waits for leftover processes, because a killed process takes a moment to exit. */
  waitUntilEmpty(): void {
    const deadline = performance.now() + drainTimeoutMs;
    while (this.listPids().length > 0 && performance.now() < deadline) sleep(5);
  }

  /** Kills the remaining processes and removes the cgroup. */
  close(): void {
    for (const pid of this.listPids()) sendSignal(pid, 'SIGKILL');
    this.waitUntilEmpty();
    rmdirSync(this.folder);
  }

  private listPids(): number[] {
    return this.read('cgroup.procs').split('\n').filter(Boolean).map(Number);
  }

  private read(file: string): string {
    return readFileSync(join(this.folder, file), 'utf8');
  }
}

function cgroupPrefix(pid: number): string {
  return `course-bench-${pid}-`;
}

/** Runs a command to completion and returns the CPU seconds used by it and all its descendants. */
export type CpuMeter = (
  program: string,
  args: readonly string[],
  env?: NodeJS.ProcessEnv,
) => number;

/** Returns the CPU meters that work on this machine, best first. */
export function findCpuMeters(): CpuMeter[] {
  const group = Cgroup.open();
  group?.close();
  const hasPerf = spawnSync('perf', ['stat', '-e', 'task-clock', 'true']).status === 0;
  return [...(group ? [measureWithCgroup] : []), ...(hasPerf ? [measureWithPerf] : [])];
}

const measureWithCgroup: CpuMeter = (program, args, env) => {
  const group = Cgroup.open()!;
  try {
    runSync(...group.wrapCommand(program, args), 0, env);
    group.waitUntilEmpty();
    return group.cpuSeconds();
  } finally {
    group.close();
  }
};

/** With perf, the kernel adds a child's CPU time to the command's total however the child exits. */
const measureWithPerf: CpuMeter = (program, args, env) => {
  const folder = mkdtempSync(join(tmpdir(), 'course bench '));
  const output = join(folder, 'count');
  try {
    writeFileSync(output, '');
    const perfArgs = ['stat', '-x', ',', '-o', output, '-e', 'task-clock', program, ...args];
    runSync('perf', perfArgs, 0, env);
    return Number(/^([\d.]+),msec,task-clock/m.exec(readFileSync(output, 'utf8'))![1]) / 1000;
  } finally {
    rmSync(folder, { recursive: true });
  }
};

export function sendSignal(pid: number, name: 'SIGSTOP' | 'SIGKILL'): void {
  try {
    process.kill(pid, name);
  } catch {
    // The process has already exited.
  }
}
