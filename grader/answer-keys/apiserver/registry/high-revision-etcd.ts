import type {
  RangeOptions,
  RangeResponse,
  TxnRequest,
  TxnResponse,
  WatchOptions,
  WatchResponse,
} from 'course/kit';
import { TestEtcd } from './fixtures.ts';

/** Added to every revision, so that revisions don't fit in 32 bits. */
const revisionOffset = 2 ** 32;

/**
 * A fake etcd that looks as if it has been running for years: its first revision is 2 ** 32 + 1.
 */
export class HighRevisionEtcd extends TestEtcd {
  override range(key: string, options?: RangeOptions): RangeResponse {
    return shiftRevisions(super.range(key, options));
  }

  override txn({ compare, ...request }: TxnRequest): TxnResponse {
    const unshifted = compare.map((each) =>
      each.target === 'mod' && each.than > 0 ? { ...each, than: each.than - revisionOffset } : each,
    );
    return shiftRevisions(super.txn({ ...request, compare: unshifted }));
  }

  override watch(key: string, options: WatchOptions = {}): number {
    const { startRevision = 0 } = options;
    const watchId = super.watch(key, {
      ...options,
      startRevision: startRevision && startRevision - revisionOffset,
    });
    this.lastWatch = [key, options];
    return watchId;
  }

  override drain(watchId: number): readonly WatchResponse[] {
    return shiftRevisions(super.drain(watchId));
  }
}

/** Returns a copy of a response with the offset added to every revision. */
function shiftRevisions<T>(response: T): T {
  return JSON.parse(JSON.stringify(response), (field, value) =>
    /revision$/i.test(field) && value > 0 ? value + revisionOffset : value,
  );
}
