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

/** Creates a fake store with fixed contents and watch responses. */
function createFakeStore(contents: readonly KeyValue[], watchResponses: WatchResponse[] = []) {
  const written: string[] = [];
  const store = {
    range: () => ({ revision: 1, kvs: contents, count: contents.length, more: false }),
    put(_: string, value: string) {
      written.push(value);
      return { revision: 2 };
    },
    watch: () => 1,
    drain: () => watchResponses.splice(0),
  } as unknown as KeyValueStore;
  return { store, written };
}

const converter: Converter = {
  isNeeded: () => true,
  read: (objects) => objects.map((each) => ({ ...each, apiVersion: 'v2' })),
  write: (object) => ({ ...object, apiVersion: 'v1' }),
};

describe('ConvertingStore', () => {
  it('reads objects in one version and stores them in another', () => {
    const { store, written } = createFakeStore([stored('a'), entry('gone', '')]);
    const converting = new ConvertingStore(store, converter);
    const values = converting.range('').kvs.map(({ value }) => value);
    expect(values).toEqual(['{"apiVersion":"v2","kind":"a"}', '']);
    converting.put('b', '{"apiVersion":"v2"}');
    expect(written).toEqual(['{"apiVersion":"v1"}']);
  });

  it('holds back watch events, in order, while a conversion is pending', () => {
    const watchResponses = ['a', 'b'].map((name) => ({
      watchId: 1,
      revision: 1,
      events: [{ type: 'PUT' as const, kv: stored(name) }],
    }));
    let isReady = false;
    const slow: Converter = {
      ...converter,
      read(objects) {
        if (isReady || objects[0]?.kind !== 'a') return converter.read(objects);
        // A converter throws 504 while it's waiting for its webhook.
        throw new ApiError({ code: 504 });
      },
    };
    const converting = new ConvertingStore(createFakeStore([], watchResponses).store, slow);
    const drainKeys = () =>
      converting.drain(1).flatMap(({ events }) => events.map(({ kv }) => kv.key));
    expect(drainKeys()).toEqual([]);
    isReady = true;
    expect(drainKeys()).toEqual(['a', 'b']);
    expect(drainKeys()).toEqual([]);
  });
});
