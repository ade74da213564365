import { EtcdError, type TxnRequest } from 'course/kit';
import type { DatabaseSize } from './regions/database-size.ts';

/**
 * The largest database that can still restart within the sandboxed cluster process's memory:
 * 100,000 small objects, or 128 MB of large ones.
 */
export const defaultQuotaBytes = 128 * 2 ** 20;

interface SizedMember {
  readonly id: number;
  readonly state: { readonly size: DatabaseSize | undefined };
}

/**
 * etcd's `--quota-backend-bytes` and its NOSPACE alarm. A member whose database has reached the
 * quota raises the alarm, and then no member accepts new data until a client disarms it.
 * Upstream: etcd 3.4, etcdserver/quota.go and applierV3Capped in etcdserver/apply.go.
 */
export class SpaceQuota {
  bytes = Number.POSITIVE_INFINITY;
  /** The ids of the members that have raised the alarm. */
  readonly alarms = new Set<number>();

  /** Call this before a write that can add data. Throws EtcdError if it must be rejected. */
  enforce(members: readonly SizedMember[]): void {
    for (const { id, state } of members) {
      if ((state.size?.total ?? 0) >= this.bytes) this.alarms.add(id);
    }
    if (this.alarms.size > 0) throw new EtcdError('NoSpace');
  }
}

/** As in etcd, a transaction can add data if either branch contains a put. */
export function containsPut({ success = [], failure = [] }: TxnRequest): boolean {
  return [...success, ...failure].some(({ op }) => op === 'put');
}
