import { expect, it } from 'vitest';
import { getHardLimit } from './host.ts';

const limits = (
  processes: string,
) => `Limit                     Soft Limit           Hard Limit           Units
Max stack size            8388608              unlimited            bytes
Max processes             ${processes}            processes
Max open files            1024                 524288               files
`;

it.each([
  ['1024                 2048    ', 2048],
  ['1024                 unlimited', Number.POSITIVE_INFINITY],
])('uses the hard limit, not the soft one: %s', (processes, expected) => {
  expect(getHardLimit('processes', limits(processes))).toBe(expected);
});

it('returns Infinity if the kernel reports no limits', () => {
  expect(getHardLimit('processes', '')).toBe(Number.POSITIVE_INFINITY);
});
