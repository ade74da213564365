import { expect, it } from 'vitest';
import { quoteCall } from './quote-call.ts';

const text = `export function write(store) {
    const answer = store.txn({
      compare: [], // with )
      success: [')'],
    });
    return answer;
}
`;

it('quotes a multi-line call to its end, without its indentation', () => {
  expect(quoteCall(text, 2, 26)).toBe(
    "const answer = store.txn({\n  compare: [], // with )\n  success: [')'],\n});",
  );
});

it('quotes a single line at any other position', () => {
  expect(quoteCall(text, 6, 5)).toBe('return answer;');
  expect(quoteCall('\tif (a.b) {\n\t}', 1, 8)).toBe('if (a.b) {');
});

it('truncates a very long call, and returns nothing for a missing line', () => {
  expect(quoteCall(`f(\n${'  1,\n'.repeat(50)})`, 1, 1).split('\n')).toHaveLength(6);
  expect(quoteCall('a', 7, 1)).toBe('');
});

it('ignores the brackets in a regular expression', () => {
  expect(quoteCall('split(/[(]/);\nnext();', 1, 1)).toBe('split(/[(]/);');
});
