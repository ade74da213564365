import type {
  CompactionResponse,
  DeleteRangeOptions,
  DeleteRangeResponse,
  KeyOperations,
  KeyValueEvent,
  MultiVersionStore,
  PutOptions,
  PutResponse,
  RangeOptions,
  RangeResponse,
  WriteTxn,
} from 'course/kit';
import { MvccStore } from '#reference/etcd/mvcc-store';

/** The number of revisions compacted before the first change. It doesn't fit in 32 bits. */
export const revisionOffset = 1_000_000_000_000;

/** Simulates a long-running store by adding `revisionOffset` to every revision of a new one. */
export class OldStore implements MultiVersionStore {
  readonly #store = new MvccStore();

  get revision(): number {
    return this.#store.revision + revisionOffset;
  }

  get compactRevision(): number {
    return this.#store.compactRevision + revisionOffset;
  }

  put(key: string, value: string, options?: PutOptions): PutResponse {
    return shiftRevisions(this.#store.put(key, value, options));
  }

  range(key: string, options?: RangeOptions): RangeResponse {
    return rangeWithOffset(this.#store, key, options);
  }

  deleteRange(key: string, options?: DeleteRangeOptions): DeleteRangeResponse {
    return shiftRevisions(this.#store.deleteRange(key, options));
  }

  compact(revision: number): CompactionResponse {
    return shiftRevisions(this.#store.compact(revision - revisionOffset));
  }

  changes(fromRevision: number): readonly KeyValueEvent[] {
    return shiftRevisions(this.#store.changes(fromRevision - revisionOffset));
  }

  write(): WriteTxn {
    const txn = this.#store.write();
    return {
      put: (...args) => shiftRevisions(txn.put(...args)),
      range: (...args) => rangeWithOffset(txn, ...args),
      deleteRange: (...args) => shiftRevisions(txn.deleteRange(...args)),
      end: () => txn.end() + revisionOffset,
    };
  }
}

function rangeWithOffset(
  store: KeyOperations,
  key: string,
  options: RangeOptions = {},
): RangeResponse {
  const { revision } = options;
  return shiftRevisions(
    store.range(key, revision ? { ...options, revision: revision - revisionOffset } : options),
  );
}

const revisionFields = ['revision', 'createRevision', 'modRevision'];

/** Adds `revisionOffset` to every revision in a response, except 0, which means none. */
function shiftRevisions<Result>(response: Result): Result {
  return JSON.parse(JSON.stringify(response), (name, value) =>
    revisionFields.includes(name) && value > 0 ? value + revisionOffset : value,
  );
}
