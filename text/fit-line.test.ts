import { expect, it } from 'vitest';
import { headerLine } from './fit-line.ts';
import { line, plainText, span } from './line.ts';

it.each([
  [36, 'etcd › The store  easy, 5 min  kv.ts'],
  [35, 'etcd › The store              kv.ts'],
  [20, 'The store      kv.ts'],
  [14, 'The …    kv.ts'],
])('fits a header into %i columns without splitting a word', (columns, expected) => {
  const left = [span('etcd › ', 'muted'), span('The store'), span('  easy, 5 min', 'muted')];
  expect(plainText(headerLine(left, line('kv.ts'), columns))).toBe(expected);
});
