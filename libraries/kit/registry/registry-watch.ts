import { expired } from '../api-error.ts';
import type { ApiResource } from '../api-resources.ts';
import { anyObject, callable, fields, listOf, numeric, signature } from '../arguments/shape.ts';
import { bindMethods } from '../bind-methods.ts';
import type { KeyValueEvent, KeyValueStore } from '../etcd.ts';
import type { Unstructured } from '../kubernetes.ts';
import type { Watch, WatchEvent } from '../list-watch.ts';

type Event = WatchEvent<Unstructured>;

/** A RegistryWatch's event source and reporting options. */
export interface RegistryWatchParts {
  readonly store: Pick<KeyValueStore, 'range' | 'drain' | 'cancel'>;
  readonly resource: ApiResource;
  /** The ID of the etcd watcher. The watch owns it and cancels it. */
  readonly watchId: number;
  /** The watcher reports changes after this revision. */
  readonly since: number;
  /** Events to deliver before any changes. */
  readonly first: readonly Event[];
  /** Converts an etcd change to an event, or undefined to skip it. */
  readonly eventOf: (change: KeyValueEvent) => Event | undefined;
  /** Whether the client wants bookmarks while the watch is idle. */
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
 * A registry watch on an etcd watcher. It delivers each change once, then any requested bookmarks. It ends with a 410 ERROR
 * if etcd compacts history that it needs.
 * Upstream: apiserver pkg/storage/etcd3/watcher.go.
 */
export class RegistryWatch implements Watch<Unstructured> {
  readonly #options: RegistryWatchParts;
  #initialEvents: readonly Event[];
  /** Every change up to this revision has been delivered. */
  #deliveredRevision: number;
  #hasEnded = false;

  constructor(parts: RegistryWatchParts) {
    bindMethods(this, RegistryWatch);
    checkParts(parts);
    this.#options = parts;
    this.#initialEvents = parts.first;
    this.#deliveredRevision = parts.since;
  }

  drain(): Event[] {
    if (this.#hasEnded) return [];
    // Read the revision before draining, so that a bookmark can't skip a change that arrives in between.
    const revision = this.#currentRevision();
    const events = [...this.#initialEvents, ...this.#drainChanges()];
    this.#initialEvents = [];
    return events.length > 0 ? events : this.#bookmarks(revision);
  }

  ended(): boolean {
    return this.#hasEnded;
  }

  stop(): void {
    const { store, watchId } = this.#options;
    if (!this.#hasEnded) store.cancel(watchId);
    this.#hasEnded = true;
  }

  #drainChanges(): Event[] {
    const { store, watchId, eventOf } = this.#options;
    const events: Event[] = [];
    for (const { events: changes, canceled } of store.drain(watchId)) {
      for (const change of changes) {
        const event = eventOf(change);
        if (!event) continue;
        events.push(event);
        this.#deliveredRevision = change.kv.modRevision;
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

  /** Returns etcd's revision, or 0 if bookmarks weren't requested. */
  #currentRevision(): number {
    const { store, hasBookmarks } = this.#options;
    return hasBookmarks ? store.range('/registry/', { countOnly: true }).revision : 0;
  }

  /**
   * Returns a bookmark if etcd has advanced. Call it only when there were no events, so that
   * nothing up to `revision` affects this watch.
   */
  #bookmarks(revision: number): Event[] {
    if (revision <= this.#deliveredRevision) return [];
    this.#deliveredRevision = revision;
    const { apiVersion, kind } = this.#options.resource;
    const metadata = { resourceVersion: String(revision) };
    return [{ type: 'BOOKMARK', object: { apiVersion, kind, metadata } }];
  }
}
