import { expect, it } from 'vitest';
import { findMissingLine } from './missing-line.ts';

const output = `NAME       READY   STATUS
web-7d4f   1/1     Running
old        0/1     Pending
`;

it('returns null if all lines appear, regardless of column widths', () => {
  expect(findMissingLine(['NAME READY STATUS', 'web-…   1/1 Running'], output)).toBeNull();
  expect(findMissingLine(['NAME …', '…', 'old 0/1 Pending'], output)).toBeNull();
});

it('returns the first line that is missing or out of order', () => {
  expect(findMissingLine(['web-… 0/1 …'], output)).toBe('web-… 0/1 …');
  expect(findMissingLine(['old 0/1 Pending', 'web-… 1/1 Running'], output)).toBe(
    'web-… 1/1 Running',
  );
});

it('treats regex metacharacters literally', () => {
  expect(findMissingLine(['a.c'], 'abc')).toBe('a.c');
  expect(findMissingLine(['(a) [b]'], '(a)  [b]')).toBeNull();
});
