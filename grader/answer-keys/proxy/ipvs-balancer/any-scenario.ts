import * as fc from 'fast-check';
import type { Scenario } from './scenario.ts';

const anyStep = fc.record({
  what: fc.constantFrom(
    ...(['SYN', 'SYN', 'SYN', 'SYN', 'SYN', 'ACK', 'ACK', 'FIN', 'FIN', 'expire'] as const),
    ...(['a', 'a', 'b', 'b', 'c', 'd'] as const),
  ),
  weight: fc.constantFrom(0, 1, 1, 2, 3, 4, 6, 9),
  client: fc.integer({ min: 1, max: 6 }),
  deleted: fc.boolean(),
});

/** The address of the real server for each letter. The addresses share a prefix on purpose. */
const addresses: Readonly<Record<string, string>> = {
  a: '10.4.0.7:80',
  b: '10.4.0.7:8080',
  c: '10.4.0.70:80',
  d: '10.4.0.7:8',
};

/**
 * Generates a sequence of packets and server changes. A step that picks a real server adds it if
 * it's absent, and otherwise deletes it or changes its weight.
 */
export const anyScenario: fc.Arbitrary<Scenario> = fc
  .array(anyStep, { minLength: 1, maxLength: 40, size: 'max' })
  .map((steps) => {
    const present = new Set<string>();
    return steps
      .map(({ what, weight, client, deleted }) => {
        // Each of the six clients has its own IP address, so that source hashing can tell them
        // apart.
        if (what.length > 1) return `${what} 10.1.0.${client}:1`;
        const address = addresses[what];
        if (!present.has(what)) return present.add(what) && `add ${address} ${weight}`;
        if (!deleted) return `update ${address} ${weight}`;
        return present.delete(what) && `delete ${address}`;
      })
      .join(', ');
  });
