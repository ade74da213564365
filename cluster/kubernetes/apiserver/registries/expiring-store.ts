import type { Clock, KeyValueStore, LeaseGrantResponse, RequestOp, TxnRequest } from 'course/kit';

/** An etcd that can end keys by itself. */
export type LeasingStore = KeyValueStore & { grant(id: number, ttl: number): LeaseGrantResponse };

/** Keys that are written within so much time share a lease: one for each Event would cost more than the Events. */
const sharedMs = 60_000;

/**
 * An etcd in which everything that is written is gone after a while. Events are stored so: nobody deletes them.
 * Upstream: apiserver pkg/storage/etcd3/lease_manager.go.
 */
export function expireWrites(store: LeasingStore, ttl: number, clock: Clock): KeyValueStore {
  let lease = 0;
  let grantedAt = Number.NEGATIVE_INFINITY;
  const currentLease = () => {
    if (clock.now() - grantedAt >= sharedMs) {
      lease = store.grant(0, ttl + sharedMs / 1000).id;
      grantedAt = clock.now();
    }
    return lease;
  };
  const attachLease = (operation: RequestOp): RequestOp =>
    operation.op === 'put' ? { ...operation, lease: currentLease() } : operation;
  const txn = (request: TxnRequest) =>
    store.txn({ ...request, success: request.success.map(attachLease) });
  return {
    range: (...args) => store.range(...args),
    deleteRange: (...args) => store.deleteRange(...args),
    compact: (...args) => store.compact(...args),
    watch: (...args) => store.watch(...args),
    drain: (...args) => store.drain(...args),
    cancel: (...args) => store.cancel(...args),
    put: (key, value, options) => store.put(key, value, { ...options, lease: currentLease() }),
    txn,
  };
}
