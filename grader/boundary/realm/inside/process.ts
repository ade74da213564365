import { outputStream } from '../../sandbox-console.ts';
import { sealedHost } from './sealed-host.ts';
import { noop } from './timers.ts';
import { toBytes } from './to-bytes.ts';

/**
 * Creates the limited `process` object that a learner's file sees. Its event listeners are never
 * called.
 */
export function createProcess(): object {
  const ignoreListener = () => process;
  const process = {
    ...JSON.parse(sealedHost.describeProcess()),
    env: {},
    stdout: outputStream,
    stderr: outputStream,
    hrtime,
    nextTick: noop,
    memoryUsage: () => JSON.parse(sealedHost.memoryUsage()),
    cpuUsage: () => JSON.parse(sealedHost.cpuUsage()),
    uptime: () => sealedHost.uptime(),
    cwd: () => sealedHost.cwd(),
    exit: (code?: number) => sealedHost.exit(code),
    abort: () => sealedHost.abort(),
    on: ignoreListener,
    once: ignoreListener,
    off: ignoreListener,
  };
  return process;
}

/**
 * Returns the seconds and nanoseconds since an arbitrary point in the past, or since the given
 * time.
 */
function hrtime([seconds, nanoseconds] = [0, 0]): [number, number] {
  const elapsed = sealedHost.nanoseconds() - BigInt(seconds) * 1_000_000_000n - BigInt(nanoseconds);
  return [Number(elapsed / 1_000_000_000n), Number(elapsed % 1_000_000_000n)];
}
hrtime.bigint = () => sealedHost.nanoseconds();

export const performance = {
  now: () => sealedHost.now(),
  get timeOrigin() {
    return sealedHost.timeOrigin();
  },
};

export const crypto = {
  randomUUID: () => sealedHost.randomUUID(),
  /** Fills `numbers` with random values and returns it. */
  getRandomValues(numbers: unknown): unknown {
    sealedHost.fillRandom(toBytes(numbers));
    return numbers;
  },
};
