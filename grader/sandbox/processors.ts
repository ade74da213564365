// A suite and its box take turns, thousands of times a second. On two processors, each turn wakes one that has gone to sleep,
// which costs a third of a grading in a virtual machine.
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { onPath } from './host.ts';

/** The numbers of the processors that this process may use; none where the kernel does not tell. */
export function listProcessors(status = readOwn('status')): number[] {
  const ranges = /^Cpus_allowed_list:\s*(\S+)/m.exec(status)?.[1]?.split(',') ?? [];
  return ranges.flatMap((range) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    return Array.from({ length: last - first + 1 }, (_, i) => first + i);
  });
}

/** Where the processor stands among the fields behind the command's name. */
const processorField = 36;

/** The processor that the kernel has found free for this process; undefined where it does not tell. */
export function findOwnProcessor(): number | undefined {
  const stat = readOwn('stat');
  const field = stat.slice(stat.lastIndexOf(')') + 2).split(' ')[processorField];
  return field === undefined ? undefined : Number(field);
}

/** Keeps a thread, or the first thread of a process, on one processor. Where that fails, it only stays slower. */
export function keepOnProcessor(id: number, processor: number): void {
  if (id === 0 || !onPath('taskset')) return;
  const words = ['-p', '-c', String(processor), String(id)];
  spawn('taskset', words, { stdio: 'ignore', env: { PATH: process.env.PATH } }).on(
    'error',
    () => {},
  );
}

function readOwn(file: string): string {
  try {
    return readFileSync(`/proc/self/${file}`, 'latin1');
  } catch {
    return '';
  }
}
