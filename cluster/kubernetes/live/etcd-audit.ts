import type { EtcdCluster } from '../etcd/etcd-cluster.ts';
import type { EtcdCall } from './etcd-call.ts';

const auditedCalls: readonly EtcdCall['call'][] = ['txn', 'deleteRange', 'revoke'];
const maxEntries = 10;

/** A client's request that changed etcd, with the revision that it created. */
export interface AuditEntry {
  readonly write: EtcdCall;
  readonly revision: number;
  readonly leader: number;
}

/**
 * Remembers the latest transactions and deletions from clients outside the cluster. A goal can't
 * tell from etcd's keys whether a write had a condition, or whether a lease was revoked or expired.
 */
export class EtcdAudit {
  /** Oldest first. */
  readonly entries: AuditEntry[] = [];

  /** Runs a call, and records it if it changed any keys. */
  run<T>(etcd: EtcdCluster, write: EtcdCall, execute: () => T): T {
    if (!auditedCalls.includes(write.call)) return execute();
    const before = etcd.head.revision;
    const response = execute();
    const { revision } = etcd.head;
    if (revision > before) this.entries.push({ write, revision, leader: etcd.leader.id });
    if (this.entries.length > maxEntries) this.entries.shift();
    return response;
  }
}
