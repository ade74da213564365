import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { startWatchdog } from './watchdog.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('times out an unresponsive process, but not while a debugger may have paused it', () => {
  let isPaused = true;
  const onTimeout = vi.fn();
  const stop = startWatchdog(undefined, 1, onTimeout, () => isPaused);
  vi.advanceTimersByTime(3_600_000);
  expect(onTimeout).not.toHaveBeenCalled();
  isPaused = false;
  vi.advanceTimersByTime(14_000);
  expect(onTimeout).not.toHaveBeenCalled();
  vi.advanceTimersByTime(2_000);
  expect(onTimeout).toHaveBeenCalled();
  stop();
});
