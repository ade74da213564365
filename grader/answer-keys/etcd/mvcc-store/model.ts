import {
  compareBytes,
  type DeleteRangeOptions,
  EtcdError,
  fromKey,
  type KeyValue,
  type KeyValueEvent,
  type PutOptions,
  type RangeOptions,
} from 'course/kit';
import type { Operation } from './operations.ts';

type Snapshot = ReadonlyMap<string, KeyValue>;

/**
 * A deliberately naive store that serves as the test oracle. It keeps a full snapshot of every
 * revision.
 */
export class StoreModel {
  /** Index 0 holds revision 1. */
  private readonly snapshots: Snapshot[] = [new Map()];
  private readonly events: KeyValueEvent[] = [];
  compactRevision = 0;

  get revision(): number {
    return this.snapshots.length;
  }

  /**
   * An upper bound on the changes that the store may still hold. It's allowed to keep deletions at
   * exactly the compacted revision.
   */
  get versionCount(): number {
    const compacted = this.compactRevision;
    const old = this.snapshots[compacted - 1]?.size ?? 0;
    const isKept = ({ type, kv }: KeyValueEvent) =>
      kv.modRevision > compacted || (kv.modRevision === compacted && type === 'DELETE');
    return old + this.events.filter(isKept).length;
  }

  /** Applies an operation and returns its result in the same form as `readOutcome`. */
  run(operation: Operation): unknown {
    switch (operation[0]) {
      case 'put':
        return this.put(operation[1], operation[2], operation[3]);
      case 'deleteRange':
        return this.delete(operation[1], operation[2]);
      case 'range':
        return this.range(operation[1], operation[2]);
      case 'compact':
        return this.compact(operation[1]);
      case 'changes':
        return this.changes(operation[1]);
    }
  }

  private put(key: string, value: string, options: PutOptions = {}): object {
    const snapshot = new Map(this.snapshots.at(-1));
    const old = snapshot.get(key);
    const revision = this.snapshots.push(snapshot);
    const kv: KeyValue = {
      key,
      value,
      createRevision: old ? old.createRevision : revision,
      modRevision: revision,
      version: old ? old.version + 1 : 1,
      lease: options.lease ?? 0,
    };
    snapshot.set(key, kv);
    this.events.push({ type: 'PUT', kv });
    return { revision, ...(options.prevKv && old ? { prevKv: old } : {}) };
  }

  private delete(key: string, options: DeleteRangeOptions = {}): object {
    const snapshot = new Map(this.snapshots.at(-1));
    const prevKvs = findInRange(snapshot, key, options.rangeEnd);
    if (prevKvs.length > 0) this.snapshots.push(snapshot);
    for (const { key } of prevKvs) {
      snapshot.delete(key);
      const metadata = { createRevision: 0, modRevision: this.revision, version: 0, lease: 0 };
      this.events.push({ type: 'DELETE', kv: { key, value: '', ...metadata } });
    }
    const { revision } = this;
    return { revision, deleted: prevKvs.length, ...(options.prevKv ? { prevKvs } : {}) };
  }

  private range(key: string, options: RangeOptions = {}): unknown {
    const revision = options.revision || this.revision;
    if (revision > this.revision) return { refused: 'FutureRev' };
    if (revision < this.compactRevision) return { refused: 'Compacted' };
    const kvs = findInRange(this.snapshots[revision - 1]!, key, options.rangeEnd);
    return { revision: this.revision, kvs, count: kvs.length, more: false };
  }

  private compact(revision: number): unknown {
    if (revision <= this.compactRevision) return { refused: 'Compacted' };
    if (revision > this.revision) return { refused: 'FutureRev' };
    this.compactRevision = revision;
    return { revision: this.revision };
  }

  private changes(fromRevision: number): unknown {
    if (fromRevision <= this.compactRevision) return { refused: 'Compacted' };
    return this.events.filter(({ kv }) => kv.modRevision >= fromRevision);
  }
}

/**
 * Returns a call's value, or its EtcdError code as `{ refused }`. Other errors are rethrown so that
 * the learner sees them.
 */
export function readOutcome(result: { value: unknown } | { error: Error }): unknown {
  if ('value' in result) return result.value;
  if (result.error instanceof EtcdError) return { refused: result.error.code };
  throw result.error;
}

function findInRange(snapshot: Snapshot, key: string, rangeEnd: string | undefined): KeyValue[] {
  return [...snapshot.values()]
    .filter((kv) => (rangeEnd === undefined ? kv.key === key : compareBytes(kv.key, key) >= 0))
    .filter((kv) => !rangeEnd || rangeEnd === fromKey || compareBytes(kv.key, rangeEnd) < 0)
    .sort((a, b) => compareBytes(a.key, b.key));
}
