import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { BoxProcess } from '../../sandbox/box-process.ts';
import { ThreadStatus } from '../thread/thread-status.ts';
import type { TimeVerdict } from './time-account.ts';
import { TimeWatch } from './time-watch.ts';

beforeEach(() => vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] }));
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** The kernel tells nothing of this one, as of each process where there is no /proc. */
const box = { pid: 2 ** 30 } as BoxProcess;

/** Watches a call that never ends, on a computer that gives a process this share of a core. Gives the seconds until it is stopped. */
function watchEndlessCall(share: number): [seconds: number, verdict: TimeVerdict] {
  const begun = performance.now();
  let usedMs = 0;
  vi.spyOn(process, 'cpuUsage').mockImplementation(() => ({ user: usedMs * 1000, system: 0 }));
  const spins = vi.spyOn(globalThis, 'setImmediate');
  const pulse = new ThreadStatus();
  let verdict: TimeVerdict | undefined;
  const watch = new TimeWatch(pulse, { test: 3000, total: 15_000 }, (passed) => {
    verdict = passed;
  });
  watch.follow(box);
  pulse.waiting = true;
  while (!verdict) {
    if (spins.mock.calls.length > 0) usedMs += 100 * share;
    vi.advanceTimersByTime(100);
  }
  watch.stop();
  return [Math.round((performance.now() - begun) / 1000), verdict];
}

it.each([
  [1, 3, 'test'],
  [0.25, 12, 'test'],
  [0.01, 30, 'starved'],
])('without /proc and with %d of a core, an endless loop ends after %i s', (share, ...end) => {
  expect(watchEndlessCall(share)).toEqual(end);
});
