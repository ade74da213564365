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
    { reason: 'timed-out', detail: 'CPU time limit exceeded' },
  ],
  [
    { code: null, signal: null },
    { reason: 'ended', detail: '' },
  ],
])('classifies the exit status %j', (exit, loss) => {
  expect(classifyExit(exit)).toEqual(loss);
});
