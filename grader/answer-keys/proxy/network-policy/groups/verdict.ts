import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { type Direction, decide, type End } from '#exercise/proxy/network-policy';
import { batch, copyBack } from '#suite';
import { anyCases, modelVerdict } from '../any-policies.ts';
import {
  allowed,
  app,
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

interface Rule {
  readonly peers?: NetworkPolicyPeer[];
  readonly ports?: NetworkPolicyPort[];
}

const directions = ['Ingress', 'Egress'] as const;
const pods = (name: string) => ({ podSelector: app(name) });

/** Creates a policy that isolates the Pod `db` in one direction. */
function forDb(name: string, direction: Direction, ...rules: Rule[]): NetworkPolicy {
  const [list, key] = direction === 'Ingress' ? ['ingress', 'from'] : ['egress', 'to'];
  const specRules = rules.map(({ peers, ...rest }) => ({
    ...(peers && { [key]: peers }),
    ...rest,
  }));
  return policy(name, { ...pods('db'), policyTypes: [direction], [list]: specRules });
}

/**
 * A connection between `db` and another end (a Pod or an address), and whether it should be
 * allowed.
 */
type Probe = readonly [other: End, isAllowed: boolean, port?: number, protocol?: string];

/**
 * Checks the same rules as ingress to `db` and then as egress from it. Each array of rules becomes
 * one policy.
 */
function expectBothDirections(policyRules: Rule[][], ...probes: Probe[]): void {
  for (const direction of directions) {
    const policies = policyRules.map((rules, i) => forDb(`p${i + 1}`, direction, ...rules));
    const denial = denied(direction, ...policies.map(({ metadata }) => metadata!.name!));
    for (const [other, isAllowed, port, protocol] of probes) {
      const [from, to] = direction === 'Ingress' ? [other, db] : [db, other];
      const attempt = connection(from, to, port, protocol);
      expect(decide(policies, attempt)).toEqual(isAllowed ? allowed : denial);
    }
  }
}

/**
 * Tests `decide`, the combined verdict of all NetworkPolicies on a connection. Both the source's
 * egress and the destination's ingress must allow it. A Pod that no policy isolates in that
 * direction allows everything. `denied('Ingress', 'db')` names the failed direction and the
 * isolating policies.
 */
export function testVerdict(): void {
  testBothEnds();
  testPolicyRules();
  testResult();
}

function testBothEnds(): void {
  it('allows connections until a policy isolates the Pod (rules 11 and 14)', () => {
    const isolating = [forDb('db', 'Ingress')];
    expect(decide([], connection(web, db))).toEqual(allowed);
    expect(decide(isolating, connection(web, db))).toEqual(denied('Ingress', 'db'));
    expect(decide(isolating, connection(web, cache))).toEqual(allowed);
    expect(decide(isolating, connection(web, testDb))).toEqual(allowed);
  });

  it('leaves the other direction open when one is isolated (rule 11)', () => {
    expect(decide([forDb('db', 'Ingress')], connection(db, web))).toEqual(allowed);
    expect(decide([forDb('db', 'Egress')], connection(web, db))).toEqual(allowed);
    expect(decide([forDb('db', 'Egress')], connection(db, web))).toEqual(denied('Egress', 'db'));
  });

  it('requires both ends to allow a connection (rule 11)', () => {
    const out = (egress: object[]) => policy('out', { policyTypes: ['Egress'], egress });
    const attempt = connection(web, db);
    expect(decide([out([{}]), forDb('in', 'Ingress')], attempt)).toEqual(denied('Ingress', 'in'));
    expect(decide([out([]), forDb('in', 'Ingress', {})], attempt)).toEqual(denied('Egress', 'out'));
    expect(decide([out([{}]), forDb('in', 'Ingress', {})], attempt)).toEqual(allowed);
  });

  it('lets the other end decide when one end is just an address (rule 11)', () => {
    const peers = [{ ipBlock: { cidr: '203.0.113.0/24' } }];
    expectBothDirections([[{ peers }]], [outside, true], [{ ip: '198.51.100.1' }, false]);
    const all = policy('all', { policyTypes: [...directions] });
    expect(decide([all], connection(outside, { ip: '198.51.100.1' }))).toEqual(allowed);
  });

  it('allows a Pod to connect to itself (rule 15)', () => {
    const all = [policy('all', { policyTypes: [...directions] })];
    expect(decide(all, connection(db, structuredClone(db)))).toEqual(allowed);
    expect(
      decide(all, connection(testDb, db)),
      'These are different Pods that share a name',
    ).toEqual(denied('Ingress', 'all'));
  });
}

function testPolicyRules(): void {
  it('allows nothing through a policy with no rules (rule 12)', () => {
    expectBothDirections([[]], [web, false]);
    const all = [policy('all', { policyTypes: [...directions] })];
    expect(decide(all, connection(outside, db))).toEqual(denied('Ingress', 'all'));
    expect(decide(all, connection(db, outside))).toEqual(denied('Egress', 'all'));
  });

  it('limits a podSelector to the namespace of the policy it appears in (rules 4 and 13)', () => {
    expectBothDirections([[{ peers: [pods('web')] }]], [web, true], [testWeb, false]);
    const inTest = policy('test', { ingress: [{ from: [pods('web')] }] }, 'shop-test');
    expect(decide([inTest], connection(testWeb, testDb))).toEqual(allowed);
  });

  it('combines policies, so that none can deny what another allows (rule 12)', () => {
    const rules = [[], [{ peers: [pods('web')] }], [{ peers: [pods('cache')] }], []];
    expectBothDirections(rules, [web, true], [cache, true], [testWeb, false]);
  });

  it('ignores the rules of a policy that selects other Pods (rule 12)', () => {
    const others = [
      policy('web', { ...pods('web'), ingress: [{}] }),
      policy('test', { ingress: [{}] }, 'shop-test'),
    ];
    for (const other of others)
      expect(decide([forDb('db', 'Ingress'), other], connection(web, db))).toEqual(
        denied('Ingress', 'db'),
      );
  });

  it('applies policy rules only in their direction, and only if policyTypes lists it (rule 12)', () => {
    const both = (spec: object) => [policy('db', { policyTypes: [...directions], ...spec })];
    expect(decide(both({ egress: [{}] }), connection(outside, db))).toEqual(
      denied('Ingress', 'db'),
    );
    expect(decide(both({ ingress: [{}] }), connection(db, outside))).toEqual(
      denied('Egress', 'db'),
    );
    const unlisted = policy('unlisted', { policyTypes: ['Ingress'], egress: [{}] });
    expect(decide([forDb('db', 'Egress'), unlisted], connection(db, outside))).toEqual(
      denied('Egress', 'db'),
    );
  });

  it('needs only one peer of a policy rule to match (rule 13)', () => {
    const peers = [{ namespaceSelector: team('qa') }, pods('web')];
    expectBothDirections([[{ peers }]], [testDb, true], [web, true], [cache, false]);
  });

  it('needs only one port of a policy rule to match (rule 13)', () => {
    const ports = [{ port: 80 }, { port: 443 }];
    expectBothDirections([[{ ports }]], [web, true, 80], [outside, true, 443], [web, false, 22]);
  });

  it('requires the peer and the port to match in the same policy rule (rule 13)', () => {
    const rules = [
      { peers: [pods('web')], ports: [{ port: 80 }] },
      { peers: [pods('cache')], ports: [{ port: 443 }] },
    ];
    expectBothDirections([rules], [web, true, 80], [cache, true, 443], [web, false, 443]);
  });

  it('treats a missing or empty array in a policy rule as matching everything (rule 13)', () => {
    for (const rule of [{}, { peers: [] }, { ports: [] }])
      expectBothDirections([[rule]], [testWeb, true], [outside, true, 53, 'UDP']);
  });

  it("doesn't let except deny what another peer allows (rules 7 and 13)", () => {
    const block = { ipBlock: { cidr: '10.244.0.0/16', except: ['10.244.1.0/24'] } };
    expectBothDirections([[{ peers: [block, pods('web')] }]], [web, true], [cache, false]);
  });

  it('resolves a named port in an egress rule using the destination (rules 10 and 13)', () => {
    const policies = [forDb('db', 'Egress', { ports: [{ port: 'http' }] })];
    const from = withPorts(db, [{ name: 'http', containerPort: 80 }]);
    const to = withPorts(web, [{ name: 'http', containerPort: 8080 }]);
    expect(decide(policies, connection(from, to, 8080))).toEqual(allowed);
    expect(decide(policies, connection(from, to, 80))).toEqual(denied('Egress', 'db'));
  });
}

function testResult(): void {
  const createPolicies = () => [
    policy('second', { ingress: [{ from: [pods('cache')], ports: [{ port: 9 }, { port: 8 }] }] }),
    policy('web', pods('web')),
    forDb('out', 'Egress'),
    forDb('first', 'Ingress'),
  ];

  it('reports Egress if both checks fail (rule 14)', () => {
    const policies = [forDb('in', 'Ingress'), policy('out', { policyTypes: ['Egress'] })];
    expect(decide(policies, connection(web, db))).toEqual(denied('Egress', 'out'));
  });

  it("lists the failed check's policies in isolatedBy, in order (rule 14)", () => {
    expect(decide(createPolicies(), connection(web, db))).toEqual(
      denied('Ingress', 'second', 'first'),
    );
  });

  it("doesn't modify the policies or the connection", () => {
    const createArgs = () => [createPolicies(), connection(cache, db)];
    expect(copyBack(decide, ...createArgs()).args, 'Your code modified its arguments').toEqual(
      createArgs(),
    );
  });

  it('decides correctly for random policies and connections', () => {
    const property = fc.property(anyCases, (cases) => {
      for (const [i, outcome] of batch(decide, cases).entries()) {
        if ('error' in outcome) throw outcome.error;
        expect(outcome.value).toEqual(modelVerdict(...cases[i]!));
      }
    });
    fc.assert(property, { numRuns: 1 });
  });
}
