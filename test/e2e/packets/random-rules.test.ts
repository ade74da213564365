import { parseIptables, seededRandom } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { findMissingSupport } from './find-missing-support.ts';
import { addresses, type Host } from './network.ts';
import { openConnections } from './open-connections.ts';
import { type Call, findUnexpectedOutcome } from './possible-outcomes.ts';
import { randomRules } from './random-rules.ts';

// To test other seeds: PACKET_SEEDS=1,2,3 npx vitest run test/e2e/packets/random-rules.test.ts
const seeds = (process.env.PACKET_SEEDS ?? '1,2,3').split(',').map(Number);

const hosts: readonly Host[] = ['client', 'pod-1', 'pod-3', 'node'];
const calls: readonly Call[] = hosts.flatMap((from) => [
  { from, to: '10.96.0.1', port: 80, times: 5 },
  { from, to: addresses.node, port: 30_001, times: 5 },
]);

describe.skipIf(findMissingSupport(''))('the packet tracer agrees with the kernel', () => {
  it.concurrent.each(seeds)('on random rules from seed %i', async (seed) => {
    const text = randomRules(seededRandom(seed));
    const rules = parseIptables(text);
    const outcomesByCall = await openConnections(text, calls);
    for (const call of calls)
      expect(
        findUnexpectedOutcome(rules, call, outcomesByCall.get(call)!),
        `${call.from} to ${call.to}:${call.port} with\n${text}`,
      ).toBeUndefined();
  });
});
