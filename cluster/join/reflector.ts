import type { Change } from '../kubernetes/joined/turn.ts';
import { backOffMs, sleepUnlessAborted } from './back-off.ts';
import type { FilteredClient } from './filtered-client.ts';
import type { Mirror } from './mirror.ts';
import { NoConsentError } from './request-filter.ts';
import { says } from './wording.ts';

const resources = ['nodes', 'pods'] as const;

/** Keeps a mirror up to date: lists nodes and Pods, watches them, and lists again when a watch ends. */
export class Reflector {
  /** Whether the mirror can be trusted at present. */
  isCurrent = false;
  readonly #client: FilteredClient;
  readonly #mirror: Mirror;
  readonly #print: (text: string) => void;
  #failures = 0;

  constructor(client: FilteredClient, mirror: Mirror, print: (text: string) => void) {
    this.#client = client;
    this.#mirror = mirror;
    this.#print = print;
  }

  /** Goes on until the signal. Rejects with NoConsentError. */
  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      try {
        await this.#follow(signal);
      } catch (error) {
        if (error instanceof NoConsentError) throw error;
        if (!signal.aborted) this.#print(says.away(error as Error, backOffMs(++this.#failures)));
      }
      await sleepUnlessAborted(backOffMs(this.#failures), signal);
    }
  }

  /** Until one of the watches ends. */
  async #follow(signal: AbortSignal): Promise<void> {
    const ended = new AbortController();
    const both = AbortSignal.any([signal, ended.signal]);
    try {
      const watches = [];
      for (const resource of resources) watches.push(await this.#open(resource, both));
      if (this.#failures > 0) this.#print(says.back);
      [this.#failures, this.isCurrent] = [0, true];
      await Promise.race(watches.map((hear) => hear()));
    } finally {
      this.isCurrent = false;
      ended.abort();
    }
  }

  async #open(resource: Change['resource'], signal: AbortSignal): Promise<() => Promise<void>> {
    const { items, resourceVersion } = await this.#client.list(resource);
    this.#mirror.replace(resource, items);
    const events = await this.#client.watch(resource, resourceVersion, signal);
    return async () => {
      for await (const { type, object } of events) {
        if (type === 'ERROR' || signal.aborted) return;
        if (type === 'DELETED') this.#mirror.remove(resource, object);
        else if (type !== 'BOOKMARK') this.#mirror.put(resource, object);
      }
    };
  }
}
