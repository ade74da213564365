import { expect, it } from 'vitest';
import { findMissingLine } from './missing-line.ts';

const output = `NAME       READY   STATUS
web-7d4f   1/1     Running
old        0/1     Pending
`;

it('finds nothing missing in what the output shows, whatever the columns', () => {
  expect(findMissingLine(['NAME READY STATUS', 'web-…   1/1 Running'], output)).toBeNull();
  expect(findMissingLine(['NAME …', '…', 'old 0/1 Pending'], output)).toBeNull();
});

it('names the line that is not there, or not in this order', () => {
  expect(findMissingLine(['web-… 0/1 …'], output)).toBe('web-… 0/1 …');
  expect(findMissingLine(['old 0/1 Pending', 'web-… 1/1 Running'], output)).toBe(
    'web-… 1/1 Running',
  );
});

it('takes signs for what they are', () => {
  expect(findMissingLine(['a.c'], 'abc')).toBe('a.c');
  expect(findMissingLine(['(a) [b]'], '(a)  [b]')).toBeNull();
});
