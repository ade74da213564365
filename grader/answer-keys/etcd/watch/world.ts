import type { WatchOptions, WatchResponse } from 'course/kit';
import { MvccStore } from '#reference/etcd/mvcc-store';
import { formatEvent } from './expectations.ts';
import { type DrainResult, WatchModel } from './model.ts';
import type { Change, Round, WatchSpec } from './rounds.ts';

type WatchArguments = [key: string, options: WatchOptions];

/**
 * A store and the model, kept in sync, with a log of everything that was done. If a call throws,
 * it's the log's last line.
 */
export class World {
  readonly store = new MvccStore();
  readonly log: string[] = [];
  private readonly model = new WatchModel();
  private readonly ids: number[] = [];

  /** Returns the `watch` arguments for each watcher that opens in this round. */
  getWatchArgs({ watches }: Round): WatchArguments[] {
    return watches.map((spec) => [spec.key, this.resolveOptions(spec)]);
  }

  watch([key, options]: WatchArguments, getResult: () => number): void {
    const line = `watch(${formatValue(key)}, ${formatOptions(options)})`;
    this.log.push(line);
    const id = getResult();
    this.log.splice(-1, 1, `${line} -> ${id}`);
    this.ids.push(id);
    this.model.watch(id, key, options);
  }

  write(changes: readonly Change[]): void {
    const txn = this.store.write();
    for (const change of changes)
      if ('put' in change) txn.put(change.put, change.value);
      else txn.deleteRange(change.delete, change);
    const before = this.store.revision;
    const revision = txn.end();
    if (revision === before) return;
    const events = this.store.changes(revision);
    this.model.recordWrite(revision, events);
    this.log.push(`the store writes revision ${revision}: ${events.map(formatEvent).join(', ')}`);
  }

  compact({ compact }: Round): void {
    const revision = this.store.revision - (compact ?? Number.POSITIVE_INFINITY);
    if (revision <= this.store.compactRevision) return;
    this.store.compact(revision);
    this.model.compactRevision = revision;
    this.log.push(`the store is compacted at ${revision}`);
  }

  /** Returns the ids of the watchers to cancel in this round (at most one). */
  getIdsToCancel({ cancel }: Round): number[] {
    if (cancel === undefined || this.ids.length === 0) return [];
    return [this.ids[cancel % this.ids.length] as number];
  }

  cancel(id: number, getResult: () => unknown): void {
    this.log.push(`cancel(${id})`);
    getResult();
    this.model.cancel(id);
  }

  /** Returns the ids of the watchers that drain in this round. */
  getIdsToDrain({ asleep }: Round): number[] {
    return this.ids.filter((_, i) => ((asleep >> (i % 3)) & 1) === 0);
  }

  /** Describes the state that decides what a watcher's next drain should return. */
  describeWatcher(id: number): string {
    const watcher = this.model.getWatcher(id);
    if (!watcher) return `Watcher ${id} has already been canceled.`;
    const call = `watch(${formatValue(watcher.key)}, ${formatOptions(watcher.options)})`;
    const position = watcher.next > watcher.start ? 'has drained before' : 'is still at its start';
    return `Watcher ${id}, from ${call}, ${position} and needs revision ${watcher.next} next. The store's compactRevision is ${this.store.compactRevision}.`;
  }

  /** Returns a drain's actual responses and the result that the model expects. */
  drain(
    id: number,
    getResult: () => WatchResponse[],
  ): { responses: WatchResponse[]; expected: DrainResult } {
    this.log.push(`drain(${id})`);
    return { responses: getResult(), expected: this.model.drain(id) };
  }

  private resolveOptions({ options, start }: WatchSpec): WatchOptions {
    if (!start) return options;
    const startRevision = Math.max(0, this.store[start.from] + start.step);
    return { ...options, startRevision: Math.min(startRevision, this.store.revision + 6) };
  }
}

function formatOptions(options: WatchOptions): string {
  const entries = Object.entries(options).map(([name, value]) => `${name}: ${formatValue(value)}`);
  return entries.length > 0 ? `{ ${entries.join(', ')} }` : '{}';
}

function formatValue(value: unknown): string {
  return JSON.stringify(value).replaceAll('\\u0000', '\\0');
}
