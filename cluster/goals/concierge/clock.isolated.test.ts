import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { FairClock } from './clock.ts';

const controller = vi.hoisted(() => ({ state: 'S', cpuSeconds: 0 }));
vi.mock('../../runtime/shim/process-table.ts', () => ({ readStat: () => [controller.state] }));
vi.mock('../../runtime/pod/process-usage.ts', async (importOriginal) => ({
  ...(await importOriginal<object>()),
  createTreeReader: () => (pid: number) => [{ pid, cpuSeconds: controller.cpuSeconds }],
}));
const judge = vi.hoisted(() => ({ waitMs: 0 }));
vi.mock('node:fs', async (importOriginal) => ({
  ...(await importOriginal<object>()),
  readFileSync: () => `0 ${judge.waitMs * 1e6} 0`,
}));

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }));
afterEach(() => void vi.useRealTimers());

interface Load {
  readonly state: string;
  /** How many processors the controller uses. */
  readonly cores?: number;
  /** The share of the time in which the judge waits for one. */
  readonly judgeWait?: number;
  readonly stepMs?: number;
}

/** Returns how many of 20 seconds count. */
function countSeconds({ state, cores = 0, judgeWait = 0, stepMs = 10 }: Load): number {
  Object.assign(controller, { state, cpuSeconds: 0 });
  const clock = new FairClock();
  clock.track(process.pid);
  for (let elapsedMs = 0; elapsedMs < 20_000; elapsedMs += stepMs) {
    vi.advanceTimersByTime(stepMs);
    controller.cpuSeconds += (cores * stepMs) / 1000;
    judge.waitMs += judgeWait * stepMs;
    clock.now();
  }
  return Math.round(clock.now() / 1000);
}

describe.runIf(process.platform === 'linux')('of 20 seconds, the clock counts', () => {
  it.each<[number, string, Load]>([
    [20, 'the controller sleeps', { state: 'S' }],
    [20, 'the controller computes', { state: 'R', cores: 1 }],
    [20, 'the controller computes on eight processors', { state: 'R', cores: 8 }],
    [2, 'the controller gets a tenth of a processor', { state: 'R', cores: 0.1 }],
    [0, 'the controller is stopped', { state: 'T' }],
    [5, 'the judge mostly waits for a processor', { state: 'S', judgeWait: 0.75 }],
    [0, 'the judge is paused', { state: 'S', stepMs: 20_000 }],
  ])('%i if %s', (seconds, _, load) => {
    expect(countSeconds(load)).toBe(seconds);
  });
});
