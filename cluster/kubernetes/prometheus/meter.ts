import type { Registry } from './registry.ts';

/** Upstream's histogram buckets for apiserver and etcd requests, in seconds. */
export const requestBuckets = [
  0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45,
  60,
];

/**
 * The metrics registry, plus a clock for measuring latency. The cluster's clock is frozen during an
 * exchange, so this one adds the real time elapsed since it was set. Never base a decision on it,
 * or the same seed would no longer reproduce a run.
 */
export class Meter {
  readonly registry: Registry;
  #offset = 0;

  constructor(registry: Registry, now: number) {
    this.registry = registry;
    this.set(now);
  }

  set(now: number): void {
    this.#offset = now - performance.now();
  }

  /** Returns fractional epoch milliseconds. */
  now(): number {
    return this.#offset + performance.now();
  }

  secondsSince(start: number): number {
    return Math.max(0, this.now() - start) / 1000;
  }
}
