import type { Clock, KeyValueStore, LeaseGrantResponse, RequestOp, TxnRequest } from 'course/kit';

/** A store that supports leases, which expire keys automatically. */
export type LeasingStore = KeyValueStore & {
  grant(id: number, ttlSeconds: number): LeaseGrantResponse;
};

/**
 * Keys written within this window share a lease, because one lease per Event would cost more than
 * the Events themselves.
 */
const leaseReuseMs = 60_000;

/**
 * Wraps a store so that every key it writes expires after at least `ttlSeconds`. Used for Events,
 * which nothing else deletes.
 * Upstream: apiserver pkg/storage/etcd3/lease_manager.go.
 */
export function createExpiringStore(
  store: LeasingStore,
  ttlSeconds: number,
  clock: Clock,
): KeyValueStore {
  let lease = 0;
  let grantedAt = Number.NEGATIVE_INFINITY;
  const currentLease = () => {
    if (clock.now() - grantedAt >= leaseReuseMs) {
      lease = store.grant(0, ttlSeconds + leaseReuseMs / 1000).id;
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
