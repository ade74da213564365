import type { MultiVersionStore } from 'course/kit';
import { LeasedStore, Lessor } from '#exercise/etcd/lease';
import { MvccStore } from '#reference/etcd/mvcc-store';
import { batch, callAll, shown } from '#suite';

/** The lessor of a server that does not lead, and its store. A failure shows the calls of both. */
export function makeFollower() {
  const hidden = new MvccStore();
  const lessor = new Lessor(hidden);
  return { hidden, lessor, store: shown(hidden, 'store', lessor) };
}

/** The same, but this server leads from time 0 on. */
export function makeLeader() {
  const parts = makeFollower();
  parts.lessor.promote(0);
  return parts;
}

/** A leader with lease 7 for 10 seconds, and the store whose puts can name it. */
export function makeLeasedStore() {
  const { hidden, lessor, store } = makeLeader();
  lessor.grant(7, 10, 0);
  return { lessor, store, leased: new LeasedStore(hidden, lessor) };
}

/** Puts keys into the store and attaches them to the lease. */
export function putAndAttach(
  { store, lessor }: { store: MultiVersionStore; lessor: Lessor },
  id: number,
  ...keys: string[]
): void {
  for (const key of keys) store.put(key, 'x', { lease: id });
  for (const ended of batch(
    lessor,
    keys.map((key) => ['attach', key, id]),
  ))
    if ('error' in ended) throw ended.error;
}

export function grantAll(lessor: Lessor, ...grants: [id: number, ttl: number][]): void {
  callAll(grants.map(([id, ttl]) => ({ on: lessor, method: 'grant', args: [id, ttl, 0] })));
}
