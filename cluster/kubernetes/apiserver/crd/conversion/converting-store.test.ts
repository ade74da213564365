import { ApiError, type KeyValue, type KeyValueStore, type WatchResponse } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { type Converter, ConvertingStore } from './converting-store.ts';

const entry = (key: string, value: string): KeyValue => ({
  key,
  value,
  createRevision: 1,
  modRevision: 1,
  version: 1,
  lease: 0,
});
const stored = (name: string) => entry(name, JSON.stringify({ apiVersion: 'v1', kind: name }));

/** A store that holds and tells always the same. */
function storeOf(all: readonly KeyValue[], news: WatchResponse[] = []) {
  const written: string[] = [];
  const store = {
    range: () => ({ revision: 1, kvs: all, count: all.length, more: false }),
    put(_: string, value: string) {
      written.push(value);
      return { revision: 2 };
    },
    watch: () => 1,
    drain: () => news.splice(0),
  } as unknown as KeyValueStore;
  return { store, written };
}

const converter: Converter = {
  isNeeded: () => true,
  read: (objects) => objects.map((each) => ({ ...each, apiVersion: 'v2' })),
  write: (object) => ({ ...object, apiVersion: 'v1' }),
};

describe('a store whose objects are converted', () => {
  it('shows one version and stores the other', () => {
    const { store, written } = storeOf([stored('a'), entry('gone', '')]);
    const converting = new ConvertingStore(store, converter);
    const values = converting.range('').kvs.map(({ value }) => value);
    expect(values).toEqual(['{"apiVersion":"v2","kind":"a"}', '']);
    converting.put('b', '{"apiVersion":"v2"}');
    expect(written).toEqual(['{"apiVersion":"v1"}']);
  });

  it('tells nothing before its turn while somebody has to be asked', () => {
    const news = ['a', 'b'].map((name) => ({
      watchId: 1,
      revision: 1,
      events: [{ type: 'PUT' as const, kv: stored(name) }],
    }));
    let isReady = false;
    const slow: Converter = {
      ...converter,
      read(objects) {
        if (isReady || objects[0]?.kind !== 'a') return converter.read(objects);
        throw new ApiError({ code: 504 });
      },
    };
    const converting = new ConvertingStore(storeOf([], news).store, slow);
    const tell = () => converting.drain(1).flatMap(({ events }) => events.map(({ kv }) => kv.key));
    expect(tell()).toEqual([]);
    isReady = true;
    expect(tell()).toEqual(['a', 'b']);
    expect(tell()).toEqual([]);
  });
});
