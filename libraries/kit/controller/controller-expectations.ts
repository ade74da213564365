import { expectationsArguments } from '../arguments/controller-arguments.ts';
import { bindMethods } from '../bind-methods.ts';
import type { Clock } from '../clock.ts';
import type { Expectations } from './expectations.ts';

const timeoutMs = 5 * 60 * 1000;

interface Expected {
  creations: number;
  readonly deletions: Set<string>;
  readonly since: number;
}

/**
 * Tracks the changes that controllers have requested but not yet observed. See Expectations for the methods.
 * Upstream: kubernetes v1.32, pkg/controller/controller_utils.go, UIDTrackingControllerExpectations.
 */
export class ControllerExpectations implements Expectations {
  readonly #clock: Clock;
  readonly #expected = new Map<string, Expected>();

  constructor(clock: Clock) {
    bindMethods(this, ControllerExpectations);
    this.#clock = clock;
  }

  expectCreations(key: string, count: number): void {
    expectationsArguments.expectCreations(key, count);
    this.#expect(key, count, []);
  }

  expectDeletions(key: string, children: readonly string[]): void {
    expectationsArguments.expectDeletions(key, children);
    this.#expect(key, 0, children);
  }

  creationObserved(key: string): void {
    expectationsArguments.creationObserved(key);
    const expected = this.#expected.get(key);
    if (expected) expected.creations -= 1;
  }

  /** Tracked by name, because a deletion is seen twice: when it starts and when it ends. */
  deletionObserved(key: string, child: string): void {
    expectationsArguments.deletionObserved(key, child);
    this.#expected.get(key)?.deletions.delete(child);
  }

  satisfied(key: string): boolean {
    expectationsArguments.satisfied(key);
    const expected = this.#expected.get(key);
    if (!expected) return true;
    const { creations, deletions, since } = expected;
    if (creations <= 0 && deletions.size === 0) return true;
    return this.#clock.now() - since > timeoutMs;
  }

  forget(key: string): void {
    this.#expected.delete(key);
  }

  #expect(key: string, creations: number, deletions: readonly string[]): void {
    this.#expected.set(key, {
      creations,
      deletions: new Set(deletions),
      since: this.#clock.now(),
    });
  }
}
