// A model for the property test. It implements the same rules as the reference solution, but in a
// different way.

/** A `TaintQueue` method and its argument. */
export type QueueCall =
  | readonly ['add', name: string]
  | readonly ['remove', name: string]
  | readonly ['setRate', intervalSeconds: number]
  | readonly ['next'];

/**
 * Models `TaintQueue` as a token bucket. The reference solution stores when the next turn starts,
 * whereas this counts the time waited.
 */
export class BucketModel {
  #names: string[] = [];
  /** The time between turns. 0 means no turns at all. */
  #intervalSeconds = 10;
  #waitedSeconds = 10;

  /** Advances time by `seconds`, then makes the call and returns its result. */
  run(call: QueueCall, seconds: number): string | undefined {
    this.#waitedSeconds += seconds;
    const isFull = this.#intervalSeconds > 0 && this.#waitedSeconds >= this.#intervalSeconds;
    switch (call[0]) {
      case 'add':
        if (!this.#names.includes(call[1])) this.#names.push(call[1]);
        return undefined;
      case 'remove':
        this.#names = this.#names.filter((name) => name !== call[1]);
        return undefined;
      case 'setRate':
        if (call[1] === this.#intervalSeconds) return undefined;
        this.#intervalSeconds = call[1];
        this.#waitedSeconds = isFull ? call[1] : 0;
        return undefined;
      default:
        if (!isFull || this.#names.length === 0) return undefined;
        this.#waitedSeconds = 0;
        return this.#names.shift();
    }
  }
}
