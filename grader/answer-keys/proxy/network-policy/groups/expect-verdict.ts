import {
  keyOf,
  type NetworkPolicy,
  type NetworkPolicyPeer,
  type NetworkPolicyPort,
} from 'course/kit';
import { expect } from 'vitest';
import {
  type Connection,
  type Direction,
  decide,
  type End,
  type Verdict,
} from '#exercise/proxy/network-policy';
import { allowed, app, connection, db, denied, policy } from '../objects.ts';

interface Rule {
  readonly peers?: NetworkPolicyPeer[];
  readonly ports?: NetworkPolicyPort[];
}

export const directions = ['Ingress', 'Egress'] as const;
export const pods = (name: string) => ({ podSelector: app(name) });

/** Creates a policy that isolates the Pod `db` in one direction. */
export function forDb(name: string, direction: Direction, ...rules: Rule[]): NetworkPolicy {
  const [list, key] = direction === 'Ingress' ? ['ingress', 'from'] : ['egress', 'to'];
  const specRules = rules.map(({ peers, ...rest }) => ({
    ...(peers && { [key]: peers }),
    ...rest,
  }));
  return policy(name, { ...pods('db'), policyTypes: [direction], [list]: specRules });
}

/** Checks one connection. `note` describes the policies, and may start by citing a rule. */
export function expectVerdict(
  policies: NetworkPolicy[],
  attempt: Connection,
  expected: Verdict,
  note: string,
): void {
  const verdict = decide(policies, attempt);
  const [cited, text] = splitCitation(note);
  // If the decision is right, only the way that it's reported can be wrong.
  const rule = verdict?.allowed === expected.allowed ? 'Rule 14: ' : cited;
  const [from, to] = [attempt.from, attempt.to].map(({ pod, ip }) => (pod ? keyOf(pod) : ip));
  expect(
    verdict,
    `${rule}${text}. The connection is from ${from} to ${to}, ${attempt.protocol} port ${attempt.port}`,
  ).toEqual(expected);
}

/**
 * A connection between `db` and another end (a Pod or an address), and whether it should be
 * allowed.
 */
type Probe = readonly [other: End, isAllowed: boolean, port?: number, protocol?: string];

/**
 * Checks the same rules as ingress to `db` and then as egress from it. Each array of rules becomes
 * one policy. `note` may start by citing a rule.
 */
export function expectBothDirections(
  note: string,
  policyRules: Rule[][],
  ...probes: Probe[]
): void {
  const [cited, text] = splitCitation(note);
  for (const direction of directions) {
    const policies = policyRules.map((rules, i) => forDb(`p${i + 1}`, direction, ...rules));
    const denial = denied(direction, ...policies.map(({ metadata }) => metadata!.name!));
    for (const [other, isAllowed, port, protocol] of probes) {
      const [from, to] = direction === 'Ingress' ? [other, db] : [db, other];
      const attempt = connection(from, to, port, protocol);
      const rule = cited || (isAllowed && policyRules.flat().length > 1 ? 'Rule 12: ' : '');
      expectVerdict(
        policies,
        attempt,
        isAllowed ? allowed : denial,
        direction === 'Ingress'
          ? `${rule}The Pod shop/db is isolated for Ingress. ${text}`
          : `${rule}Ingress is right, but now shop/db is isolated for Egress, where a rule's \`to\` must match the destination. ${text}`,
      );
    }
  }
}

function splitCitation(note: string): [cited: string, text: string] {
  const cited = /^Rules? [^:]+: /.exec(note)?.[0] ?? '';
  return [cited, note.slice(cited.length)];
}
