import { fromKey, type ManualClock, seededRandom } from 'course/kit';
import type { EtcdCluster } from '../etcd-cluster.ts';

/**
 * Performs 3500 writes while members randomly crash and restart. Returns the values that etcd must
 * hold afterwards.
 */
export function writeWithCrashes(etcd: EtcdCluster, clock: ManualClock, seed: number) {
  const random = seededRandom(seed);
  const written: Record<string, string> = {};
  for (let i = 0; i < 3500; i++) {
    const key = `key-${random.intn(5)}`;
    written[key] = String(i);
    etcd.put(key, String(i));
    if (random.intn(100) === 0 && etcd.restart().length === 0) etcd.stop(1 + random.intn(3));
    for (let ticks = random.intn(4); ticks > 0; ticks--) etcd.tick();
    clock.advance(100);
  }
  etcd.restart();
  for (let i = 0; i < 50; i++) etcd.tick();
  return written;
}

/** Returns the values of all keys, as read from the leader. */
export function readAllValues(etcd: EtcdCluster): Record<string, string> {
  const { kvs } = etcd.range(fromKey, { rangeEnd: fromKey });
  return Object.fromEntries(kvs.map(({ key, value }) => [key, value]));
}
