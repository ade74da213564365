import { expired } from '../api-error.ts';
import type { ApiResource } from '../api-resources.ts';
import { anyObject, callable, fields, listOf, numeric, signature } from '../arguments/shape.ts';
import type { KeyValueEvent, KeyValueStore } from '../etcd.ts';
import type { Unstructured } from '../kubernetes.ts';
import type { Watch, WatchEvent } from '../list-watch.ts';

type Event = WatchEvent<Unstructured>;

/** What a RegistryWatch reads, and how it tells it. */
export interface RegistryWatchParts {
  readonly store: Pick<KeyValueStore, 'range' | 'drain' | 'cancel'>;
  readonly resource: ApiResource;
  /** The watcher in etcd. It belongs to the watch, which ends it. */
  readonly watchId: number;
  /** The revision after which the watcher tells changes. */
  readonly since: number;
  /** Told before all changes. */
  readonly first: readonly Event[];
  /** What a change in etcd means for this watch; undefined: nothing. */
  readonly eventOf: (change: KeyValueEvent) => Event | undefined;
  /** Whether the client wants to hear how far a quiet watch has come. */
  readonly hasBookmarks: boolean;
}

const checkParts = signature('new RegistryWatch', {
  parts: fields('{ store, resource, watchId, since: 7, first: [], eventOf, hasBookmarks: false }', {
    store: anyObject,
    resource: anyObject,
    watchId: numeric,
    since: numeric,
    first: listOf(anyObject),
    eventOf: callable,
  }),
});

/**
 * A watch of a registry over a watcher in etcd. It tells each change once, then bookmarks if they are wanted, and ends with
 * an ERROR 410 when etcd has compacted what it still needs.
 * Settled by apiserver pkg/storage/etcd3/watcher.go.
 */
export class RegistryWatch implements Watch<Unstructured> {
  readonly #parts: RegistryWatchParts;
  #first: readonly Event[];
  /** No change up to this revision is still to be told. */
  #seen: number;
  #hasEnded = false;

  constructor(parts: RegistryWatchParts) {
    checkParts(parts);
    this.#parts = parts;
    this.#first = parts.first;
    this.#seen = parts.since;
  }

  drain(): Event[] {
    if (this.#hasEnded) return [];
    // Asked before the watcher: a bookmark must not pass a change that comes in between.
    const reached = this.#reached();
    const events = [...this.#first, ...this.#changes()];
    this.#first = [];
    return events.length > 0 ? events : this.#bookmarks(reached);
  }

  ended(): boolean {
    return this.#hasEnded;
  }

  stop(): void {
    const { store, watchId } = this.#parts;
    if (!this.#hasEnded) store.cancel(watchId);
    this.#hasEnded = true;
  }

  #changes(): Event[] {
    const { store, watchId, eventOf } = this.#parts;
    const events: Event[] = [];
    for (const { events: changes, canceled } of store.drain(watchId)) {
      for (const change of changes) {
        const event = eventOf(change);
        if (!event) continue;
        events.push(event);
        this.#seen = change.kv.modRevision;
      }
      if (canceled) events.push(this.#expire());
    }
    return events;
  }

  #expire(): Event {
    this.#hasEnded = true;
    const { status } = expired('The resourceVersion for the provided watch is too old.');
    return { type: 'ERROR', object: status };
  }

  /** The revision of etcd; 0 when nobody wants bookmarks. */
  #reached(): number {
    const { store, hasBookmarks } = this.#parts;
    return hasBookmarks ? store.range('/registry/', { countOnly: true }).revision : 0;
  }

  /** Nothing was told, so all up to the revision that etcd had reached did not concern this watch. */
  #bookmarks(reached: number): Event[] {
    if (reached <= this.#seen) return [];
    this.#seen = reached;
    const { apiVersion, kind } = this.#parts.resource;
    const metadata = { resourceVersion: String(reached) };
    return [{ type: 'BOOKMARK', object: { apiVersion, kind, metadata } }];
  }
}
