import { fromKey, type RangeResponse } from 'course/kit';
import { expect, it } from 'vitest';
import { attachCalls, callAll } from '#suite';
import { expectEtcdError, expectKeys, expectKvs, expectNoEtcdError } from '../expectations.ts';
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
    const response = store.put('a', 'z');
    const note = response?.prevKv === undefined ? '' : "Rule 3: The caller didn't ask for prevKv";
    expect(response, note).toEqual({ revision: 4 });
    expect(store.revision).toBe(4);
  });

  it("gives a new key version 1, and its put's revision as createRevision and modRevision (rule 2)", () => {
    const store = createStore(put('a', 'x'), put('b', 'y'));
    const response = expectNoEtcdError(
      () => store.range('b'),
      "Rule 6: To check the put, the test reads the current revision, 3, which isn't in the future.",
    );
    expect(
      response,
      response?.count === 0
        ? `Rules 2 and 5: range didn't find "b" at all. It was put at revision 3, so #at("b", 3) should find it in #history`
        : '"b" was put once, at revision 3, which is the current revision',
    ).toEqual({
      revision: 3,
      kvs: [{ key: 'b', value: 'y', createRevision: 3, modRevision: 3, version: 1, lease: 0 }],
      count: 1,
      more: false,
    });
  });

  it('updates modRevision and version but not createRevision on another put, even of the same value (rule 2)', () => {
    const store = createStore(put('a', 'x'), put('b', 'y'));
    expect(
      store.put('a', 'x'),
      'Rule 1: The store is at revision 3, and this put writes the same value again',
    ).toEqual({ revision: 4 });
    expectKvs(
      store.range('a'),
      '"a" was put at revisions 2 and 4, and #at should find the later put.',
    ).toEqual([{ key: 'a', value: 'x', createRevision: 2, modRevision: 4, version: 2, lease: 0 }]);
    store.put('a', 'x');
    expect(
      store.range('a').kvs[0]?.version,
      '"a" was put three times. Compared: kvs[0].version from range',
    ).toBe(3);
  });

  it('gives a key the lease from its latest put, or none (rule 2)', () => {
    const store = createStore(put('a', 'x', { lease: 7 }));
    expect(store.range('a').kvs[0]?.lease, 'Compared: kvs[0].lease from range').toBe(7);
    store.put('a', 'y');
    expect(
      store.range('a').kvs[0]?.lease,
      'The latest put had no lease. Compared: kvs[0].lease from range',
    ).toBe(0);
    const lease = 7_587_000_000_000_001;
    store.put('a', 'z', { lease });
    expect(
      store.range('a').kvs[0]?.lease,
      'A lease id can have 16 digits. Compared: kvs[0].lease from range',
    ).toBe(lease);
  });

  it('returns the replaced key-value when asked, if there was one (rule 3)', () => {
    const store = createStore();
    expect(
      store.put('a', 'x', { lease: 7, prevKv: true }),
      'Putting a new key replaces nothing, so there is no prevKv',
    ).toEqual({ revision: 2 });
    expect(
      store.put('a', 'y', { prevKv: true }),
      'The last put asks for prevKv, and replaces the "x" from revision 2',
    ).toEqual({
      revision: 3,
      prevKv: { key: 'a', value: 'x', createRevision: 2, modRevision: 2, version: 1, lease: 7 },
    });
    expect(store.put('a', 'z', { prevKv: false }), 'The last put has prevKv: false').toEqual({
      revision: 4,
    });
    expect(
      store.put('a', 'z', { prevKv: true }).prevKv,
      'The last put writes the same value again. Compared: the prevKv that put returned',
    ).toMatchObject({ value: 'z', modRevision: 4, version: 3 });
  });

  it('accepts an empty value (rule 4)', () => {
    const store = createStore(put('a', ''));
    expect(store.range('a')).toMatchObject({ count: 1, kvs: [{ key: 'a', value: '' }] });
    expect(
      store.put('a', 'x', { prevKv: true }).prevKv,
      'Rules 4 and 3: "a" exists with an empty value. Compared: the prevKv that put returned',
    ).toMatchObject({ value: '', version: 1 });
  });

  it('rejects a put with an empty key, and creates no revision (rule 4)', () => {
    const store = createStore();
    expectEtcdError(() => store.put('', 'x'), 'EmptyKey', 'A put with an empty key');
    expect(store.revision, 'A rejected put creates no revision').toBe(1);
  });

  it('handles keys that share a prefix or are named constructor', () => {
    const store = createStore(...putKeys('constructor', 'a', 'ab', '__proto__'));
    expectKvs(
      store.range('a'),
      'Rule 2: "a" and "ab" are different keys, and each was put once.',
    ).toMatchObject([{ key: 'a', version: 1 }]);
    expectKvs(store.range('b'), 'Rule 2: "b" was never put.').toEqual([]);
    const all = store.range('\0', { rangeEnd: fromKey });
    expectKeys(
      all,
      ['__proto__', 'a', 'ab', 'constructor'],
      'Rule 2: Four different keys were put.',
    );
    expect(
      all.kvs.map(({ version }) => version),
      'Rule 2: Each key was put once. Compared: the versions that range found',
    ).toEqual([1, 1, 1, 1]);
    const first = store.put('toString', 'x', { prevKv: true });
    expect(first, 'Rule 3: "toString" is a new key, so this put replaces nothing').toEqual({
      revision: 6,
    });
  });

  it('treats similar strings as different keys, and stores values unchanged', () => {
    const strings = ['key', 'Key', ' key', 'key ', 'key\n', 'key\0', ' ', 'k\u00e9y', 'ke\u0301y'];
    const store = createStore(...strings.map((text) => put(text, text)));
    const results = callAll(strings.map((text) => ({ on: store, method: 'range', args: [text] })));
    for (const [i, text] of strings.entries())
      expect(
        (results[i] as RangeResponse).kvs,
        `Rule 2: Each of these similar keys was put once. Compared: the kvs from range(${JSON.stringify(text)})`,
      ).toMatchObject([{ key: text, value: text, version: 1 }]);
  });

  it('gives all the puts in one write the same revision (rule 1)', () => {
    const store = createStore(put('a', 'x'));
    const txn = store.write();
    expect(txn.put('a', 'y'), 'All the puts in this write share revision 3').toEqual({
      revision: 3,
    });
    expect(
      txn.put('a', 'z', { prevKv: true }),
      'Rules 1 and 3: This put replaces "y", which the same write put at revision 3',
    ).toMatchObject({
      revision: 3,
      prevKv: { value: 'y', version: 2 },
    });
    applyCalls(txn, put('b', 'x'));
    expect(store.revision, "The write hasn't ended yet").toBe(2);
    expect(txn.end(), 'All the puts in this write share revision 3').toBe(3);
    attachCalls(() => [
      'store.put("a", "x") -> { revision: 2 }',
      'txn = store.write()',
      'txn.put("a", "y")',
      'txn.put("a", "z", { prevKv: true })',
      'txn.put("b", "x")',
      'txn.end() -> 3',
      'store.range("a", { rangeEnd: fromKey })',
    ]);
    const response = store.range('a', { rangeEnd: fromKey });
    if (response.kvs?.[0]?.key === 'a')
      expect(
        response.kvs[0].createRevision,
        'Rule 2: The createRevision of "a" is wrong after its third put. It must stay at the revision of the first put, however many follow. Compared: the createRevision of "a" that range returned',
      ).toBe(2);
    expectKvs(
      response,
      'Rule 2: A key-value is wrong after the write. "a" was created at revision 2, and the write put "a" twice more and "b" once, all at revision 3.',
    ).toMatchObject([
      { key: 'a', value: 'z', createRevision: 2, modRevision: 3, version: 3 },
      { key: 'b', createRevision: 3, modRevision: 3, version: 1 },
    ]);
  });
}
