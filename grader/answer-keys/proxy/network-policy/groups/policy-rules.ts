import { it } from 'vitest';
import {
  allowed,
  cache,
  connection,
  db,
  denied,
  outside,
  policy,
  team,
  testDb,
  testWeb,
  web,
  withPorts,
} from '../objects.ts';
import { directions, expectBothDirections, expectVerdict, forDb, pods } from './expect-verdict.ts';

/** Tests which connections the rules of an isolated Pod's policies allow. */
export function testPolicyRules(): void {
  it('allows nothing through a policy with no rules (rule 12)', () => {
    expectBothDirections('Its policy has an empty array of rules', [[]], [web, false]);
    const all = [policy('all', { policyTypes: [...directions] })];
    expectVerdict(
      all,
      connection(outside, db),
      denied('Ingress', 'all'),
      'The policy isolates shop/db in both directions. It has no ingress field, so no rule can match',
    );
    expectVerdict(
      all,
      connection(db, outside),
      denied('Egress', 'all'),
      'The policy isolates shop/db in both directions. It has no egress field, so no rule can match',
    );
  });

  it('treats a missing or empty array in a policy rule as matching everything (rule 13)', () => {
    for (const rule of [{}, { peers: [] }, { ports: [] }])
      expectBothDirections(
        `Its rule's peers are ${rule.peers ? '[]' : 'missing'}, and its ports are ${rule.ports ? '[]' : 'missing'}`,
        [[rule]],
        [testWeb, true],
        [outside, true, 53, 'UDP'],
      );
  });

  it('needs only one peer of a policy rule to match (rule 13)', () => {
    const peers = [{ namespaceSelector: team('qa') }, pods('web')];
    expectBothDirections(
      'Its rule allows any port, but only two peers: the namespace shop-test and shop/web',
      [[{ peers }]],
      [testDb, true],
      [web, true],
    );
    expectBothDirections(
      "Rule 13: This is the ordinary case: neither of its rule's two peers matches shop/cache",
      [[{ peers }]],
      [cache, false],
    );
  });

  it('limits a podSelector to the namespace of the policy it appears in (rules 4 and 13)', () => {
    const rules = [[{ peers: [pods('web')] }]];
    expectBothDirections(
      "Rule 13: This is the ordinary case, within one namespace. Its policy's only peer is the podSelector app=web",
      rules,
      [web, true],
    );
    expectBothDirections(
      'Rule 4: Its policy is in shop, and its only peer is the podSelector app=web',
      rules,
      [testWeb, false],
    );
    const inTest = policy('test', { ingress: [{ from: [pods('web')] }] }, 'shop-test');
    expectVerdict(
      [inTest],
      connection(testWeb, testDb),
      allowed,
      'The policy is in shop-test, and allows Ingress from the podSelector app=web',
    );
  });

  it('combines policies, so that none can deny what another allows (rule 12)', () => {
    const rules = [[], [{ peers: [pods('web')] }], [{ peers: [pods('cache')] }], []];
    expectBothDirections(
      'Of its four policies, one allows app=web, one allows app=cache, and two have no rules',
      rules,
      [web, true],
      [cache, true],
    );
    expectBothDirections(
      'Rule 12: This is the ordinary case: none of its four policies allows shop-test/web',
      rules,
      [testWeb, false],
    );
  });

  it('ignores the rules of a policy that selects other Pods (rule 12)', () => {
    const others = [
      policy('web', { ...pods('web'), ingress: [{}] }),
      policy('test', { ingress: [{}] }, 'shop-test'),
    ];
    for (const other of others)
      expectVerdict(
        [forDb('db', 'Ingress'), other],
        connection(web, db),
        denied('Ingress', 'db'),
        `The policy \`db\` has no rules. The policy \`${other.metadata!.name}\` allows everything, but doesn't select shop/db`,
      );
  });

  it('applies policy rules only in their direction, and only if policyTypes lists it (rule 12)', () => {
    const both = (spec: object) => [policy('db', { policyTypes: [...directions], ...spec })];
    expectVerdict(
      both({ egress: [{}] }),
      connection(outside, db),
      denied('Ingress', 'db'),
      'The policy isolates shop/db in both directions, but has only an egress rule',
    );
    expectVerdict(
      both({ ingress: [{}] }),
      connection(db, outside),
      denied('Egress', 'db'),
      'The policy isolates shop/db in both directions, but has only an ingress rule',
    );
    const unlisted = policy('unlisted', { policyTypes: ['Ingress'], egress: [{}] });
    expectVerdict(
      [forDb('db', 'Egress'), unlisted],
      connection(db, outside),
      denied('Egress', 'db'),
      'The policy `db` isolates shop/db for Egress. Only the other policy has an egress rule, but its policyTypes lacks Egress',
    );
  });

  it('needs only one port of a policy rule to match (rule 13)', () => {
    const ports = [{ port: 80 }, { port: 443 }];
    expectBothDirections(
      'Its rule lists the ports 80 and 443, and no peers',
      [[{ ports }]],
      [web, true, 80],
      [outside, true, 443],
    );
    expectBothDirections(
      "Rule 13: This is the ordinary case: neither of its rule's ports, 80 and 443, matches",
      [[{ ports }]],
      [web, false, 22],
    );
  });

  it('requires the peer and the port to match in the same policy rule (rule 13)', () => {
    const rules = [
      { peers: [pods('web')], ports: [{ port: 80 }] },
      { peers: [pods('cache')], ports: [{ port: 443 }] },
    ];
    expectBothDirections(
      'Rule 12: This is the ordinary case, where one rule matches as a whole. Its first rule allows app=web on port 80, and its second app=cache on 443',
      [rules],
      [web, true, 80],
      [cache, true, 443],
    );
    expectBothDirections(
      'Its first rule allows app=web on port 80, and its second app=cache on 443, so neither matches as a whole',
      [rules],
      [web, false, 443],
    );
  });

  it("doesn't let except deny what another peer allows (rules 7 and 13)", () => {
    const block = { ipBlock: { cidr: '10.244.0.0/16', except: ['10.244.1.0/24'] } };
    expectBothDirections(
      'Its rule has two peers: an ipBlock that excludes shop/web, and the podSelector app=web',
      [[{ peers: [block, pods('web')] }]],
      [web, true],
    );
    expectBothDirections(
      "Rules 7 and 13: This is the ordinary case: the ipBlock excludes shop/cache, and the other peer doesn't match it either",
      [[{ peers: [block, pods('web')] }]],
      [cache, false],
    );
  });

  it('resolves a named port in an egress rule using the destination (rules 10 and 13)', () => {
    const policies = [forDb('db', 'Egress', { ports: [{ port: 'http' }] })];
    const from = withPorts(db, [{ name: 'http', containerPort: 80 }]);
    const to = withPorts(web, [{ name: 'http', containerPort: 8080 }]);
    const note =
      'The egress rule allows the port http, which is 80 on shop/db and 8080 on shop/web';
    expectVerdict(policies, connection(from, to, 8080), allowed, note);
    expectVerdict(policies, connection(from, to, 80), denied('Egress', 'db'), note);
  });

  it('lets the other end decide when one end is just an address (rule 11)', () => {
    const peers = [{ ipBlock: { cidr: '203.0.113.0/24' } }];
    expectBothDirections(
      'Its policy allows the ipBlock 203.0.113.0/24',
      [[{ peers }]],
      [outside, true],
      [{ ip: '198.51.100.1' }, false],
    );
    const all = policy('all', { policyTypes: [...directions] });
    expectVerdict(
      [all],
      connection(outside, { ip: '198.51.100.1' }),
      allowed,
      'Neither end is a Pod',
    );
  });
}
