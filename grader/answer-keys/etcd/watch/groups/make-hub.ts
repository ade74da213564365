import { fromKey } from 'course/kit';
import { WatchHub } from '#exercise/etcd/watch';
import { MvccStore } from '#reference/etcd/mvcc-store';
import { shown } from '#suite';
import { expectTold } from '../expectations.ts';
import { StoreWindow } from '../store-window.ts';

/** A hub over an empty store. A failure shows the calls of both. */
export function makeHub() {
  const hidden = new MvccStore();
  const window = new StoreWindow(hidden);
  const hub = new WatchHub(window);
  shown(window, 'store', hub);
  return { hub, hidden, store: shown(hidden, 'store', hub) };
}

/** As the options of a watcher: every key from its key on. */
export const all = { rangeEnd: fromKey };

/** Puts 1, 2, 3 ... as the values of a key, each at a revision of its own. */
export function putTimes(store: MvccStore, key: string, count: number): void {
  for (let i = 1; i <= count; i++) store.put(key, String(i));
}

/** Makes several changes at one revision: a value is put, and null deletes. */
export function writeTogether(store: MvccStore, ...changes: [key: string, value: string | null][]) {
  const txn = store.write();
  for (const [key, value] of changes)
    if (value === null) txn.deleteRange(key);
    else txn.put(key, value);
  txn.end();
}

/** Drains a watcher and compares the events that it gets. */
export function expectNews(hub: WatchHub, watchId: number, lines: string[], what?: string): void {
  expectTold(hub.drain(watchId), lines, what);
}
