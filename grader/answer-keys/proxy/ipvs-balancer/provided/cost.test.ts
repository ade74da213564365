import { describe, expect, it } from 'vitest';
import { comparisons } from '../reference.ts';

describe('lookup cost', () => {
  it('compares older Services first in a chain, and newer ones in the same bucket first in the table', () => {
    const services = ['10.96.0.7:80', '10.96.0.8:80', '10.96.1.7:80', '10.96.0.237:443'];
    const counted = services.map((service) => comparisons(services, service));
    expect(counted, 'All but the second are in the same bucket').toEqual([
      { chain: 1, table: 3 },
      { chain: 2, table: 1 },
      { chain: 3, table: 2 },
      { chain: 4, table: 1 },
    ]);
  });

  it('finds the middle of 5,000 Services in 2,500 comparisons with a chain and 11 with the table', () => {
    const services = Array.from(
      { length: 5000 },
      (_, i) => `10.96.${Math.floor(i / 250)}.${(i % 250) + 1}:80`,
    );
    expect(comparisons(services, services[2499]!)).toEqual({ chain: 2500, table: 11 });
  });
});
