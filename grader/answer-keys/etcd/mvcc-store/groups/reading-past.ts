import { answerRange, fromKey, prefixEnd, type RangeOptions } from 'course/kit';
import { expect, it } from 'vitest';
import { batch } from '#suite';
import { expectKeys, expectRefused, expectValues } from '../expectations.ts';
import { callInRow, makeStore, put, putKeys } from '../make-store.ts';

const targets = ['key', 'version', 'create', 'mod', 'value'] as const;
const sorts: RangeOptions['sort'][] = targets.flatMap((target) => [
  { target, order: 'ascend' },
  { target, order: 'descend' },
]);

/** Rules 5 and 6. */
export function testReadingPast(): void {
  it('a key reads as it was at each revision (rule 5)', () => {
    const store = makeStore(put('a', 'x', { lease: 7 }), put('b', 'other'), put('a', 'y'));
    const first = { key: 'a', value: 'x', createRevision: 2, modRevision: 2, version: 1, lease: 7 };
    const last = { key: 'a', value: 'y', createRevision: 2, modRevision: 4, version: 2, lease: 0 };
    const at = (revision: number) => store.range('a', { revision }).kvs;
    expect(at(1), 'a read at revision 1').toEqual([]);
    expect(at(2), 'a read at revision 2').toEqual([first]);
    expect(at(3), 'a read at revision 3, which changed only b').toEqual([first]);
    expect(at(4), 'a read at revision 4').toEqual([last]);
  });

  it('a range of keys reads as it was, and tells the revision of today (rule 5)', () => {
    const store = makeStore(...putKeys('a', 'b'), put('a', 'new'), ...putKeys('c'));
    const past = store.range('a', { rangeEnd: fromKey, revision: 3 });
    expectValues(past, ['value of a', 'value of b'], 'Values at revision 3');
    expect(past.revision, 'revision in the response').toBe(5);
    expectKeys(store.range('a', { rangeEnd: fromKey, revision: 2 }), ['a'], 'Keys at revision 2');
  });

  it('revision 0 is the present (rule 5)', () => {
    const store = makeStore(put('a', 'x'), put('a', 'y'));
    const now = store.range('a', { revision: 0 });
    expectValues(now, ['y'], 'Values read at revision 0, the present');
  });

  it('a range of the past is sorted, cut and counted like any other (rule 5)', () => {
    const texts: [string, string][] = [
      ['c', '2'],
      ['a', '3'],
      ['b', '1'],
      ['a', '3'],
      ['a', '3'],
      ['b', '1'],
    ];
    const store = makeStore(...texts.map((text) => put(...text)), put('d', 'later'));
    const past = { rangeEnd: fromKey, revision: 7 };
    const { kvs } = store.range('a', past);
    expectKeys({ kvs }, ['a', 'b', 'c']);
    const asked = [
      ...sorts.map((sort) => ({ sort })),
      { limit: 2 },
      { keysOnly: true },
      { countOnly: true },
    ];
    const found = batch(
      store,
      asked.map((options) => ['range', 'a', { ...past, ...options }]),
    );
    for (const [i, options] of asked.entries())
      expect(found[i], `A range with ${JSON.stringify(options)}`).toEqual({
        value: answerRange(kvs, options, 8),
      });
    expectRefused(() => store.range(''), 'EmptyKey', 'A range with an empty key');
  });

  it('a revision that the store has not reached is refused (rule 6)', () => {
    const store = makeStore(put('a', 'x'));
    const now = store.range('a', { revision: 2 });
    expectValues(now, ['x'], 'Values read at the present revision');
    const ahead = () => store.range('a', { revision: 3 });
    expectRefused(ahead, 'FutureRev', "A range at a revision above the store's");
  });

  it('a revision in the future is refused even if no key is found (rule 6)', () => {
    const store = makeStore(put('a', 'x'));
    expectRefused(
      () => store.range('b', { revision: 3 }),
      'FutureRev',
      'A range of b, which was never put, at revision 3',
    );
  });

  it('the first of many versions can still be read (rule 5)', () => {
    const store = makeStore();
    batch(store, Array(1100).fill(['put', 'a', 'same']));
    const [first] = store.range('a', { revision: 2 }).kvs;
    expect(first?.version, 'Version of a at revision 2, after 1,100 puts of a').toBe(1);
    expect(store.range('a').kvs[0]?.version, 'Version of a now').toBe(1100);
  });

  it('a list read page by page shows one moment, although others write meanwhile (rule 5)', () => {
    const pods = '/registry/pods/';
    const rangeEnd = prefixEnd(pods);
    const store = makeStore(...putKeys(...['a', 'b', 'c', 'd'].map((name) => pods + name)));
    const first = store.range(pods, { rangeEnd, limit: 2 });
    expect(first, 'The first page').toMatchObject({ revision: 5, count: 4, more: true });

    callInRow(store, put(`${pods}e`, 'too late for this list'), put(`${pods}d`, 'changed'));

    const { revision } = first;
    const second = store.range(`${pods}b\0`, { rangeEnd, limit: 2, revision });
    const values = ['value of /registry/pods/c', 'value of /registry/pods/d'];
    expectValues(second, values, 'Values of the second page, read at revision 5');
    expect(second, 'The second page').toMatchObject({ revision: 7, count: 2, more: false });
  });
}
