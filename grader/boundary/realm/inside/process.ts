import { outputStream } from '../../sandbox-console.ts';
import { bytesOf } from './bytes-of.ts';
import { outer } from './outer.ts';
import { doNothing } from './timers.ts';

/** What a learner's file may ask of `process`. Who listens to it is never told anything. */
export function makeProcess(): object {
  const listen = () => process;
  const process = {
    ...JSON.parse(outer.describeProcess()),
    env: {},
    stdout: outputStream,
    stderr: outputStream,
    hrtime,
    nextTick: doNothing,
    memoryUsage: () => JSON.parse(outer.memoryUsage()),
    cpuUsage: () => JSON.parse(outer.cpuUsage()),
    uptime: () => outer.uptime(),
    cwd: () => outer.cwd(),
    exit: (code?: number) => outer.exit(code),
    abort: () => outer.abort(),
    on: listen,
    once: listen,
    off: listen,
  };
  return process;
}

/** Seconds and nanoseconds since some time in the past, or since `before`. */
function hrtime([seconds, rest] = [0, 0]): [number, number] {
  const passed = outer.nanoseconds() - BigInt(seconds) * 1_000_000_000n - BigInt(rest);
  return [Number(passed / 1_000_000_000n), Number(passed % 1_000_000_000n)];
}
hrtime.bigint = () => outer.nanoseconds();

export const performance = {
  now: () => outer.now(),
  get timeOrigin() {
    return outer.timeOrigin();
  },
};

export const crypto = {
  randomUUID: () => outer.randomUUID(),
  /** Fills `numbers` and gives it back. */
  getRandomValues(numbers: unknown): unknown {
    outer.fillRandom(bytesOf(numbers));
    return numbers;
  },
};
