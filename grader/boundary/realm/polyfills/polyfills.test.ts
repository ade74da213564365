// Helpers for the cases below. On a new Node, the cases verify the expected values. On an old one,
// they test the polyfills.
import { expect, it } from 'vitest';
import { createRealm } from '../testing/create-realm.ts';

const prelude = `const set = (text) => new Set(text), text = (items) => [...items].join('');
  const thrown = (work) => { try { work(); } catch (error) { return error.name; } };
  const log = []; function* count() { try { for (let i = 0; ; i++) { log.push(i); yield i; } } finally { log.push('end'); } }`;

it.each<[string, unknown]>([
  ['Object.groupBy([1, 2, 3], (n, i) => (n + i > 1 ? 1 : "1"))', { 1: [1, 2, 3] }],
  ['Object.keys(Object.groupBy("ab", () => "__proto__"))', ['__proto__']],
  ['Object.getPrototypeOf(Object.groupBy([], String))', null],
  [
    '[...Map.groupBy(set("abc"), (c) => c > "a")]',
    [
      [false, ['a']],
      [true, ['b', 'c']],
    ],
  ],
  ['thrown(() => Object.groupBy([]))', 'TypeError'],
  ['text(set("ba").union(new Map([["c", 1], ["a", 1]])))', 'bac'],
  [
    '[text(set("abc").intersection(set("ca"))), text(set("ac").intersection(set("cba")))]',
    ['ca', 'ac'],
  ],
  ['[text(set("abc").difference(set("b"))), text(set("ab").difference(set("bcd")))]', ['ac', 'a']],
  ['text(set("ab").symmetricDifference(set("cb")))', 'ac'],
  ['["ab", "bc"].map((other) => set("a").isSubsetOf(set(other)))', [true, false]],
  ['["a", "c"].map((other) => set("ab").isSupersetOf(set(other)))', [true, false]],
  [
    '["c", "b", "cde", "bcd"].map((other) => set("ab").isDisjointFrom(set(other)))',
    [true, false, true, false],
  ],
  ['thrown(() => set("a").union(["b"]))', 'TypeError'],
  [
    '[count().drop(1).filter((n) => n % 2).map((n, i) => n * 10 + i).take(2).toArray(), log]',
    [
      [10, 31],
      [0, 1, 2, 3, 'end'],
    ],
  ],
  ['[count().take(0).toArray(), log]', [[], []]],
  ['[count().find((n) => n > 0), log]', [1, [0, 1, 'end']]],
  [
    '[count().some((n) => n > 1), count().every((n) => n < 1), [].values().every(() => false)]',
    [true, false, true],
  ],
  ['(set("ab").values().forEach((c, i) => log.push(c + i)), log)', ['a0', 'b1']],
  [
    '[set("abc").keys().reduce((sum, c, i) => sum + c + i), [1].values().reduce((a, b) => [a, b], undefined)]',
    ['ab1c2', [null, 1]],
  ],
  ['text([1, 2].values().flatMap((n) => set([n, -n])))', '1-12-2'],
  [
    '[() => [].values().reduce(Math.max), () => count().take(-1), () => count().flatMap(String).next()].map(thrown)',
    ['TypeError', 'RangeError', 'TypeError'],
  ],
  [
    '[text(Iterator.from("ab").drop(1)), Iterator.from({ next: () => ({ value: 1 }) }).take(2).toArray()]',
    ['b', [1, 1]],
  ],
  ['new (class extends Iterator { next() { return { value: 7 }; } })().find(Boolean)', 7],
  ['text(Iterator.concat([1], set("ab")))', '1ab'],
  ['String(count().map(String))', '[object Iterator Helper]'],
  [
    '[new Map([[1, 2]]).getOrInsert(1, 3), new Map().getOrInsertComputed(1, String), new WeakMap().getOrInsert({}, 4)]',
    [2, '1', 4],
  ],
  ['RegExp.escape("a.b-c d\\n/é_1\\u2028")', '\\x61\\.b\\x2dc\\x20d\\n\\/é_1\\u2028'],
  [
    '[new RangeError(), Object.create(Error.prototype), null].map((each) => Error.isError(each))',
    [true, false, false],
  ],
  ['Object.keys(Promise.withResolvers())', ['promise', 'resolve', 'reject']],
  ['Promise.try((n) => n + 1, 1)', 2],
  ['Array.fromAsync([Promise.resolve(1), 2], (n, i) => n + i)', [1, 3]],
  ['[typeof Symbol.dispose, typeof Symbol.asyncDispose]', ['symbol', 'symbol']],
  ['[Object, Map, Set.prototype, Iterator.prototype].flatMap((each) => Object.keys(each))', []],
])('%s is the same on every Node version', async (code, expected) => {
  const value = await createRealm()(`${prelude}; ${code}`);
  expect(JSON.parse(JSON.stringify(value))).toEqual(expected);
});
