import { fromKey, type ManualClock, seededRandom } from 'course/kit';
import type { EtcdCluster } from '../etcd-cluster.ts';

/** Writes 3500 times while members crash and start again. Gives the values that etcd must have then. */
export function liveThroughCrashes(etcd: EtcdCluster, clock: ManualClock, seed: number) {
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

/** The values of all keys, as the leader has them. */
export function valuesOf(etcd: EtcdCluster): Record<string, string> {
  const { kvs } = etcd.range(fromKey, { rangeEnd: fromKey });
  return Object.fromEntries(kvs.map(({ key, value }) => [key, value]));
}
