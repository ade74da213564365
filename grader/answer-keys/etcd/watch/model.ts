import { fromKey, type KeyValue, type KeyValueEvent, type WatchOptions } from 'course/kit';

interface Watcher {
  readonly key: string;
  readonly options: WatchOptions;
  readonly start: number;
  /** The next revision that the watcher needs. */
  next: number;
  readonly inbox: KeyValueEvent[];
}

/**
 * The result of a drain: all its events in order, or `tooLate` if a compaction canceled the
 * watcher.
 */
export type DrainResult =
  | { readonly events: readonly KeyValueEvent[] }
  | { readonly tooLate: { readonly revision: number; readonly compactRevision: number } };

/**
 * The test oracle. Unlike a hub, which reads the store's history, it pushes each write into the
 * inbox of every matching watcher.
 */
export class WatchModel {
  revision = 1;
  compactRevision = 0;
  private readonly history: KeyValueEvent[] = [];
  private readonly currentKvs = new Map<string, KeyValue>();
  private readonly watchers = new Map<number, Watcher>();

  watch(id: number, key: string, options: WatchOptions): void {
    const start = options.startRevision || this.revision + 1;
    const watcher = { key, options, start, next: start, inbox: [] };
    this.watchers.set(id, watcher);
    for (const event of this.history) deliver(event, watcher);
  }

  cancel(id: number): void {
    this.watchers.delete(id);
  }

  /** Records a completed write, which must have at least one change. */
  recordWrite(revision: number, changes: readonly KeyValueEvent[]): void {
    this.revision = revision;
    const before = new Map(this.currentKvs);
    for (const { type, kv } of changes) {
      const event = { type, kv, prevKv: before.get(kv.key) };
      this.history.push(event);
      for (const watcher of this.watchers.values()) deliver(event, watcher);
      if (type === 'PUT') this.currentKvs.set(kv.key, kv);
      else this.currentKvs.delete(kv.key);
    }
  }

  /** Returns a watcher, or undefined if it has ended. */
  getWatcher(id: number): Readonly<Watcher> | undefined {
    return this.watchers.get(id);
  }

  drain(id: number): DrainResult {
    const watcher = this.watchers.get(id);
    if (!watcher) return { events: [] };
    const { revision, compactRevision } = this;
    if (watcher.next <= compactRevision) {
      this.cancel(id);
      return { tooLate: { revision, compactRevision } };
    }
    watcher.next = Math.max(watcher.next, revision + 1);
    return { events: watcher.inbox.splice(0) };
  }
}

function deliver({ type, kv, prevKv }: KeyValueEvent, { key, options, start, inbox }: Watcher) {
  if (kv.modRevision < start) return;
  if (!isInRange(kv.key, key, options.rangeEnd)) return;
  if (options.filters?.includes(type === 'PUT' ? 'noput' : 'nodelete')) return;
  inbox.push(options.prevKv && prevKv ? { type, kv, prevKv } : { type, kv });
}

function isInRange(key: string, first: string, end: string | undefined): boolean {
  if (end === undefined) return key === first;
  return compareBytes(key, first) >= 0 && (end === fromKey || compareBytes(key, end) < 0);
}

function compareBytes(a: string, b: string): number {
  return Buffer.compare(Buffer.from(a), Buffer.from(b));
}
