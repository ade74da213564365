import type { KeyValueEvent, MultiVersionStore } from 'course/kit';
import { joinClauses, joinWithAnd, plural, t } from '#simulation';
import { tryStoreCall } from './try-store-call.ts';

/** What a watcher receives for one revision. */
export interface Delivery {
  readonly revision: number;
  /** Narrates the delivery for all the watchers that got it. */
  readonly describe: (ids: readonly string[]) => string;
}

/** A client that follows the store by keeping a cursor into its changes. */
export class Watcher {
  isOffline = false;
  /** True if the user disconnected it, in which case it doesn't reconnect on its own. */
  isHeldOffline = false;

  /** `next` is the first revision that it hasn't seen. */
  constructor(
    readonly id: number,
    public next: number,
  ) {}

  /** Fetches the new changes and describes them. */
  poll(store: MultiVersionStore): Delivery[] {
    if (this.isOffline) return [];
    const changes = tryStoreCall(() => store.changes(this.next));
    if (typeof changes === 'string') return [this.relist(store, changes)];
    const deliveries = [...groupByRevision(changes)].map(([revision, events]) => ({
      revision,
      describe: (ids: readonly string[]) =>
        plural(
          'Watcher {ids} receives revision {revision}: {events}.',
          'Watchers {ids} receive revision {revision}: {events}.',
          ids.length,
          { ids: joinWithAnd(ids), revision, events: joinClauses(events.map(formatEvent)) },
        ),
    }));
    this.next = Math.max(this.next, store.revision + 1);
    return deliveries;
  }

  private relist(store: MultiVersionStore, errorMessage: string): Delivery {
    const requested = this.next;
    this.next = store.revision + 1;
    return {
      revision: requested,
      describe: (ids) =>
        t(
          'Watcher {id} gets an error: "{error}". It can\'t find out what it missed, so it relists all keys at revision {revision} and watches from revision {next} on.',
          { id: joinWithAnd(ids), error: errorMessage, revision: store.revision, next: this.next },
        ),
    };
  }
}

function groupByRevision(changes: readonly KeyValueEvent[]): Map<number, KeyValueEvent[]> {
  const revisions = new Map<number, KeyValueEvent[]>();
  for (const event of changes) {
    const { modRevision } = event.kv;
    revisions.set(modRevision, [...(revisions.get(modRevision) ?? []), event]);
  }
  return revisions;
}

function formatEvent({ type, kv }: KeyValueEvent): string {
  return type === 'PUT'
    ? t('{key} is {value}', { key: kv.key, value: kv.value })
    : t('{key} is deleted', { key: kv.key });
}
