import type { Clock } from 'course/kit';
import type { EtcdCluster } from '../etcd-cluster.ts';
import { createReferenceEtcd } from './reference-etcd.ts';

/** Holds etcd's saved state in memory, in place of the files that the daemon writes. */
export class FakeDisk {
  snapshot: readonly string[] = [];
  log: string[] = [];

  /** Starts an etcd from the saved state. */
  start(clock: Clock): EtcdCluster {
    return createReferenceEtcd(clock, {}, this);
  }

  saveLog(etcd: EtcdCluster): void {
    this.log.push(...etcd.takeLog());
  }

  /**
   * Saves a snapshot. Pass `clearLog = false` to simulate a crash right afterwards, which leaves
   * the old log behind.
   */
  saveSnapshot(etcd: EtcdCluster, clearLog = true): void {
    this.snapshot = etcd.snapshot();
    if (clearLog) this.log = [];
  }
}
