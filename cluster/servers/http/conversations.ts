import type { EventEmitter } from 'node:events';

/** What goes on over connections without an end of its own: watches, logs, terminals, ports. */
export class Conversations {
  readonly #ends = new Set<() => void>();

  /** Remembers how to end a conversation until `carrier` closes. */
  add(carrier: EventEmitter, end: () => void): void {
    this.#ends.add(end);
    carrier.once('close', () => this.#ends.delete(end));
  }

  /** The server closes. */
  endAll(): void {
    for (const end of this.#ends) end();
  }
}
