import type { EventEmitter } from 'node:events';

/**
 * Tracks long-lived streams, such as watches, logs, terminals and port forwards, so that they can
 * be ended on shutdown.
 */
export class OpenStreams {
  readonly #closers = new Set<() => void>();

  /** Registers a function that ends a stream. It's unregistered when `transport` closes. */
  add(transport: EventEmitter, end: () => void): void {
    this.#closers.add(end);
    transport.once('close', () => this.#closers.delete(end));
  }

  endAll(): void {
    for (const end of this.#closers) end();
  }
}
