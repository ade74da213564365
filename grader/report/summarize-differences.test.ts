import { expect, it } from 'vitest';
import { createFakeTest } from '../verdict/testing/fake-record.ts';
import { summarizeDifferences } from './summarize-differences.ts';

const summarize = (fields: object) => summarizeDifferences(createFakeTest('Get', 'works', fields));

it('merges the same difference at several paths into one', () => {
  const mismatch = { expected: 'true', received: 'false' };
  const missing = { at: '', expected: 'true', received: null };
  const differences = [{ at: 'a', ...mismatch }, missing, { at: 'c', ...mismatch }];
  expect(summarize({ differences })).toEqual([
    { at: 'the field a, the field c', ...mismatch },
    missing,
  ]);
});

it('leaves two arrays whole if they are short and one lacks an item', () => {
  const differences = [{ at: '[0]', expected: null, received: '"a"' }];
  expect(summarize({ expected: '[]', received: '["a"]', differences })).toEqual([]);
  expect(summarize({ expected: '[]', received: '[\n"a"]', differences })).toHaveLength(1);
});

it('leaves two short values whole, unless they differ in just one field', () => {
  const values = { expected: '{ a: 1, b: [2] }', received: '{ a: 3, b: [4] }' };
  const [a, b] = ['a', 'b[0]'].map((at) => ({ at, expected: '1', received: '3' }));
  expect(summarize({ ...values, differences: [a, b] })).toEqual([]);
  expect(summarize({ ...values, differences: [b] })).toEqual([]);
  expect(summarize({ ...values, differences: [a] })).toEqual([{ ...a, at: 'the field a' }]);
});
