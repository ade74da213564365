import { expect, it } from 'vitest';
import {
  allEvents,
  expectComplete,
  expectNoNews,
  expectSilence,
  expectTold,
  expectWhole,
} from '../expectations.ts';
import { all, expectNews, makeHub, writeTogether } from './make-hub.ts';

export function checkNews(): void {
  it('a watcher gets what is written after the call of watch, and nothing from before', () => {
    const { hub, store } = makeHub();
    store.put('a', 'old');
    const id = hub.watch('a');
    expectSilence(hub.drain(id), 'The put of "old" came before the call of watch, rule 2');
    store.put('a', 'new');
    expectNews(hub, id, ['PUT a=new at 3'], 'After the put of new, rule 2');
  });

  it('what is written between the call of watch and the first drain is not lost', () => {
    const { hub, store } = makeHub();
    const id = hub.watch('a');
    store.put('a', 'x');
    store.put('a', 'y');
    expectNews(hub, id, ['PUT a=x at 2', 'PUT a=y at 3'], 'The first drain, rule 2');
  });

  it('each event comes once, drain by drain', () => {
    const { hub, store } = makeHub();
    const id = hub.watch('a');
    store.put('a', 'x');
    expectNews(hub, id, ['PUT a=x at 2'], 'The first drain, rule 3');
    expectSilence(hub.drain(id), 'A second drain right after the first, rules 3 and 5');
    store.put('a', 'y');
    expectNews(hub, id, ['PUT a=y at 3'], 'After one more put, rule 3');
  });

  it('a watcher of one key gets only the events of this key', () => {
    const { hub, store } = makeHub();
    const id = hub.watch('a');
    for (const key of ['aa', 'A', 'b', 'a', 'a\0']) store.put(key, 'x');
    expectNews(hub, id, ['PUT a=x at 5'], 'Five keys were put, rule 2');
    const folder = hub.watch('a/');
    store.put('a/b', 'x');
    expectSilence(hub.drain(folder), 'The put of a/b is no event of the key a/, rule 2');
  });

  it('a watcher of a range gets the events of its keys, in the order in which they were made', () => {
    const { hub, store } = makeHub();
    const range = hub.watch('b', { rangeEnd: 'd' });
    const open = hub.watch('b', all);
    for (const key of ['a', 'c', 'd', 'b']) store.put(key, 'x');
    store.deleteRange('c');
    const news = ['PUT c=x at 3', 'PUT b=x at 5', 'DELETE c at 6'];
    expectNews(hub, range, news, 'From b up to d, rules 2 and 3');
    const wide = ['PUT c=x at 3', 'PUT d=x at 4', 'PUT b=x at 5', 'DELETE c at 6'];
    expectNews(hub, open, wide, 'From b on, without an end');
  });

  it('a response has the id of its watcher and the revision of the store', () => {
    const { hub, store } = makeHub();
    hub.watch('z');
    const id = hub.watch('a');
    store.put('a', 'x');
    store.put('b', 'not watched');
    const responses = hub.drain(id);
    expectTold(responses, ['PUT a=x at 2'], 'rule 3');
    expectComplete(responses, { watchId: id, revision: 3 });
  });

  it('an event has the key-value as it was put', () => {
    const { hub, store } = makeHub();
    store.put('a', 'x');
    const id = hub.watch('a');
    store.put('a', 'y', { lease: 7 });
    const kv = { key: 'a', value: 'y', createRevision: 2, modRevision: 3, version: 2, lease: 7 };
    expect(allEvents(hub.drain(id)), 'The event of the put of y').toEqual([{ type: 'PUT', kv }]);
  });
}

export function checkWholeRevisions(): void {
  it('all events of one revision come in one response', () => {
    const { hub, store } = makeHub();
    const id = hub.watch('a', all);
    writeTogether(store, ['b', '1'], ['a', '1']);
    writeTogether(store, ['a', '2'], ['b', null], ['c', '2']);
    const responses = hub.drain(id);
    const news = ['PUT b=1 at 2', 'PUT a=1 at 2', 'PUT a=2 at 3', 'DELETE b at 3', 'PUT c=2 at 3'];
    expectTold(responses, news, 'Two writes of several changes, rule 3');
    expectWhole(responses);
  });

  it('the events of an open write come when it has ended, all of them', () => {
    const { hub, store } = makeHub();
    const early = hub.watch('a', all);
    const txn = store.write();
    txn.put('a', 'x');
    expectNoNews(hub.drain(early), 'While the write is open, rule 2');
    const late = hub.watch('a', all);
    txn.put('b', 'y');
    txn.end();
    const news = ['PUT a=x at 2', 'PUT b=y at 2'];
    expectNews(hub, early, news, 'This watcher drained while the write was open, rule 2');
    expectNews(hub, late, news, 'This watcher began while the write was open, rule 2');
  });
}

export function checkManyWatchers(): void {
  it('each watcher has its own place in the history', () => {
    const { hub, store } = makeHub();
    const [quick, slow] = [hub.watch('a'), hub.watch('a')];
    store.put('a', 'x');
    expectNews(hub, quick, ['PUT a=x at 2'], 'The first watcher');
    store.put('a', 'y');
    expectNews(hub, quick, ['PUT a=y at 3'], 'The first watcher again');
    const news = ['PUT a=x at 2', 'PUT a=y at 3'];
    expectNews(hub, slow, news, 'The second watcher, which drains for the first time, rule 3');
  });

  it('each hub has its own watchers', () => {
    const { hub, store } = makeHub();
    const id = hub.watch('a');
    makeHub().hub.watch('b');
    store.put('a', 'x');
    expectNews(hub, id, ['PUT a=x at 2'], 'The watcher of the first hub, rule 2');
  });

  it('a watcher can watch a key of any name', () => {
    const { hub, store } = makeHub();
    const id = hub.watch('__proto__');
    store.put('constructor', 'x');
    store.put('__proto__', 'y');
    expectNews(hub, id, ['PUT __proto__=y at 3'], 'rule 2');
  });
}
