import { answerRange, fromKey, prefixEnd, type RangeOptions } from 'course/kit';
import { expect, it } from 'vitest';
import { batch } from '#suite';
import { expectEtcdError, expectKeys, expectValues } from '../expectations.ts';
import { applyCalls, createStore, put, putKeys } from '../harness.ts';

const targets = ['key', 'version', 'create', 'mod', 'value'] as const;
const sorts: RangeOptions['sort'][] = targets.flatMap((target) => [
  { target, order: 'ascend' },
  { target, order: 'descend' },
]);

/**
 * Tests reading keys as they were at an earlier revision (rules 5 and 6 of the exercise's brief).
 * `createStore` applies its arguments to an empty store at revision 1, so the first put is revision
 * 2. `rangeEnd: fromKey` means every key from this one on.
 */
export function testReadingPast(): void {
  it('reads a key as it was at each revision (rule 5)', () => {
    const store = createStore(put('a', 'x', { lease: 7 }), put('b', 'other'), put('a', 'y'));
    const first = { key: 'a', value: 'x', createRevision: 2, modRevision: 2, version: 1, lease: 7 };
    const last = { key: 'a', value: 'y', createRevision: 2, modRevision: 4, version: 2, lease: 0 };
    const readAt = (revision: number) => store.range('a', { revision }).kvs;
    expect(readAt(1), 'Key "a" at revision 1').toEqual([]);
    expect(readAt(2), 'Key "a" at revision 2').toEqual([first]);
    expect(readAt(3), 'Key "a" at revision 3, which changed only b').toEqual([first]);
    expect(readAt(4), 'Key "a" at revision 4').toEqual([last]);
  });

  it('reads a range as it was, and reports the current revision (rule 5)', () => {
    const store = createStore(...putKeys('a', 'b'), put('a', 'new'), ...putKeys('c'));
    const past = store.range('a', { rangeEnd: fromKey, revision: 3 });
    expectValues(past, ['value of a', 'value of b'], 'Values at revision 3');
    expect(past.revision, 'revision in the response').toBe(5);
    expectKeys(store.range('a', { rangeEnd: fromKey, revision: 2 }), ['a'], 'Keys at revision 2');
  });

  it('treats revision 0 as the current revision (rule 5)', () => {
    const store = createStore(put('a', 'x'), put('a', 'y'));
    const current = store.range('a', { revision: 0 });
    expectValues(current, ['y'], 'Values at revision 0, which means the current one');
  });

  it('sorts, limits and counts a past range like any other (rule 5)', () => {
    const entries: [string, string][] = [
      ['c', '2'],
      ['a', '3'],
      ['b', '1'],
      ['a', '3'],
      ['a', '3'],
      ['b', '1'],
    ];
    const store = createStore(...entries.map((entry) => put(...entry)), put('d', 'later'));
    const past = { rangeEnd: fromKey, revision: 7 };
    const { kvs } = store.range('a', past);
    expectKeys({ kvs }, ['a', 'b', 'c']);
    const variants = [
      ...sorts.map((sort) => ({ sort })),
      { limit: 2 },
      { keysOnly: true },
      { countOnly: true },
    ];
    const results = batch(
      store,
      variants.map((options) => ['range', 'a', { ...past, ...options }]),
    );
    for (const [i, options] of variants.entries())
      expect(results[i], `A range with ${JSON.stringify(options)}`).toEqual({
        value: answerRange(kvs, options, 8),
      });
    expectEtcdError(() => store.range(''), 'EmptyKey', 'A range with an empty key');
  });

  it("rejects a revision that the store hasn't reached (rule 6)", () => {
    const store = createStore(put('a', 'x'));
    const current = store.range('a', { revision: 2 });
    expectValues(current, ['x'], 'Values at the current revision');
    const readFuture = () => store.range('a', { revision: 3 });
    expectEtcdError(readFuture, 'FutureRev', 'A range at a future revision');
  });

  it('rejects a future revision even if no key matches (rule 6)', () => {
    const store = createStore(put('a', 'x'));
    expectEtcdError(
      () => store.range('b', { revision: 3 }),
      'FutureRev',
      'A range for b, which was never put, at revision 3',
    );
  });

  it('still reads the first of many versions (rule 5)', () => {
    const store = createStore();
    batch(store, Array(1100).fill(['put', 'a', 'same']));
    const [first] = store.range('a', { revision: 2 }).kvs;
    expect(first?.version, 'Version of "a" at revision 2, after 1,100 puts to it').toBe(1);
    expect(store.range('a').kvs[0]?.version, 'Current version of "a"').toBe(1100);
  });

  it('gives a paginated list a consistent snapshot while others write (rule 5)', () => {
    const pods = '/registry/pods/';
    const rangeEnd = prefixEnd(pods);
    const store = createStore(...putKeys(...['a', 'b', 'c', 'd'].map((name) => pods + name)));
    const first = store.range(pods, { rangeEnd, limit: 2 });
    expect(first, 'The first page').toMatchObject({ revision: 5, count: 4, more: true });

    applyCalls(store, put(`${pods}e`, 'too late for this list'), put(`${pods}d`, 'changed'));

    const { revision } = first;
    const second = store.range(`${pods}b\0`, { rangeEnd, limit: 2, revision });
    const values = ['value of /registry/pods/c', 'value of /registry/pods/d'];
    expectValues(second, values, 'Values on the second page, read at revision 5');
    expect(second, 'The second page').toMatchObject({ revision: 7, count: 2, more: false });
  });
}
