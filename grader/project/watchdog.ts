import { readdirSync, readFileSync, statfsSync } from 'node:fs';
import { listDescendants, readStat } from '../sandbox/process-tree.ts';
import { type ProjectLimits, writableLink } from './protocol.ts';

const sampleIntervalMs = 100;

type Usage = Partial<Record<keyof ProjectLimits, number>>;

/**
 * Measures a judge's process and the sandboxes that it starts, until it's disposed. It runs outside
 * the judge, because a project's requests can keep that busy for any length of time.
 */
export function watchJudge(
  pid: number,
  limits: ProjectLimits,
  onExceeded: (limit: keyof ProjectLimits) => void,
): Disposable {
  let previousCpuSeconds = 0;
  // Time is counted in samples, so that it stands still while we're suspended.
  const totals = { minutes: 0, cpuSeconds: 0, stoppedSeconds: 0 };
  return setInterval(() => {
    const judge = readProcess(pid);
    const processes = listDescendants(pid).map(readProcess);
    const cpuSeconds = processes.reduce((sum, each) => sum + each.cpuSeconds, judge.cpuSeconds);
    const init = processes.find(({ isInit }) => isInit);
    totals.minutes += sampleIntervalMs / 60_000;
    // The sum drops when a sandbox is killed.
    totals.cpuSeconds += Math.max(0, cpuSeconds - previousCpuSeconds);
    previousCpuSeconds = cpuSeconds;
    if (processes.some(({ isStopped }) => isStopped))
      totals.stoppedSeconds += sampleIntervalMs / 1000;
    const usage: Usage = {
      ...totals,
      memoryMiB: processes.reduce((sum, { memoryMiB }) => sum + memoryMiB, 0),
      judgeMemoryMiB: judge.memoryMiB,
      ...(init && { sockets: countSockets(init.pid), ...measureFiles(init.pid) }),
    };
    const names = Object.keys(usage) as (keyof Usage)[];
    const exceeded = names.find((name) => usage[name]! >= limits[name]);
    if (exceeded) onExceeded(exceeded);
  }, sampleIntervalMs);
}

interface ProcessStatus {
  readonly pid: number;
  readonly memoryMiB: number;
  /** Includes the children that have exited. */
  readonly cpuSeconds: number;
  readonly isStopped: boolean;
  /** Whether it's PID 1 in a sandbox. */
  readonly isInit: boolean;
}

function readProcess(pid: number): ProcessStatus {
  const status = readLiveStatus(pid);
  const { cpuMs = 0, childrenCpuMs = 0 } = readStat(pid) ?? {};
  // The page tables count, because reading untouched memory makes them grow without limit.
  const sizes = status.matchAll(/^(?:RssAnon|VmSwap|VmPTE):\s+(\d+) kB/gm);
  return {
    pid,
    memoryMiB: sizes.reduce((sum, [, kib]) => sum + Number(kib) / 1024, 0),
    cpuSeconds: (cpuMs + childrenCpuMs) / 1000,
    isStopped: /^State:\s+T/m.test(status),
    isInit: /^NSpid:.*\d\t1$/m.test(status),
  };
}

/** Once a process's main thread has exited, only its other threads show its memory. */
function readLiveStatus(pid: number): string {
  const threads = ifStillThere(() => readdirSync(`/proc/${pid}/task`)) ?? [];
  const statuses = threads.values().map((id) => readProcFile(pid, `task/${id}/status`));
  return statuses.find((status) => /^VmPTE:/m.test(status)) ?? '';
}

function countSockets(pid: number): number {
  return Number(/^sockets: used (\d+)/.exec(readProcFile(pid, 'net/sockstat'))?.[1] ?? 0);
}

function measureFiles(pid: number): Usage | undefined {
  return ifStillThere(() => {
    const { files, ffree, blocks, bfree, bsize } = statfsSync(`/proc/${pid}/root${writableLink}`);
    return { files: files - ffree, diskMiB: ((blocks - bfree) * bsize) / 2 ** 20 };
  });
}

function readProcFile(pid: number, name: string): string {
  return ifStillThere(() => readFileSync(`/proc/${pid}/${name}`, 'latin1')) ?? '';
}

/** A process may have exited since it was listed, and a sandbox may not be set up yet. */
function ifStillThere<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
