import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { IdleThreadCache } from './idle-thread-cache.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const createThread = () => ({ stop: vi.fn(async () => {}) });

it("returns a cached thread only once, and doesn't stop it afterward", () => {
  const cache = new IdleThreadCache();
  const thread = createThread();
  cache.put(thread);
  expect(cache.take()).toBe(thread);
  expect(cache.take()).toBeUndefined();
  vi.runAllTimers();
  expect(thread.stop).not.toHaveBeenCalled();
});

it("stops a thread when it's replaced or the idle timeout passes", () => {
  const cache = new IdleThreadCache();
  const first = createThread();
  const second = createThread();
  cache.put(first);
  cache.put(second);
  expect(first.stop).toHaveBeenCalledOnce();
  expect(second.stop).not.toHaveBeenCalled();
  vi.runAllTimers();
  expect(second.stop).toHaveBeenCalledOnce();
  expect(cache.take()).toBeUndefined();
});
