import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Cgroup } from '../test/support/cgroup.ts';
import { runSync } from './measure.ts';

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
