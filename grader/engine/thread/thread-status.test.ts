import { afterEach, expect, it, vi } from 'vitest';
import { ThreadStatus } from './thread-status.ts';

afterEach(() => void vi.restoreAllMocks());

it('keeps sleeping after a spurious wakeup until wake is called', () => {
  const status = new ThreadStatus();
  const wait = vi.spyOn(Atomics, 'wait').mockImplementation(() => {
    // The first wakeup is the late notify of an earlier `wake`.
    if (wait.mock.calls.length === 2) status.wake();
    return 'ok';
  });
  status.sleep();
  expect(wait).toHaveBeenCalledTimes(2);
});
