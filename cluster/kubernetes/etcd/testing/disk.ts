import type { Clock } from 'course/kit';
import type { EtcdCluster } from '../etcd-cluster.ts';
import { newEtcd } from './reference-etcd.ts';

/** Keeps what an etcd has to leave behind, as a daemon does on a real disk. */
export class Disk {
  snapshot: readonly string[] = [];
  log: string[] = [];

  /** Starts an etcd with what is here. */
  start(clock: Clock): EtcdCluster {
    return newEtcd(clock, {}, this);
  }

  keepLog(etcd: EtcdCluster): void {
    this.log.push(...etcd.takeLog());
  }

  /** A crash right after it can leave the old log behind. */
  keepSnapshot(etcd: EtcdCluster, cutLog = true): void {
    this.snapshot = etcd.snapshot();
    if (cutLog) this.log = [];
  }
}
