import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { loseInTime } from './patience.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('who gives no answer is lost, but not while a debugger can have stopped it', () => {
  let isExcused = true;
  const lose = vi.fn();
  const stop = loseInTime(undefined, 1, lose, () => isExcused);
  vi.advanceTimersByTime(3_600_000);
  expect(lose).not.toHaveBeenCalled();
  isExcused = false;
  vi.advanceTimersByTime(14_000);
  expect(lose).not.toHaveBeenCalled();
  vi.advanceTimersByTime(2_000);
  expect(lose).toHaveBeenCalled();
  stop();
});
