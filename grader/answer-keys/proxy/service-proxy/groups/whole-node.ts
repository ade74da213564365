import { describe, it } from 'vitest';
import { expectOutcome, expectOutcomes } from '../expect-outcomes.ts';
import { rulesFor } from '../generate-rules.ts';
import type { ServiceFixture } from '../objects.ts';
import { host, send, senders, tracePaths } from '../packets.ts';

const web: ServiceFixture = {
  name: 'svc1',
  clusterIP: '172.30.0.41',
  endpoints: '10.180.0.1 here, 10.180.2.1 elsewhere',
};

/** Tests the complete rule set for a node, where all the parts work together. */
export function testWholeNode(): void {
  describe('Preserving the client IP', () => {
    it('routes each Service separately', () => {
      const db: ServiceFixture = {
        name: 'db',
        clusterIP: '172.30.0.42',
        endpoints: '10.180.0.7 here',
      };
      const withoutEndpoints: ServiceFixture = {
        name: 'gone',
        clusterIP: '172.30.0.43',
        nodePort: 30_081,
        endpoints: '',
      };
      const rules = rulesFor(web, db, withoutEndpoints);
      for (const [to, outcomes, reason] of [
        ['172.30.0.41:80', ['50% to 10.180.0.1:80', '50% to 10.180.2.1:80'], 'svc1'],
        ['172.30.0.42:80', ['to 10.180.0.7:80'], 'db'],
        ['192.168.0.2:30081', ['REJECT'], 'the node port of the Service named gone'],
        ['172.30.0.44:80', ['to 172.30.0.44:80'], 'no such Service'],
      ] as const)
        expectOutcome(send(rules, { to }), `${to}: ${reason}`, outcomes);
    });

    it('uses a terminating Pod during a rollout only if no other Pod is ready', () => {
      for (const [endpoints, outcome, when] of [
        ['10.180.0.1 here', 'to 10.180.0.1:80', 'before'],
        [
          '10.180.0.1 here leaving, 10.180.0.2 here sick',
          'to 10.180.0.1:80',
          'the new Pod is not ready yet',
        ],
        ['10.180.0.1 here leaving, 10.180.0.2 here', 'to 10.180.0.2:80', 'the new Pod is ready'],
      ] as const)
        expectOutcome(send(rulesFor({ ...web, endpoints })), `Rule 1: ${when}`, [outcome]);
    });

    it('still sends external clients to a terminating Pod when the policy is Local', () => {
      const rules = rulesFor({
        ...web,
        nodePort: 30_080,
        internal: 'Local',
        external: 'Local',
        endpoints: '10.180.0.1 here leaving, 10.180.2.1 elsewhere',
      });
      const expected = {
        pod: ['to 10.180.2.1:80'],
        node: ['to 10.180.2.1:80, masqueraded'],
        outside: ['to 10.180.0.1:80'],
      };
      expectOutcomes(rules, expected, 'Rules 1, 7 and 12: the node port', {
        to: '192.168.0.2:30080',
      });
    });

    it('keeps a client with affinity on its endpoint, even through the node port', () => {
      const rules = rulesFor({ ...web, nodePort: 30_080, affinitySeconds: 600 });
      const [first] = tracePaths(rules, { from: 'outside' });
      const recent = { [first?.remembered[0] ?? '']: { [senders.outside]: 500 } };
      const returning = { from: 'outside', host: { ...host, recent } } as const;
      const sameEndpoint = `to ${first?.destination}:80, masqueraded`;
      for (const to of ['172.30.0.41:80', '192.168.0.2:30080'])
        expectOutcome(
          send(rules, { ...returning, to }),
          'Rules 3 and 5: affinity lasts 600 seconds, and 500 have passed',
          [sameEndpoint],
        );
    });
  });
}
