import { parseIptables } from 'course/kit';
import { beforeAll, describe, expect, it } from 'vitest';
import { iptablesRules } from '#reference/proxy/service-proxy';
import { calls } from './calls.ts';
import { tailOf } from './fair-dice.ts';
import { lackFor } from './lacks.ts';
import { podNetwork } from './network.ts';
import { openConnections } from './open-connections.ts';
import { type Call, possibleEnds, surpriseIn } from './possible-ends.ts';
import { services, slices } from './services.ts';

// Rules that kube-proxy would write, in a real kernel. Whoever doubts the tracer asks here.
const text = iptablesRules(services, slices, { name: 'node', clusterCIDR: podNetwork });

const lack = lackFor(text);
if (lack) console.error(`\n*** SKIPPED: real packets need ${lack} ***\n`);

// No more than 50 counts are compared, each on both sides: fair dice fail less than once in a million runs.
const hardlyEver = 1e-8;

describe.skipIf(lack)('real connections end as the packet tracer says', () => {
  const rules = parseIptables(text);
  let ends: Map<Call, string[]>;
  beforeAll(async () => {
    ends = await openConnections(text, calls);
  });

  for (const call of calls)
    it(call.about, () => {
      const possible = possibleEnds(rules, call);
      expect(possible.map(({ end }) => end).toSorted(), 'What the tracer allows').toEqual(
        call.ends,
      );
      const told = ends.get(call)!;
      expect(told).toHaveLength(call.times);
      expect(surpriseIn(rules, call, told)).toBeUndefined();
      // With session affinity only the first connection throws dice.
      if (possible.some(({ remembered }) => remembered.length > 0)) return;
      for (const { end, probability } of possible) {
        const count = told.filter((each) => each === end).length;
        const share = `${count} of ${call.times}: ${end}, for which the tracer gives ${probability}`;
        if (probability < 1)
          expect(tailOf(count, call.times, probability), share).toBeGreaterThan(hardlyEver);
      }
    });
});
