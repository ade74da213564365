import type { NetworkPolicySpec } from 'course/kit';
import { expect, it } from 'vitest';
import { isolates } from '#exercise/proxy/network-policy';
import { app, db, policy, testDb, web } from '../objects.ts';

function expectDirections(spec: Partial<NetworkPolicySpec>, ...directions: string[]): void {
  for (const direction of ['Ingress', 'Egress'] as const) {
    const note = describeDirection(spec, direction);
    expect(isolates(policy('p', spec), db.pod, direction), note).toBe(
      directions.includes(direction),
    );
  }
}

/** Names the rule that decides this direction, and the fields that it depends on. */
function describeDirection(
  { policyTypes, ingress, egress }: Partial<NetworkPolicySpec>,
  direction: string,
): string {
  const call =
    direction === 'Ingress'
      ? 'This call is for Ingress'
      : 'Your result for Ingress is right. This call is for Egress';
  if (policyTypes?.includes(direction))
    return `Rule 2: ${call}, which is in policyTypes${ingress || egress ? ", so it's the ordinary case" : ''}`;
  if (policyTypes?.length) return `Rule 2: ${call}, which isn't in policyTypes`;
  const reason =
    direction === 'Ingress'
      ? 'which always isolates for Ingress'
      : `and the policy has ${egress?.length ? 'one egress rule' : 'no egress rules'}`;
  return `Rule 3: ${call}. The policyTypes field is ${policyTypes ? 'empty' : 'missing'}, ${reason}`;
}

/** Tests which Pods a policy isolates, and in which directions. */
export function testIsolation(): void {
  const policyTypes = ['Ingress', 'Egress'];
  const forDb = policy('db', { podSelector: app('db'), policyTypes });
  const forAll = policy('all', { policyTypes });

  it('isolates the Pods that the policy selects, and no others (rule 1)', () => {
    for (const direction of ['Ingress', 'Egress'] as const) {
      expect(
        isolates(forDb, db.pod, direction),
        "The policy selects app=db in the Pod's namespace, and its policyTypes lists both directions",
      ).toBe(true);
      expect(
        isolates(forDb, web.pod, direction),
        'The policy selects app=db, but the Pod has app=web',
      ).toBe(false);
    }
  });

  it('selects all Pods with an empty podSelector, even those without labels (rule 1)', () => {
    const unlabeled = { metadata: { name: 'plain', namespace: 'shop' } };
    expect(isolates(forAll, web.pod, 'Ingress'), 'The podSelector is empty').toBe(true);
    expect(
      isolates(forAll, unlabeled, 'Ingress'),
      'The podSelector is empty, and the Pod has no labels',
    ).toBe(true);
    expect(
      isolates(forDb, unlabeled, 'Ingress'),
      "This is the ordinary case, where the podSelector isn't empty. It selects app=db, but the Pod has no labels",
    ).toBe(false);
  });

  it('supports expressions in podSelector (rule 1)', () => {
    const matchExpressions = [{ key: 'app', operator: 'NotIn', values: ['web'] }];
    const notWeb = policy('not-web', { podSelector: { matchExpressions }, policyTypes });
    expect(
      isolates(notWeb, db.pod, 'Ingress'),
      'The policy selects app NotIn [web], and the Pod has app=db',
    ).toBe(true);
    expect(
      isolates(notWeb, web.pod, 'Ingress'),
      'The policy selects app NotIn [web], but the Pod has app=web',
    ).toBe(false);
  });

  it('isolates in the directions in policyTypes, even if the policy has no rules (rule 2)', () => {
    expectDirections({ policyTypes: ['Ingress'] }, 'Ingress');
    expectDirections({ policyTypes: ['Egress'] }, 'Egress');
    expectDirections({ policyTypes: ['Egress', 'Ingress'] }, 'Ingress', 'Egress');
  });

  it("ignores a direction that has rules but isn't in policyTypes (rule 2)", () => {
    expectDirections({ policyTypes: ['Ingress'], egress: [{}] }, 'Ingress');
    expectDirections({ policyTypes: ['Egress'], ingress: [{}] }, 'Egress');
  });

  it('always isolates for Ingress when policyTypes is missing (rule 3)', () => {
    expectDirections({}, 'Ingress');
    expectDirections({ ingress: [{}] }, 'Ingress');
    expectDirections({ egress: [{}] }, 'Ingress', 'Egress');
  });

  it('treats an empty array like a missing one (rule 3)', () => {
    expectDirections({ egress: [] }, 'Ingress');
    expectDirections({ policyTypes: [] }, 'Ingress');
    expectDirections({ policyTypes: [], egress: [{}] }, 'Ingress', 'Egress');
  });

  it("doesn't isolate Pods in other namespaces (rule 1)", () => {
    expect(
      isolates(forDb, testDb.pod, 'Ingress'),
      'The policy is in shop, and the Pod is in shop-test',
    ).toBe(false);
    expect(
      isolates(forAll, testDb.pod, 'Egress'),
      'The policy is in shop, and the Pod is in shop-test',
    ).toBe(false);
    expect(
      isolates(policy('all', {}, 'shop-test'), db.pod, 'Ingress'),
      'The policy is in shop-test, and the Pod is in shop',
    ).toBe(false);
    expect(
      isolates(policy('all', {}, 'shop-test'), testDb.pod, 'Ingress'),
      'Rules 1 and 3: This is the ordinary case: the policy and the Pod are both in shop-test. The policyTypes field is missing',
    ).toBe(true);
  });
}
