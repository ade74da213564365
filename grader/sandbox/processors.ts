// CPU affinity. A suite and its sandbox take turns thousands of times a second. On separate
// processors, each turn has to wake a sleeping one, which costs a third of the grading time in a
// virtual machine.
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { findOnPath } from './host.ts';

/** Returns the processors that this process may run on, or [] if the kernel doesn't report them. */
export function listProcessors(status = readProcSelf('status')): number[] {
  const ranges = /^Cpus_allowed_list:\s*(\S+)/m.exec(status)?.[1]?.split(',') ?? [];
  return ranges.flatMap((range) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    return Array.from({ length: last - first + 1 }, (_, i) => first + i);
  });
}

/** The index of `processor` among the stat fields after the command name. */
const processorField = 36;

/**
 * Returns the processor that the kernel last scheduled this process on, or undefined if it doesn't
 * report it.
 */
export function getCurrentProcessor(): number | undefined {
  const stat = readProcSelf('stat');
  const field = stat.slice(stat.lastIndexOf(')') + 2).split(' ')[processorField];
  return field === undefined ? undefined : Number(field);
}

/**
 * Pins a thread, or a process's main thread, to one processor. Failures are ignored, because they
 * only cost speed.
 */
export function pinToProcessor(id: number, processor: number): void {
  if (id === 0 || !findOnPath('taskset')) return;
  const args = ['-p', '-c', String(processor), String(id)];
  spawn('taskset', args, { stdio: 'ignore', env: { PATH: process.env.PATH } }).on(
    'error',
    () => {},
  );
}

function readProcSelf(file: string): string {
  try {
    return readFileSync(`/proc/self/${file}`, 'latin1');
  } catch {
    return '';
  }
}
