import type { ClockPort } from './ports.ts';

/** Real timers. */
export const systemClock: ClockPort = {
  after(ms, callback) {
    const timer = setTimeout(callback, ms);
    return () => clearTimeout(timer);
  },
};
