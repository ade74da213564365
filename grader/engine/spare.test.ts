import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Spare } from './spare.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const makeThread = () => ({ stop: vi.fn(async () => {}) });

it('a thread that is taken again goes on, and only one gets it', () => {
  const [spare, thread] = [new Spare(), makeThread()];
  spare.keep(thread);
  expect(spare.take()).toBe(thread);
  expect(spare.take()).toBeUndefined();
  vi.runAllTimers();
  expect(thread.stop).not.toHaveBeenCalled();
});

it('a thread is stopped when another takes its place, or when nobody comes', () => {
  const [spare, first, second] = [new Spare(), makeThread(), makeThread()];
  spare.keep(first);
  spare.keep(second);
  expect(first.stop).toHaveBeenCalledOnce();
  expect(second.stop).not.toHaveBeenCalled();
  vi.runAllTimers();
  expect(second.stop).toHaveBeenCalledOnce();
  expect(spare.take()).toBeUndefined();
});
