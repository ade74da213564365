import { describe, it } from 'vitest';
import { citeRules, expectOutcome, expectOutcomes } from '../expect-outcomes.ts';
import { rulesFor } from '../generate-rules.ts';
import type { ServiceFixture } from '../objects.ts';
import { host, send, senders, tracePaths } from '../packets.ts';
import { testPolicyCombinations } from './random-clusters.ts';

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
        [
          '172.30.0.41:80',
          ['50% to 10.180.0.1:80', '50% to 10.180.2.1:80'],
          'Rule 6: The destination is the cluster IP of svc1',
        ],
        ['172.30.0.42:80', ['to 10.180.0.7:80'], 'Rule 6: The destination is the cluster IP of db'],
        [
          '192.168.0.2:30081',
          ['REJECT'],
          'Rule 11: The Service with this node port has no endpoints',
        ],
        [
          '172.30.0.44:80',
          ['to 172.30.0.44:80'],
          'Rules 6 and 8: No Service has this address, so the packet must pass unchanged',
        ],
      ] as const)
        expectOutcome(send(rules, { to }), reason, outcomes);
    });

    it('uses a terminating Pod during a rollout only if no other Pod is ready', () => {
      for (const [endpoints, outcome, when] of [
        ['10.180.0.1 here', 'to 10.180.0.1:80', 'This is the ordinary case: the only Pod is ready'],
        [
          '10.180.0.1 here leaving, 10.180.0.2 here sick',
          'to 10.180.0.1:80',
          "The old Pod is terminating but serving, and the new one isn't ready",
        ],
        [
          '10.180.0.1 here leaving, 10.180.0.2 here',
          'to 10.180.0.2:80',
          'The old Pod is terminating, and the new one is ready',
        ],
      ] as const)
        expectOutcome(send(rulesFor({ ...web, endpoints })), `Rule 1: ${when}`, [outcome]);
    });

    // The next test has both policies and a terminating Pod, so it would be blamed for either.
    testPolicyCombinations();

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
      expectOutcomes(
        rules,
        expected,
        citeRules(
          'Rules 12 and 1',
          'Rule 12',
          'Both policies are Local, and the only Pod on this node is terminating but serving',
        ),
        {
          to: '192.168.0.2:30080',
        },
      );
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
          'Rules 3 and 5: Affinity lasts 600 s, and this client last connected 500 s ago',
          [sameEndpoint],
        );
    });
  });
}
