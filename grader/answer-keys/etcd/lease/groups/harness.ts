import type { MultiVersionStore } from 'course/kit';
import { LeasedStore, Lessor } from '#exercise/etcd/lease';
import { MvccStore } from '#reference/etcd/mvcc-store';
import { batch, callAll, shown } from '#suite';

/**
 * Creates the lessor and store of a follower. Calls to `store` appear in failure messages alongside
 * the lessor's, while calls to `rawStore` don't.
 */
export function createFollower() {
  const rawStore = new MvccStore();
  const lessor = new Lessor(rawStore);
  return { rawStore, lessor, store: shown(rawStore, 'store', lessor) };
}

/** Creates the lessor and store of a server that has been the leader since time 0. */
export function createLeader() {
  const server = createFollower();
  server.lessor.promote(0);
  return server;
}

/** Creates a leader with a leased store, and grants lease 7 for 10 seconds. */
export function createLeasedStore() {
  const { rawStore, lessor, store } = createLeader();
  lessor.grant(7, 10, 0);
  return { lessor, store, leased: new LeasedStore(rawStore, lessor) };
}

/** Puts the keys into the store and attaches them to lease `id`. */
export function putAndAttach(
  { store, lessor }: { store: MultiVersionStore; lessor: Lessor },
  id: number,
  ...keys: string[]
): void {
  for (const key of keys) store.put(key, 'x', { lease: id });
  for (const outcome of batch(
    lessor,
    keys.map((key) => ['attach', key, id]),
  ))
    if ('error' in outcome) throw outcome.error;
}

export function grantAll(lessor: Lessor, ...grants: [id: number, ttl: number][]): void {
  callAll(grants.map(([id, ttl]) => ({ on: lessor, method: 'grant', args: [id, ttl, 0] })));
}
