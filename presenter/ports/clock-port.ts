import type { ClockPort } from './ports.ts';

/** The real time and timers. */
export const systemClock: ClockPort = {
  now: () => Date.now(),
  after(ms, callback) {
    const timer = setTimeout(callback, ms);
    return () => clearTimeout(timer);
  },
};
