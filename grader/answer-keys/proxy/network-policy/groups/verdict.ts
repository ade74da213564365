import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decide } from '#exercise/proxy/network-policy';
import { batch, copyBack } from '#suite';
import { anyCases, modelVerdict } from '../any-policies.ts';
import { allowed, cache, connection, db, denied, policy, testDb, web } from '../objects.ts';
import { directions, expectVerdict, forDb, pods } from './expect-verdict.ts';
import { testPolicyRules } from './policy-rules.ts';

/**
 * Tests `decide`, the combined verdict of all NetworkPolicies on a connection. Both the source's
 * egress and the destination's ingress must allow it. A Pod that no policy isolates in that
 * direction allows everything. `denied('Ingress', 'db')` names the failed direction and the
 * isolating policies.
 */
export function testVerdict(): void {
  testBothEnds();
  testPolicyRules();
  testSelfConnection();
  testResult();
}

function testBothEnds(): void {
  it('allows connections until a policy isolates the Pod (rules 11 and 14)', () => {
    const isolating = [forDb('db', 'Ingress')];
    const note = 'Rule 11: A policy with no rules isolates only shop/db, for Ingress';
    expectVerdict([], connection(web, db), allowed, 'Rule 11: There are no policies');
    expectVerdict(
      isolating,
      connection(web, db),
      denied('Ingress', 'db'),
      'Rules 11 and 12: The destination is isolated for Ingress, and its policy has no rules, so no rule can match',
    );
    expectVerdict(isolating, connection(web, cache), allowed, note);
    expectVerdict(isolating, connection(web, testDb), allowed, note);
  });

  it('leaves the other direction open when one is isolated (rule 11)', () => {
    expectVerdict(
      [forDb('db', 'Ingress')],
      connection(db, web),
      allowed,
      'Only shop/db is isolated, and only for Ingress',
    );
    expectVerdict(
      [forDb('db', 'Egress')],
      connection(web, db),
      allowed,
      'Only shop/db is isolated, and only for Egress',
    );
    expectVerdict(
      [forDb('db', 'Egress')],
      connection(db, web),
      denied('Egress', 'db'),
      'Rules 11 and 12: This is the ordinary case, in the isolated direction. A policy with no rules isolates shop/db for Egress',
    );
  });
}

function testSelfConnection(): void {
  it('allows a Pod to connect to itself (rule 15)', () => {
    const all = [policy('all', { policyTypes: [...directions] })];
    expectVerdict(
      all,
      connection(db, structuredClone(db)),
      allowed,
      "Both ends have the same ip, although they're separate objects",
    );
    expectVerdict(
      all,
      connection(testDb, db),
      denied('Ingress', 'all'),
      'Rules 12 and 15: This is the ordinary case, because the Pods share a name but not an ip. A policy with no rules isolates the one in shop',
    );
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
    expectVerdict(
      policies,
      connection(web, db),
      denied('Egress', 'out'),
      'Policies with no rules isolate the source for Egress and the destination for Ingress',
    );
  });

  it('requires both ends to allow a connection (rule 11)', () => {
    const out = (egress: object[]) => policy('out', { policyTypes: ['Egress'], egress });
    const attempt = connection(web, db);
    expectVerdict(
      [out([{}]), forDb('in', 'Ingress')],
      attempt,
      denied('Ingress', 'in'),
      "The source's Egress policy has the rule {}, but the destination's Ingress policy has no rules",
    );
    expectVerdict(
      [out([]), forDb('in', 'Ingress', {})],
      attempt,
      denied('Egress', 'out'),
      "The destination's Ingress policy has the rule {}, but the source's Egress policy has no rules",
    );
    expectVerdict(
      [out([{}]), forDb('in', 'Ingress', {})],
      attempt,
      allowed,
      "Rules 13 and 11: This is the ordinary case, where both ends allow it. The source's Egress policy and the destination's Ingress policy both have the rule {}",
    );
  });

  it("lists the failed check's policies in isolatedBy, in order (rule 14)", () => {
    expectVerdict(
      createPolicies(),
      connection(web, db),
      denied('Ingress', 'second', 'first'),
      'Of the policies `second`, `web`, `out` and `first`, only `second` and `first` isolate shop/db for Ingress',
    );
  });

  it("doesn't modify the policies or the connection", () => {
    const createArgs = () => [createPolicies(), connection(cache, db)];
    expect(copyBack(decide, ...createArgs()).args, 'Your code modified its arguments').toEqual(
      createArgs(),
    );
  });

  it('decides correctly for random policies and connections', async () => {
    const property = fc.property(anyCases, (cases) => {
      for (const [i, outcome] of batch(decide, cases).entries()) {
        if ('error' in outcome) throw outcome.error;
        expect(outcome.value, 'Compared: the result of decide').toEqual(modelVerdict(...cases[i]!));
      }
    });
    await fc.assert(property, { numRuns: 1 });
  });
}
