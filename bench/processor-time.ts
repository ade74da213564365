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
import { runToEnd } from './measure.ts';

// getrusage, and so node's resourceUsage and /usr/bin/time, miss a child whose parent was killed before it waited for it.
// That is how a box ends.

const controlGroups = '/sys/fs/cgroup';
const version = existsSync(join(controlGroups, 'cgroup.controllers')) ? 2 : 1;
const parent = version === 2 ? controlGroups : join(controlGroups, 'cpuacct');
const patience = 5000;
let opened = 0;

/** A control group of Linux: it counts the processor time of all that was ever started in it. */
export class ProcessGroup {
  private constructor(private readonly folder: string) {}

  /** A new, empty group; null where none can be made. */
  static open(): ProcessGroup | null {
    const folder = join(parent, `${namesOf(process.pid)}${++opened}`);
    const group = new ProcessGroup(folder);
    try {
      mkdirSync(folder);
    } catch {
      return null;
    }
    const [program, args] = group.enter('true', []);
    if (spawnSync(program, args).status === 0) return group;
    rmdirSync(folder);
    return null;
  }

  /** Closes what a process that was killed has left open. */
  static closeAllOf(pid: number): void {
    const left = existsSync(parent) ? readdirSync(parent) : [];
    for (const name of left.filter((each) => each.startsWith(namesOf(pid))))
      new ProcessGroup(join(parent, name)).close();
  }

  /** The command that runs another one in this group. */
  enter(program: string, args: readonly string[]): [program: string, args: string[]] {
    const line = 'echo $$ >"$0/cgroup.procs" && exec "$@"';
    return ['sh', ['-c', line, this.folder, program, ...args]];
  }

  /** The processor time used so far. */
  seconds(): number {
    if (version === 1) return Number(this.read('cpuacct.usage')) / 1e9;
    return Number(/^usage_usec (\d+)/m.exec(this.read('cpu.stat'))![1]) / 1e6;
  }

  /** Waits for what a command left behind: a killed process takes a moment to go. */
  waitUntilEmpty(): void {
    const end = performance.now() + patience;
    while (this.processes().length > 0 && performance.now() < end) sleep(5);
  }

  /** Kills what still runs in the group, and removes it. */
  close(): void {
    for (const id of this.processes()) signal(id, 'SIGKILL');
    this.waitUntilEmpty();
    rmdirSync(this.folder);
  }

  private processes(): number[] {
    return this.read('cgroup.procs').split('\n').filter(Boolean).map(Number);
  }

  private read(file: string): string {
    return readFileSync(join(this.folder, file), 'utf8');
  }
}

function namesOf(pid: number): string {
  return `course-bench-${pid}-`;
}

/** Runs a command to its end; gives seconds of processor time. */
type Count = (program: string, args: readonly string[], env?: NodeJS.ProcessEnv) => number;

/** What can tell the seconds of processor time of a command and of all that it starts here, the best first. */
export function findCounters(): Count[] {
  const group = ProcessGroup.open();
  group?.close();
  const perf = spawnSync('perf', ['stat', '-e', 'task-clock', 'true']).status === 0;
  return [...(group ? [countInGroup] : []), ...(perf ? [countByPerf] : [])];
}

const countInGroup: Count = (program, args, env) => {
  const group = ProcessGroup.open()!;
  try {
    runToEnd(...group.enter(program, args), 0, env);
    group.waitUntilEmpty();
    return group.seconds();
  } finally {
    group.close();
  }
};

/** The kernel adds a child's count to that of the command when the child ends, however it ends. */
const countByPerf: Count = (program, args, env) => {
  const folder = mkdtempSync(join(tmpdir(), 'course bench '));
  const output = join(folder, 'count');
  try {
    writeFileSync(output, '');
    const counted = ['stat', '-x', ',', '-o', output, '-e', 'task-clock', program, ...args];
    runToEnd('perf', counted, 0, env);
    return Number(/^([\d.]+),msec,task-clock/m.exec(readFileSync(output, 'utf8'))![1]) / 1000;
  } finally {
    rmSync(folder, { recursive: true });
  }
};

export function signal(id: number, name: 'SIGSTOP' | 'SIGKILL'): void {
  try {
    process.kill(id, name);
  } catch {
    // It has just ended.
  }
}
