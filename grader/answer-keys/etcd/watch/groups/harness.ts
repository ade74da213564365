import { fromKey } from 'course/kit';
import { WatchHub } from '#exercise/etcd/watch';
import { MvccStore } from '#reference/etcd/mvcc-store';
import { shown } from '#suite';
import { expectNoEtcdError } from '../../mvcc-store/expectations.ts';
import { expectEvents } from '../expectations.ts';
import { StoreView } from '../store-view.ts';

/**
 * Creates a hub over an empty store. Calls to `store` appear in failure messages alongside the
 * hub's, while calls to `rawStore` don't.
 */
export function createHub() {
  const rawStore = new MvccStore();
  const view = new StoreView(rawStore);
  const hub = new WatchHub(view);
  shown(view, 'store', hub);
  return { hub, rawStore, store: shown(rawStore, 'store', hub) };
}

/** Watch options for every key from the watcher's key on. */
export const allFromKey = { rangeEnd: fromKey };

/** Puts the values 1 to `count` to a key, each in its own revision. */
export function putTimes(store: MvccStore, key: string, count: number): void {
  for (let i = 1; i <= count; i++) store.put(key, String(i));
}

/** Makes several changes in one revision. A null value deletes the key. */
export function writeTogether(store: MvccStore, ...changes: [key: string, value: string | null][]) {
  const txn = store.write();
  for (const [key, value] of changes)
    if (value === null) txn.deleteRange(key);
    else txn.put(key, value);
  txn.end();
}

/** Drains a watcher and compares the events that it receives. */
export function expectDrain(hub: WatchHub, watchId: number, lines: string[], note: string): void {
  const responses = expectNoEtcdError(() => hub.drain(watchId), note);
  expectEvents(responses, lines, note);
}
