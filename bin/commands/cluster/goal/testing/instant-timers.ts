import type * as Timers from 'node:timers/promises';
import { vi } from 'vitest';

/** Returns a mock of `node:timers/promises` in which a pause takes no time, but moves the clock. */
export function skipPauses(timers: typeof Timers) {
  const setTimeout = (ms: number): Promise<void> => {
    vi.setSystemTime(Date.now() + ms);
    return timers.setImmediate();
  };
  return { ...timers, setTimeout };
}
