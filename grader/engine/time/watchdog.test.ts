import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { SandboxProcess } from '../../sandbox/sandbox-process.ts';
import { ThreadStatus } from '../thread/thread-status.ts';
import type { TimeoutKind } from './time-budget.ts';
import { Watchdog } from './watchdog.ts';

beforeEach(() => vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] }));
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** The kernel knows nothing about this pid, like any pid on a system without /proc. */
const sandbox = { pid: 2 ** 30 } as SandboxProcess;

/**
 * Watches an endless call on a machine where a process gets `share` of a core. Returns the seconds
 * until it times out.
 */
function watchEndlessCall(share: number): [seconds: number, verdict: TimeoutKind] {
  const startedAt = performance.now();
  let usedMs = 0;
  vi.spyOn(process, 'cpuUsage').mockImplementation(() => ({ user: usedMs * 1000, system: 0 }));
  const spins = vi.spyOn(globalThis, 'setImmediate');
  const status = new ThreadStatus();
  let verdict: TimeoutKind | undefined;
  const watchdog = new Watchdog(status, { test: 3000 }, (exceeded) => {
    verdict = exceeded;
  });
  watchdog.track(sandbox);
  status.waiting = true;
  while (!verdict) {
    if (spins.mock.calls.length > 0) usedMs += 100 * share;
    vi.advanceTimersByTime(100);
  }
  watchdog.stop();
  return [Math.round((performance.now() - startedAt) / 1000), verdict];
}

it.each([
  [1, 3, 'test'],
  [0.25, 12, 'test'],
  [0.01, 30, 'starved'],
])(
  'without /proc and with %d of a core, stops an endless loop after %i s',
  (share, ...expected) => {
    expect(watchEndlessCall(share)).toEqual(expected);
  },
);
