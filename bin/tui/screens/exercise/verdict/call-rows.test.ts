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
const rows = (calls: readonly string[], room: number) =>
  callRows({ did: [...calls], received: '1' }, 40, room).map(plainText);

it('all calls are told where they have room', () => {
  expect(rows(did, 5)).toEqual(did);
});

it('the constructor is the first that gives way', () => {
  expect(rows(did, 4)).toEqual(did.slice(1));
});

it('earlier calls give way to the last one, and are counted', () => {
  expect(rows(did, 3)).toEqual(['… 3 earlier calls; press t to see all', ...did.slice(3)]);
  expect(rows(['f()', '... 8 more calls ...', 'g()', 'h()'], 3)[0]).toBe(
    '… 9 earlier calls; press t to see all',
  );
});

it('the last call comes first where there is room for no other', () => {
  expect(rows(did, 1)).toEqual([did[4], '… 4 earlier calls; press t to see all']);
});

it('what follows the last call is not taken for a call', () => {
  const told = ['rules(port)', '  your code called name()', 'Your rules: none'];
  expect(rows(told, 1)).toEqual(told);
});

it('a long answer gives way to the calls that led to it', () => {
  const told = ['s.put("a")', `s.range() -> [${'"abcdefgh", '.repeat(9)}"z"]`];
  expect(rows(told, 2)).toEqual(['s.put("a")', 's.range() -> ...']);
  expect(rows(told, 9).at(-1)).toContain('"z"]');
});

it('long sentences behind the call that threw do not fold it', () => {
  const threw = 's.get("a") -> threw Error: no';
  expect(rows([threw, ...Array<string>(12).fill('It is so. '.repeat(7))], 3)[0]).toBe(threw);
});

it('an error that the note tells is not told again', () => {
  const test = { did: ['f() -> threw Error: no'], received: null, message: 'It threw Error: no.' };
  expect(callRows(test, 40, 9).map(plainText)).toEqual(['f() -> threw the error noted above']);
});

it('a list that has no room begins with the item that differs', () => {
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
