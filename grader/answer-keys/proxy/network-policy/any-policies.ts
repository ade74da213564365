import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort } from 'course/kit';
import * as fc from 'fast-check';
import { casesOf } from '#cases';
import type { Connection, Direction, End, Verdict } from '#exercise/proxy/network-policy';
import * as objects from './objects.ts';

// Random NetworkPolicies and connections in a tiny cluster, and a model that gives the expected
// verdict. An end is one side of a connection: a Pod or an outside address. The model does no
// selector matching, because the tables below spell out what each peer and port matches.
const { app, team, withPorts, outside, testWeb, testDb } = objects;
const web = withPorts(objects.web, [{ name: 'http', containerPort: 80 }]);
const db = withPorts(objects.db, [{ name: 'http', containerPort: 81 }]);
const ends = [web, db, testWeb, testDb, outside];
const podsByNamespace: Record<string, End[]> = { shop: [web, db], 'shop-test': [testWeb, testDb] };

/** Maps each peer to the ends it matches, given the Pods in the policy's namespace. */
const peers = new Map<NetworkPolicyPeer, (namespacePods: End[]) => End[]>([
  [{ podSelector: {} }, (namespacePods) => namespacePods],
  [{ podSelector: app('web') }, (namespacePods) => namespacePods.slice(0, 1)],
  [{ podSelector: app('db') }, (namespacePods) => namespacePods.slice(1)],
  [{ namespaceSelector: {} }, () => [web, db, testWeb, testDb]],
  [{ namespaceSelector: team('qa') }, () => [testWeb, testDb]],
  [{ namespaceSelector: team('sales'), podSelector: app('db') }, () => [db]],
  [{ ipBlock: { cidr: '10.244.2.0/24' } }, () => [db, testDb]],
  [{ ipBlock: { cidr: '0.0.0.0/0', except: ['10.244.2.0/24'] } }, () => [web, testWeb, outside]],
]);

/** Maps each `ports` item to the ports it opens on a destination. */
const ports = new Map<NetworkPolicyPort, (to: End) => string[]>([
  [{ port: 80 }, () => ['TCP 80']],
  [{ port: 81, endPort: 82 }, () => ['TCP 81', 'TCP 82']],
  [{ protocol: 'UDP' }, () => ['UDP 80', 'UDP 81', 'UDP 82']],
  [{ port: 'http' }, (to) => (to === web ? ['TCP 80'] : to === db ? ['TCP 81'] : [])],
]);

const someOf = <T>(items: Iterable<T>) => fc.array(fc.constantFrom(...items), { maxLength: 2 });

const anyRules = (key: string) =>
  fc.array(
    fc.record({ [key]: someOf(peers.keys()), ports: someOf(ports.keys()) }, { requiredKeys: [] }),
    { maxLength: 2 },
  );

const anySpec = fc.record(
  {
    podSelector: fc.constantFrom({}, app('web'), app('db')),
    policyTypes: fc.constantFrom(['Ingress'], ['Egress'], ['Ingress', 'Egress']),
    ingress: anyRules('from'),
    egress: anyRules('to'),
  },
  { requiredKeys: ['podSelector', 'policyTypes'] },
);

const anyPolicies = fc
  .array(fc.tuple(anySpec, fc.constantFrom('shop', 'shop', 'shop-test')), { maxLength: 5 })
  .map((list) =>
    list.map(([spec, namespace], i) => objects.policy(`p${i + 1}`, spec as object, namespace)),
  );

const anyConnection = fc.record({
  from: fc.constantFrom(...ends),
  to: fc.constantFrom(...ends),
  protocol: fc.constantFrom('TCP', 'TCP', 'UDP'),
  port: fc.constantFrom(80, 81, 82),
});

/** Argument lists for `decide`, generated in bulk. */
export const anyCases: fc.Arbitrary<[NetworkPolicy[], Connection][]> = casesOf(
  fc.tuple(anyPolicies, anyConnection),
  150,
);

/** Returns the expected verdict for one of `anyCases`. */
export function modelVerdict(policies: NetworkPolicy[], connection: Connection): Verdict {
  if (connection.from === connection.to) return objects.allowed;
  const denial = (direction: Direction, podEnd: End, other: End) => {
    const isolating = policies.filter((each) => isolatedBy(each, direction).includes(podEnd));
    const allowedEnds = isolating.flatMap((each) => allowedBy(each, direction, connection));
    if (isolating.length === 0 || allowedEnds.includes(other)) return undefined;
    return objects.denied(direction, ...isolating.map(({ metadata }) => metadata!.name!));
  };
  const { from, to } = connection;
  return denial('Egress', from, to) ?? denial('Ingress', to, from) ?? objects.allowed;
}

function isolatedBy({ metadata, spec }: NetworkPolicy, direction: Direction): End[] {
  const name = spec!.podSelector.matchLabels?.app;
  const namespacePods = spec!.policyTypes!.includes(direction)
    ? podsByNamespace[metadata!.namespace!]!
    : [];
  return namespacePods.filter(({ pod }) => !name || pod!.metadata!.name === name);
}

/** Returns the ends that a policy allows on this connection's port. */
function allowedBy(
  { metadata, spec }: NetworkPolicy,
  direction: Direction,
  connection: Connection,
) {
  const rules = (direction === 'Egress' ? spec!.egress : spec!.ingress) ?? [];
  return rules.flatMap((rule) => {
    const openPorts = rule.ports?.flatMap((item) => ports.get(item)!(connection.to)) ?? [];
    if (rule.ports?.length && !openPorts.includes(`${connection.protocol} ${connection.port}`))
      return [];
    const listed = ('to' in rule && rule.to) || ('from' in rule && rule.from) || [];
    const namespacePods = podsByNamespace[metadata!.namespace!]!;
    return listed.length > 0 ? listed.flatMap((peer) => peers.get(peer)!(namespacePods)) : ends;
  });
}
