import { fromKey, type RangeResponse } from 'course/kit';
import { expect, it } from 'vitest';
import { callAll } from '#suite';
import { expectEtcdError, expectKeys } from '../expectations.ts';
import { applyCalls, createStore, put, putKeys } from '../harness.ts';

/**
 * Tests how puts advance the store's revision and each key's createRevision, modRevision and
 * version (rules 1 to 4 of the exercise's brief). `createStore` applies its arguments to an empty
 * store.
 */
export function testRevisions(): void {
  it('starts at revision 1, and creates the next revision on each put (rule 1)', () => {
    const store = createStore();
    expect(store.revision).toBe(1);
    expect(store.put('a', 'x')).toEqual({ revision: 2 });
    expect(store.put('b', 'y')).toEqual({ revision: 3 });
    expect(store.put('a', 'z'), 'Rules 1 and 3').toEqual({ revision: 4 });
    expect(store.revision).toBe(4);
  });

  it("gives a new key version 1, and its put's revision as createRevision and modRevision (rule 2)", () => {
    const store = createStore(put('a', 'x'), put('b', 'y'));
    expect(store.range('b')).toEqual({
      revision: 3,
      kvs: [{ key: 'b', value: 'y', createRevision: 3, modRevision: 3, version: 1, lease: 0 }],
      count: 1,
      more: false,
    });
  });

  it('updates modRevision and version but not createRevision on another put, even of the same value (rule 2)', () => {
    const store = createStore(put('a', 'x'), put('b', 'y'));
    expect(store.put('a', 'x')).toEqual({ revision: 4 });
    expect(store.range('a').kvs).toEqual([
      { key: 'a', value: 'x', createRevision: 2, modRevision: 4, version: 2, lease: 0 },
    ]);
    store.put('a', 'x');
    expect(store.range('a').kvs[0]?.version, 'Version of "a" after its third put').toBe(3);
  });

  it('gives a key the lease from its latest put, or none (rule 2)', () => {
    const store = createStore(put('a', 'x', { lease: 7 }));
    expect(store.range('a').kvs[0]?.lease, 'Lease of "a" after a put with lease 7').toBe(7);
    store.put('a', 'y');
    expect(store.range('a').kvs[0]?.lease, 'Lease of "a" after a put without a lease').toBe(0);
    const lease = 7_587_000_000_000_001;
    store.put('a', 'z', { lease });
    expect(store.range('a').kvs[0]?.lease, 'Lease of "a" (a lease id can have 16 digits)').toBe(
      lease,
    );
  });

  it('returns the replaced key-value when asked, if there was one (rule 3)', () => {
    const store = createStore();
    expect(
      store.put('a', 'x', { lease: 7, prevKv: true }),
      'Putting a new key replaces nothing, so there is no prevKv',
    ).toEqual({ revision: 2 });
    expect(store.put('a', 'y', { prevKv: true })).toEqual({
      revision: 3,
      prevKv: { key: 'a', value: 'x', createRevision: 2, modRevision: 2, version: 1, lease: 7 },
    });
    expect(store.put('a', 'z', { prevKv: false }), "prevKv wasn't requested").toEqual({
      revision: 4,
    });
    expect(
      store.put('a', 'z', { prevKv: true }).prevKv,
      'prevKv from a put that writes the same value again',
    ).toMatchObject({ value: 'z', modRevision: 4, version: 3 });
  });

  it('accepts an empty value (rule 4)', () => {
    const store = createStore(put('a', ''));
    expect(store.range('a')).toMatchObject({ count: 1, kvs: [{ key: 'a', value: '' }] });
    expect(
      store.put('a', 'x', { prevKv: true }).prevKv,
      'prevKv from a put that replaces an empty value',
    ).toMatchObject({ value: '', version: 1 });
  });

  it('rejects a put with an empty key, and creates no revision (rule 4)', () => {
    const store = createStore();
    expectEtcdError(() => store.put('', 'x'), 'EmptyKey', 'A put with an empty key');
    expect(store.revision, 'Revision after the rejected put').toBe(1);
  });

  it('handles keys that share a prefix or are named constructor', () => {
    const store = createStore(...putKeys('constructor', 'a', 'ab', '__proto__'));
    expect(store.range('a').kvs, 'Result for "a"').toMatchObject([{ key: 'a', version: 1 }]);
    expect(store.range('b').kvs, 'Result for "b", which was never put').toEqual([]);
    const all = store.range('\0', { rangeEnd: fromKey });
    expectKeys(all, ['__proto__', 'a', 'ab', 'constructor']);
    expect(
      all.kvs.map(({ version }) => version),
      'Versions of the four keys',
    ).toEqual([1, 1, 1, 1]);
    const first = store.put('toString', 'x', { prevKv: true });
    expect(first, 'The first put of toString').toEqual({ revision: 6 });
  });

  it('treats similar strings as different keys, and stores values unchanged', () => {
    const strings = ['key', 'Key', ' key', 'key ', 'key\n', 'key\0', ' ', 'k\u00e9y', 'ke\u0301y'];
    const store = createStore(...strings.map((text) => put(text, text)));
    const results = callAll(strings.map((text) => ({ on: store, method: 'range', args: [text] })));
    for (const [i, text] of strings.entries())
      expect((results[i] as RangeResponse).kvs, `Result for ${JSON.stringify(text)}`).toMatchObject(
        [{ key: text, value: text, version: 1 }],
      );
  });

  it('gives all the puts in one write the same revision (rule 1)', () => {
    const store = createStore(put('a', 'x'));
    const txn = store.write();
    expect(txn.put('a', 'y'), 'The first put in the write').toEqual({ revision: 3 });
    expect(txn.put('a', 'z', { prevKv: true }), 'The second put in the write').toMatchObject({
      revision: 3,
      prevKv: { value: 'y', version: 2 },
    });
    applyCalls(txn, put('b', 'x'));
    expect(store.revision, "The store's revision before the write ends").toBe(2);
    expect(txn.end(), 'The result of end()').toBe(3);
    expect(store.range('a', { rangeEnd: fromKey }).kvs).toMatchObject([
      { key: 'a', value: 'z', createRevision: 2, modRevision: 3, version: 3 },
      { key: 'b', createRevision: 3, modRevision: 3, version: 1 },
    ]);
  });
}
