import { expect, it } from 'vitest';
import { FailureIsolator } from './failure-isolator.ts';

it('blames nothing for the first crash, but identifies the culprit of the second', () => {
  const isolator = new FailureIsolator();
  const attempt = { requests: [], turns: ['scheduler'] };
  expect(isolator.isIsolating).toBe(false);
  expect(isolator.recordCrash(attempt)).toBeUndefined();
  expect(isolator.isIsolating).toBe(true);
  expect(isolator.recordCrash(attempt)).toBe('scheduler');
  expect(isolator.allowed(['scheduler', 'node-1'])).toEqual(['node-1']);
});

it('also isolates work after a slow exchange, so that no item times out because of the others', () => {
  const isolator = new FailureIsolator();
  isolator.recordCpuTime(300);
  expect(isolator.isIsolating).toBe(false);
  isolator.recordCpuTime(1500);
  expect(isolator.isIsolating).toBe(true);
});
