import { answerRange, fromKey, prefixEnd, type RangeOptions } from 'course/kit';
import { expect, it } from 'vitest';
import { batch } from '#suite';
import {
  expectEtcdError,
  expectKeys,
  expectKvs,
  expectNoEtcdError,
  expectValues,
} from '../expectations.ts';
import { applyCalls, createStore, put, putKeys } from '../harness.ts';
import { readOutcome } from '../model.ts';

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
    const readAt = (revision: number) => store.range('a', { revision });
    expectKvs(readAt(1), `"a" isn't put until revision 2.`).toEqual([]);
    expectKvs(readAt(2), '"a" is set to "x" at revision 2, and to "y" at 4.').toEqual([first]);
    expectKvs(readAt(3), '"a" is set to "x" at revision 2, and to "y" at 4.').toEqual([first]);
    expectKvs(readAt(4), '"a" is set to "x" at revision 2, and to "y" at 4.').toEqual([last]);
  });

  it('reads a range as it was, and reports the current revision (rule 5)', () => {
    const store = createStore(...putKeys('a', 'b'), put('a', 'new'), ...putKeys('c'));
    const past = store.range('a', { rangeEnd: fromKey, revision: 3 });
    expectValues(
      past,
      ['value of a', 'value of b'],
      'At revision 3, only the first two puts had happened.',
      3,
    );
    expect(
      past.revision,
      'The store is at revision 5. Compared: the revision in the response',
    ).toBe(5);
    expectKeys(
      store.range('a', { rangeEnd: fromKey, revision: 2 }),
      ['a'],
      'At revision 2, only the first put had happened.',
    );
  });

  it('treats revision 0 as the current revision (rule 5)', () => {
    const store = createStore(put('a', 'x'), put('a', 'y'));
    const current = store.range('a', { revision: 0 });
    expectValues(current, ['y'], 'Revision 0 means the current revision.');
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
    expectKeys({ kvs }, ['a', 'b', 'c'], `"d" isn't put until revision 8.`);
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
      expect(
        readOutcome(results[i]!),
        `Compared: the result of range at revision 7 with ${JSON.stringify(options)}`,
      ).toEqual(answerRange(kvs, options, 8));
    expectEtcdError(
      () => store.range(''),
      'EmptyKey',
      'Rule 4: Sorting, limits and counts are right. But a range with an empty key',
    );
  });

  it("rejects a revision that the store hasn't reached (rule 6)", () => {
    const store = createStore(put('a', 'x'));
    const note =
      "Rules 5 and 6: This is the ordinary case: revision 2 is the store's current revision, so the read must succeed.";
    const current = expectNoEtcdError(() => store.range('a', { revision: 2 }), note);
    expectValues(current, ['x'], note);
    const readFuture = () => store.range('a', { revision: 3 });
    expectEtcdError(readFuture, 'FutureRev', 'The store is at revision 2, so a read at revision 3');
  });

  it('rejects a future revision even if no key matches (rule 6)', () => {
    const store = createStore(put('a', 'x'));
    expectEtcdError(
      () => store.range('b', { revision: 3 }),
      'FutureRev',
      'The store is at revision 2, so a read at revision 3',
    );
  });

  it('still reads the first of many versions (rule 5)', () => {
    const store = createStore();
    batch(store, Array(1100).fill(['put', 'a', 'same']));
    const [first] = store.range('a', { revision: 2 }).kvs;
    expect(
      first?.version,
      'Revision 2 is the first of 1,100 puts of "a". Compared: kvs[0].version from range',
    ).toBe(1);
    expect(
      store.range('a').kvs[0]?.version,
      'Rule 2: "a" was put 1,100 times. Compared: kvs[0].version from range',
    ).toBe(1100);
  });

  it('gives a paginated list a consistent snapshot while others write (rule 5)', () => {
    const pods = '/registry/pods/';
    const rangeEnd = prefixEnd(pods);
    const store = createStore(...putKeys(...['a', 'b', 'c', 'd'].map((name) => pods + name)));
    const first = store.range(pods, { rangeEnd, limit: 2 });
    expect(first).toMatchObject({ revision: 5, count: 4, more: true });

    applyCalls(store, put(`${pods}e`, 'too late for this list'), put(`${pods}d`, 'changed'));

    const { revision } = first;
    const second = store.range(`${pods}b\0`, { rangeEnd, limit: 2, revision });
    const values = ['value of /registry/pods/c', 'value of /registry/pods/d'];
    expectValues(
      second,
      values,
      'The second page is read at revision 5, before the last two puts.',
    );
    expect(second, 'The second page is read at revision 5, before the last two puts').toMatchObject(
      { revision: 7, count: 2, more: false },
    );
  });
}
