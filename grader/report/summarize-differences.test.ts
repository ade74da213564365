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

it('shows two short arrays whole, each on one line', () => {
  const differences = [{ at: '[0]', expected: null, received: '{ a: 1 }' }];
  const received = '[\n  {\n    a: 1,\n  },\n  "b",\n]';
  expect(summarize({ expected: '["b"]', received, differences })).toEqual([
    { at: '', expected: '["b"]', received: '[{ a: 1 }, "b"]' },
  ]);
  expect(summarize({ expected: `["${'b'.repeat(200)}"]`, received, differences })).toEqual([
    { ...differences[0], at: 'item [0] of the array' },
  ]);
});

it('shows two short objects whole, unless they differ in just one field', () => {
  const values = { expected: '{ a: 1, b: [2] }', received: '{ a: 3, b: [4] }' };
  const [a, b] = ['a', 'b[0]'].map((at) => ({ at, expected: '1', received: '3' }));
  expect(summarize({ ...values, differences: [a, b] })).toEqual([{ at: '', ...values }]);
  expect(summarize({ ...values, differences: [b] })).toEqual([{ at: '', ...values }]);
  expect(summarize({ ...values, differences: [a] })).toEqual([{ ...a, at: 'the field a' }]);
});
