import type { Change } from '../kubernetes/joined/turn.ts';
import { backOffMs, sleepUnlessAborted } from './back-off.ts';
import type { FilteredClient } from './filtered-client.ts';
import type { Mirror } from './mirror.ts';
import { NoConsentError } from './request-filter.ts';
import { messages } from './wording.ts';

const resources = ['nodes', 'pods'] as const;

/** Keeps a Mirror up to date: lists Nodes and Pods, watches them, and relists when a watch ends. */
export class Reflector {
  /** Whether the mirror is currently in sync. */
  isSynced = false;
  readonly #client: FilteredClient;
  readonly #mirror: Mirror;
  readonly #print: (text: string) => void;
  #failures = 0;

  constructor(client: FilteredClient, mirror: Mirror, print: (text: string) => void) {
    this.#client = client;
    this.#mirror = mirror;
    this.#print = print;
  }

  /** Runs until the signal aborts. Rejects with NoConsentError. */
  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      try {
        await this.#listAndWatch(signal);
      } catch (error) {
        if (error instanceof NoConsentError) throw error;
        if (!signal.aborted)
          this.#print(messages.apiserverUnavailable(error as Error, backOffMs(++this.#failures)));
      }
      await sleepUnlessAborted(backOffMs(this.#failures), signal);
    }
  }

  /** Lists and watches both resources, and resolves when either watch ends. */
  async #listAndWatch(signal: AbortSignal): Promise<void> {
    const stopper = new AbortController();
    const combinedSignal = AbortSignal.any([signal, stopper.signal]);
    try {
      const watches = [];
      for (const resource of resources) watches.push(await this.#open(resource, combinedSignal));
      if (this.#failures > 0) this.#print(messages.apiserverRecovered);
      [this.#failures, this.isSynced] = [0, true];
      await Promise.race(watches.map((consume) => consume()));
    } finally {
      this.isSynced = false;
      stopper.abort();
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
