import { expect, it } from 'vitest';
import { classifyExit } from './classify-exit.ts';

it.each([
  [
    { code: 3, signal: null },
    { reason: 'ended', detail: 'exit code 3' },
  ],
  [
    { code: null, signal: 'SIGKILL' as const },
    { reason: 'ended', detail: 'SIGKILL' },
  ],
  [
    { code: 134, signal: null },
    { reason: 'memory', detail: '' },
  ],
  [
    { code: null, signal: 'SIGABRT' as const },
    { reason: 'memory', detail: '' },
  ],
  [
    { code: 152, signal: null },
    process.platform === 'linux'
      ? { reason: 'timed-out', detail: 'CPU time limit exceeded' }
      : { reason: 'limited', detail: 'ulimit -t' },
  ],
  [
    { code: null, signal: null },
    { reason: 'ended', detail: '' },
  ],
])('classifies the exit status %j', (exit, loss) => {
  expect(classifyExit(exit, () => Infinity)).toEqual(loss);
});

it.each([
  ['SIGKILL', 'cpu time', 60, 'limited'],
  ['SIGKILL', 'cpu time', 3600, 'ended'],
  ['SIGABRT', 'cpu time', 60, 'memory'],
  ['SIGSEGV', 'stack size', 2 ** 19, 'limited'],
  ['SIGABRT', 'data size', 2 ** 28, 'limited'],
  ['SIGABRT', 'address space', 2 ** 30, 'limited'],
  ['SIGABRT', 'address space', 2 ** 35, 'memory'],
] as const)('classifies %s under an inherited %s of %d as %s', (signal, name, value, reason) => {
  const getLimit = (wanted: string) => (wanted === name ? value : Infinity);
  expect(classifyExit({ code: null, signal }, getLimit).reason).toBe(reason);
});
