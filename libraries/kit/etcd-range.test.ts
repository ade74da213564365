import { expect, it } from 'vitest';
import { fromKey, type KeyValue, prefixEnd, type RangeOptions, type SortTarget } from './etcd.ts';
import { answerRange, isInRange } from './etcd-range.ts';

const inRange = (keys: readonly string[], first: string, rangeEnd?: string) =>
  keys.filter((key) => isInRange(key, first, rangeEnd));

it('a range without an end contains a single key', () => {
  expect(inRange(['a', 'aa', 'b'], 'a')).toEqual(['a']);
});

it('a range includes its first key and excludes its end', () => {
  expect(inRange(['a', 'b', 'c', 'd'], 'b', 'd')).toEqual(['b', 'c']);
  expect(inRange(['a', 'b'], 'b', 'a')).toEqual([]);
  expect(inRange(['a', 'b'], 'a', 'a')).toEqual([]);
});

it('a range that ends in fromKey has no upper bound', () => {
  expect(inRange(['a', 'b', '😀'], 'b', fromKey)).toEqual(['b', '😀']);
});

it('a range up to prefixEnd contains the keys with that prefix', () => {
  const keys = ['nodes/a', 'pods', 'pods/db', 'pods/web', 'pods0'];
  expect(inRange(keys, 'pods/', prefixEnd('pods/'))).toEqual(['pods/db', 'pods/web']);
});

it('ranges compare keys in byte order', () => {
  expect(inRange(['Ａ', '😀'], 'a', '😀')).toEqual(['Ａ']);
  expect(inRange(['Ａ', '😀'], '😀', fromKey)).toEqual(['😀']);
});

/** Each of the five sort targets puts these in a different order. */
const keyValues: KeyValue[] = [
  { key: 'c', value: '2', createRevision: 3, modRevision: 7, version: 1, lease: 0 },
  { key: 'b', value: '3', createRevision: 2, modRevision: 5, version: 3, lease: 7 },
  { key: 'a', value: '1', createRevision: 4, modRevision: 6, version: 2, lease: 0 },
];
const keysOf = (options: RangeOptions) =>
  answerRange(keyValues, options, 9)
    .kvs.map(({ key }) => key)
    .join('');

it('returns all keys, sorted by key, by default', () => {
  const [c, b, a] = keyValues;
  const expected = { revision: 9, kvs: [a, b, c], count: 3, more: false };
  expect(answerRange(keyValues, {}, 9)).toEqual(expected);
  expect(answerRange(keyValues, { limit: 0 }, 9)).toEqual(expected);
});

it.each<[SortTarget, string]>([
  ['key', 'abc'],
  ['version', 'cab'],
  ['create', 'bca'],
  ['mod', 'bac'],
  ['value', 'acb'],
])('sorts by %s, ascending and descending', (target, expected) => {
  expect(keysOf({ sort: { target, order: 'ascend' } })).toBe(expected);
  const reversed = [...expected].reverse().join('');
  expect(keysOf({ sort: { target, order: 'descend' } })).toBe(reversed);
});

it('sorts strings in byte order', () => {
  const strings = ['😀', 'é', 'Ａ', 'z', 'B'];
  const kvs = strings.map((key) => ({ ...keyValues[0]!, key, value: key }));
  const order = ['B', 'z', 'é', 'Ａ', '😀'];
  expect(answerRange(kvs, {}, 9).kvs.map(({ key }) => key)).toEqual(order);
  const byValue = { sort: { target: 'value', order: 'ascend' } } as const;
  expect(answerRange(kvs, byValue, 9).kvs.map(({ value }) => value)).toEqual(order);
});

it('counts and sorts before it applies the limit and drops the values', () => {
  const sort = { target: 'value', order: 'descend' } as const;
  const { kvs, ...rest } = answerRange(keyValues, { sort, limit: 1, keysOnly: true }, 9);
  expect(kvs).toEqual([{ ...keyValues[1], value: '' }]);
  expect(rest).toEqual({ revision: 9, count: 3, more: true });
  expect(keyValues[1]!.value).toBe('3');
});

it('sets `more` to false when the limit equals the count', () => {
  expect(answerRange(keyValues, { limit: 3 }, 9).more).toBe(false);
});

it('returns only the count for countOnly, ignoring the limit', () => {
  const response = answerRange(keyValues, { countOnly: true, limit: 1 }, 9);
  expect(response).toEqual({ revision: 9, kvs: [], count: 3, more: false });
});
