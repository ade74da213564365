import { expect, it } from 'vitest';
import { comparePodWorth } from './deletion-order.ts';

it('comparePodWorth counts the Pods again when an array is reused later', () => {
  const [a, b] = ['n1', 'n2'].map((nodeName) => ({ spec: { nodeName, containers: [] } }));
  const others = [a!];
  expect(comparePodWorth(a!, b!, others, 0)).toBeLessThan(0);
  others[0] = b!;
  expect(comparePodWorth(a!, b!, others, 1)).toBeGreaterThan(0);
});
