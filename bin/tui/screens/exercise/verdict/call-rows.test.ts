import { expect, it } from 'vitest';
import { plainText } from '../../../../../text/line.ts';
import { callRows } from './call-rows.ts';

const did = [
  'new Queue()',
  'queue.add("a")',
  'queue.add("b")',
  'queue.add("c")',
  'queue.get() -> "b"',
];
const rows = (calls: readonly string[], maxRows: number) =>
  callRows({ did: [...calls], received: '1' }, 40, maxRows).map(plainText);

it('shows all calls when they fit', () => {
  expect(rows(did, 5)).toEqual(did);
});

it('drops the constructor first', () => {
  expect(rows(did, 4)).toEqual(did.slice(1));
});

it('replaces earlier calls with a count to make space for the last one', () => {
  expect(rows(did, 3)).toEqual(['… 3 earlier calls; press t to see all', ...did.slice(3)]);
  expect(rows(['f()', '... 8 more calls ...', 'g()', 'h()'], 3)[0]).toBe(
    '… 9 earlier calls; press t to see all',
  );
});

it('puts the last call first when no other fits', () => {
  expect(rows(did, 1)).toEqual([did[4], '… 4 earlier calls; press t to see all']);
});

it("doesn't mistake the lines after the last call for calls", () => {
  const calls = ['rules(port)', '  your code called name()', 'Your rules: none'];
  expect(rows(calls, 1)).toEqual(calls);
});

it('shortens a long return value to keep the calls that led to it', () => {
  const calls = ['s.put("a")', `s.range() -> [${'"abcdefgh", '.repeat(9)}"z"]`];
  expect(rows(calls, 2)).toEqual(['s.put("a")', 's.range() -> ...']);
  expect(rows(calls, 9).at(-1)).toContain('"z"]');
});

it('keeps the call that threw visible when long prose follows it', () => {
  const threw = 's.get("a") -> threw Error: no';
  expect(rows([threw, ...Array<string>(12).fill('It is so. '.repeat(7))], 3)[0]).toBe(threw);
});

it("doesn't repeat an error that the note already shows", () => {
  const test = { did: ['f() -> threw Error: no'], received: null, message: 'It threw Error: no.' };
  expect(callRows(test, 40, 9).map(plainText)).toEqual(['f() -> threw the error noted above']);
});

it("starts an array that doesn't fit at the item that differs", () => {
  const differences = [{ at: '[2].a', expected: '4', received: '3' }];
  const test = {
    did: ['f() -> [\n  { a: 1 },\n  { a: 2 },\n  { a: 3 }]'],
    received: '',
    differences,
  };
  expect(callRows(test, 40, 3).map(plainText)).toEqual([
    'f() -> [',
    '  … 2 earlier items,',
    '  { a: 3 }]',
  ]);
});
