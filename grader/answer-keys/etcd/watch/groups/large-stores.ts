import { expect, it } from 'vitest';
import { WatchHub } from '#exercise/etcd/watch';
import { attachCalls, batch, shown } from '#suite';
import { OldStore, revisionOffset } from '../../mvcc-store/old-store.ts';
import { allEvents, expectEvents, formatEventWithPrevKv } from '../expectations.ts';
import { StoreView } from '../store-view.ts';
import { createHub, expectDrain, putTimes, writeTogether } from './harness.ts';

export function testLargeStores(): void {
  it('handles the large revisions of a long-running store', () => {
    const rawStore = new OldStore();
    const view = new StoreView(rawStore);
    const hub = new WatchHub(view);
    shown(view, 'store', hub);
    const store = shown(rawStore, 'store', hub);
    store.put('a', 'x');
    const past = hub.watch('a', { startRevision: revisionOffset + 2, prevKv: true });
    const present = hub.watch('a');
    store.put('a', 'y');
    const expectedEvents = [
      `PUT a=x at ${revisionOffset + 2}`,
      `PUT a=y at ${revisionOffset + 3}, with prevKv a=x at ${revisionOffset + 2}`,
    ];
    expectEvents(
      hub.drain(past),
      expectedEvents,
      'Rules 6 and 9: The watcher starts at the revision of the first put.',
      formatEventWithPrevKv,
    );
    expectDrain(
      hub,
      present,
      [`PUT a=y at ${revisionOffset + 3}`],
      'Rule 2: This watcher started between the two puts.',
    );
    store.put('a', 'z');
    expectDrain(
      hub,
      present,
      [`PUT a=z at ${revisionOffset + 4}`],
      'Rule 3: The watcher has already received the put of "y".',
    );
  });

  it('distinguishes long keys that differ only in their last character', () => {
    const { hub, store } = createHub();
    const path = 'path/'.repeat(250);
    attachCalls(() => [
      'const path = "path/".repeat(250)',
      'watchHub.watch(path + "b")',
      'watchHub.watch(path + "b", { rangeEnd: path + "d" })',
      'store.put(path + "a", "a"), and the same with b, c and d',
    ]);
    const id = hub.watch(`${path}b`);
    const range = hub.watch(`${path}b`, { rangeEnd: `${path}d` });
    for (const letter of ['a', 'b', 'c', 'd']) store.put(`${path}${letter}`, letter);
    const drainValues = (watcher: number) =>
      allEvents(hub.drain(watcher)).map(({ kv }) => kv.value);
    expect(drainValues(id), 'Rule 2. Compared: the values that the first watcher received').toEqual(
      ['b'],
    );
    expect(
      drainValues(range),
      'Rule 2. Compared: the values that the second watcher received',
    ).toEqual(['b', 'c']);
  });

  it('supports many watchers', () => {
    const { hub, store } = createHub();
    const first = hub.watch('a');
    const others = batch(hub, Array(1100).fill(['watch', 'a']));
    const ids = new Set([first, ...others.map((each) => 'value' in each && each.value)]);
    expect(ids.size, 'Rule 1. Compared: the number of distinct ids among 1,101 watchers').toBe(
      1101,
    );
    store.put('a', 'x');
    expectDrain(hub, first, ['PUT a=x at 2'], 'Rule 2: This is the first of 1,101 watchers.');
  });

  it('delivers everything that a watcher missed during a long absence', () => {
    const { hub, store, rawStore } = createHub();
    attachCalls(() => [
      'watchHub.watch("a")',
      'store.put("a", ...), 1,101 times, in 1,052 revisions',
      'watchHub.drain',
    ]);
    const id = hub.watch('a');
    putTimes(rawStore, 'a', 1050);
    writeTogether(rawStore, ...Array(50).fill(['a', 'x']));
    store.put('a', 'last');
    const events = allEvents(hub.drain(id));
    expect(events.length, 'Rule 2. Compared: the number of events from drain').toBe(1101);
    expect(
      events.at(-1)?.kv.value,
      'Rule 3. Compared: the value in the last event from drain',
    ).toBe('last');
  });
}
