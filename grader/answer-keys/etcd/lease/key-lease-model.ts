import type { DeleteRangeOptions } from 'course/kit';
import { type Change, formatDeletion, type StoreCall } from './calls.ts';

/**
 * A model of which keys exist and which lease each is attached to. The store and the lessor must
 * both agree with it.
 */
export class KeyLeaseModel {
  private readonly leases = new Set<number>();
  private readonly leaseOfKey = new Map<string, number>();

  /** Key and lease id pairs, sorted by key. 0 means no lease. */
  get entries(): [string, number][] {
    return [...this.leaseOfKey].sort(([a], [b]) => (a < b ? -1 : 1));
  }

  /**
   * Applies a call and returns one outcome per change or lessor call: an error code, `done`, or a
   * summary of what was deleted.
   */
  run(call: StoreCall): string[] {
    switch (call[0]) {
      case 'grant':
        if (this.leases.has(call[1])) return ['LeaseExist'];
        this.leases.add(call[1]);
        return ['done'];
      case 'revoke':
        return [this.revoke(call[1])];
      case 'write':
        return call[1].map((change) => this.applyChange(change));
      default:
        return [this.applyChange(call)];
    }
  }

  private applyChange(change: Change): string {
    if (change[0] === 'deleteRange') return this.delete(change[1], change[2]);
    const [, key, , { lease = 0, ignoreLease }] = change;
    const previousLease = this.leaseOfKey.get(key);
    if (ignoreLease && lease > 0) return 'LeaseProvided';
    if (lease > 0 && !this.leases.has(lease)) return 'LeaseNotFound';
    if (ignoreLease && previousLease === undefined) return 'KeyNotFound';
    this.leaseOfKey.set(key, ignoreLease ? (previousLease as number) : lease);
    return 'done';
  }

  private delete(key: string, { rangeEnd, prevKv }: DeleteRangeOptions): string {
    const isInRange = (candidate: string) =>
      rangeEnd === undefined ? candidate === key : candidate >= key && candidate < rangeEnd;
    const deletedKeys = [...this.leaseOfKey.keys()].filter(isInRange);
    for (const candidate of deletedKeys) this.leaseOfKey.delete(candidate);
    return formatDeletion(deletedKeys.length, prevKv ? deletedKeys : undefined);
  }

  private revoke(id: number): string {
    if (!this.leases.delete(id)) return 'LeaseNotFound';
    for (const [key, lease] of [...this.leaseOfKey]) if (lease === id) this.leaseOfKey.delete(key);
    return 'done';
  }
}
