// The Kubernetes truth tables, restated in our own format. The test cluster has namespaces x, y and
// z, each with Pods a, b and c.
// Upstream: test/e2e/network/netpol/network_policy.go.
import type {
  LabelSelector,
  NetworkPolicy,
  NetworkPolicyEgressRule,
  NetworkPolicyIngressRule,
  NetworkPolicyPeer,
  StringMap,
} from 'course/kit';
import { policy } from './objects.ts';

/**
 * Expected reachability between the nine Pods. The pattern `y > x/a` means from every Pod in y to
 * the Pod x/a, and `*` matches any Pod.
 */
export interface TruthTable {
  readonly description: string;
  readonly policies: readonly NetworkPolicy[];
  /** Defaults to 80. */
  readonly port?: number;
  /** Defaults to TCP. */
  readonly protocol?: string;
  /** Extra labels for a namespace (`y`) or a Pod (`x/b`). */
  readonly labels?: Readonly<Record<string, StringMap>>;
  /** The pairs whose connections are denied. */
  readonly closed: readonly string[];
  /** Exceptions to `closed`. */
  readonly open?: readonly string[];
}

export const nameLabel = 'kubernetes.io/metadata.name';

/** Returns a Pod's address: `x/b` has 10.244.0.1, and `y/a` has 10.244.1.0. */
export function addressOf(key: string): string {
  return `10.244.${'xyz'.indexOf(key[0]!)}.${'abc'.indexOf(key[2]!)}`;
}

const withLabels = (matchLabels: StringMap): LabelSelector => ({ matchLabels });
const withExpression = (key: string, operator: string, ...values: string[]): LabelSelector => ({
  matchExpressions: [{ key, operator, values }],
});
const pod = (name: string) => ({ podSelector: withLabels({ pod: name }) });
const namespace = (name: string) => ({ namespaceSelector: withLabels({ [nameLabel]: name }) });
const notNamespace = (name: string) => ({
  namespaceSelector: withExpression(nameLabel, 'NotIn', name),
});

/** Creates a policy for `target`, which is a namespace or a single Pod. */
function policyFor(target: string, spec: object): NetworkPolicy {
  const [targetNamespace, name] = target.split('/');
  return policy('p', { ...(name && pod(name)), ...spec }, targetNamespace);
}

const ingressPolicy = (target: string, ...ingress: NetworkPolicyIngressRule[]) =>
  policyFor(target, { policyTypes: ['Ingress'], ingress });
const egressPolicy = (target: string, ...egress: NetworkPolicyEgressRule[]) =>
  policyFor(target, { policyTypes: ['Egress'], egress });
const onPort = (port: number | string, protocol?: string) => ({
  ports: [{ port, ...(protocol && { protocol }) }],
});

/** Expects only these sources to reach x/a. */
const onlyFrom = (...sources: string[]) => ({
  closed: ['* > x/a'],
  open: sources.map((source) => `${source} > x/a`),
});

const byPeers = (
  description: string,
  from: NetworkPolicyPeer[],
  ...sources: string[]
): TruthTable => ({
  description,
  policies: [ingressPolicy('x/a', { from })],
  ...onlyFrom(...sources),
});

const selectors: TruthTable[] = [
  byPeers('a Pod by its label', [pod('b')], 'x/b'),
  byPeers('a Pod by an expression', [{ podSelector: withExpression('pod', 'In', 'b') }], 'x/b'),
  byPeers('two Pods in two peers', [pod('b'), pod('c')], 'x/b', 'x/c'),
  byPeers('all namespaces', [{ namespaceSelector: withLabels({}) }], '*'),
  byPeers('a namespace by its label', [namespace('y')], 'y'),
  byPeers(
    'a namespace by an expression',
    [{ namespaceSelector: withExpression(nameLabel, 'In', 'y') }],
    'y',
  ),
  byPeers('other namespaces or a Pod', [notNamespace('x'), pod('b')], 'y', 'z', 'x/b'),
  byPeers('other namespaces and a Pod', [{ ...notNamespace('x'), ...pod('b') }], 'y/b', 'z/b'),
  byPeers(
    'other namespaces and two Pods',
    [{ ...notNamespace('x'), podSelector: withExpression('pod', 'In', 'b', 'c') }],
    ...['y/b', 'y/c', 'z/b', 'z/c'],
  ),
  {
    description: 'only the same namespace',
    policies: [ingressPolicy('x', { from: [{ podSelector: withLabels({}) }] })],
    closed: ['y > x', 'z > x'],
  },
  {
    description: 'one Pod is open in a closed namespace',
    policies: [
      ingressPolicy('x'),
      ingressPolicy('x/a', { from: [{ podSelector: {}, namespaceSelector: {} }] }),
    ],
    closed: ['* > x/b', '* > x/c'],
  },
];

const newNamespace = [{ namespaceSelector: withLabels({ ns2: 'updated' }) }];
const newPod = [{ podSelector: withLabels({ pod: 'b', pod2: 'updated' }) }];
const byTarget = [policyFor('x', { podSelector: withLabels({ target: 'isolated' }) })];

const changes: TruthTable[] = [
  byPeers('a namespace lacks the label', newNamespace),
  { ...byPeers('a namespace has the label', newNamespace, 'y'), labels: { y: { ns2: 'updated' } } },
  byPeers('a source lacks the label', newPod),
  { ...byPeers('a source has the label', newPod, 'x/b'), labels: { 'x/b': { pod2: 'updated' } } },
  { description: 'a target lacks the label', policies: byTarget, closed: [] },
  {
    description: 'a target has the label',
    policies: byTarget,
    labels: { 'x/a': { target: 'isolated' } },
    ...onlyFrom(),
  },
  { description: 'all policies were deleted', policies: [], closed: [] },
];

const fromXA = { from: [{ ...namespace('x'), ...pod('a') }] };
const toYA = egressPolicy('x/a', { to: [{ ...namespace('y'), ...pod('a') }] });
const bothDirections = [
  policyFor('x/a', {
    policyTypes: ['Egress', 'Ingress'],
    ingress: [{ from: [pod('b')] }],
    egress: [onPort(80)],
  }),
];

const directions: TruthTable[] = [
  {
    description: 'a namespace is closed both ways',
    policies: [policyFor('x', { policyTypes: ['Ingress', 'Egress'] })],
    closed: ['* > x', 'x > *'],
  },
  { description: 'an empty rule', policies: [ingressPolicy('x', {})], closed: [] },
  { description: 'no egress for a Pod', policies: [egressPolicy('x/a')], closed: ['x/a > *'] },
  { description: 'no egress for a namespace', policies: [egressPolicy('x')], closed: ['x > *'] },
  { description: 'egress to one Pod', policies: [toYA], closed: ['x/a > *'], open: ['x/a > y/a'] },
  {
    description: 'egress to all namespaces but one',
    policies: [egressPolicy('x/a', { to: [notNamespace('y')] })],
    closed: ['x/a > y'],
  },
  {
    description: 'both directions, on the open port',
    policies: bothDirections,
    ...onlyFrom('x/b'),
  },
  {
    description: 'both directions, on another port',
    policies: bothDirections,
    port: 81,
    closed: ['* > x/a', 'x/a > *'],
    open: ['x/b > x/a'],
  },
  {
    description: 'client egress denies what server ingress allows',
    policies: [toYA, ingressPolicy('y/a', fromXA), ingressPolicy('y/b', fromXA)],
    closed: ['x/a > *', '* > y/a', '* > y/b'],
    open: ['x/a > y/a'],
  },
  { description: 'all egress', policies: [egressPolicy('x/a', {})], closed: [] },
  {
    description: 'all egress and no ingress',
    policies: [egressPolicy('x/a', {}), ingressPolicy('x/a')],
    ...onlyFrom(),
  },
];

const fromY = (port: number | string, protocol = 'TCP') =>
  ingressPolicy('x/a', { from: [namespace('y')], ...onPort(port, protocol) });
const namedIn = [ingressPolicy('x', onPort('serve-81-tcp'))];
const namedOut = [egressPolicy('x', onPort('serve-80-tcp'))];
const allTcp = [ingressPolicy('x/a', { ports: [{ protocol: 'TCP' }] })];

const ports: TruthTable[] = [
  { description: 'another port', policies: [fromY(81)], ...onlyFrom() },
  {
    description: 'a second policy adds a port',
    policies: [fromY(81), fromY(80)],
    ...onlyFrom('y'),
  },
  { description: 'a named port', policies: namedIn, port: 81, closed: [] },
  { description: 'a port other than the named one', policies: namedIn, closed: ['* > x'] },
  {
    description: 'a named port for a namespace',
    policies: [fromY('serve-80-tcp')],
    ...onlyFrom('y'),
  },
  {
    description: 'a port other than the named one, for a namespace',
    policies: [fromY('serve-80-tcp')],
    port: 81,
    ...onlyFrom(),
  },
  { description: 'egress to a named port', policies: namedOut, closed: [] },
  {
    description: 'egress to a port other than the named one',
    policies: namedOut,
    port: 81,
    closed: ['x > *'],
  },
  { description: 'all ports of a protocol', policies: allTcp, closed: [] },
  {
    description: 'a protocol other than the allowed one',
    policies: allTcp,
    protocol: 'UDP',
    ...onlyFrom(),
  },
  {
    description: 'ingress on another port',
    policies: [ingressPolicy('x', onPort(80))],
    port: 81,
    closed: ['* > x'],
  },
  {
    description: 'all ingress wins',
    policies: [ingressPolicy('x', onPort(80)), ingressPolicy('x', {})],
    port: 81,
    closed: [],
  },
  {
    description: 'egress to another port',
    policies: [egressPolicy('x', onPort(80))],
    port: 81,
    closed: ['x > *'],
  },
  {
    description: 'all egress wins',
    policies: [egressPolicy('x', onPort(80)), egressPolicy('x', {})],
    port: 81,
    closed: [],
  },
  {
    description: 'SCTP is not TCP',
    policies: [ingressPolicy('x'), ingressPolicy('x/a', onPort(81, 'SCTP'))],
    port: 81,
    closed: ['* > x'],
  },
  {
    description: 'SCTP isolates',
    policies: [ingressPolicy('x/a', onPort(80, 'SCTP'))],
    port: 81,
    ...onlyFrom(),
  },
  {
    description: 'UDP is not TCP',
    policies: [ingressPolicy('x/a', onPort(81, 'UDP'))],
    port: 81,
    ...onlyFrom(),
  },
];

const protocols = ['TCP', 'UDP', 'SCTP'].flatMap((protocol): TruthTable[] => [
  {
    description: `${protocol}: no ingress`,
    policies: [ingressPolicy('x')],
    protocol,
    closed: ['* > x'],
  },
  {
    description: `${protocol}: one port`,
    policies: [fromY(81, protocol)],
    protocol,
    port: 81,
    ...onlyFrom('y'),
  },
  {
    ...byPeers(`${protocol}: one Pod of a namespace`, [{ ...namespace('y'), ...pod('a') }], 'y/a'),
    protocol,
  },
]);

const toBlock = (cidr: string, ...except: string[]) =>
  egressPolicy('x/a', { to: [{ ipBlock: { cidr, except } }] });

const blocks: TruthTable[] = [
  {
    description: 'the address of a Pod',
    policies: [toBlock(`${addressOf('y/b')}/32`)],
    closed: ['x/a > *'],
    open: ['x/a > y/b'],
  },
  {
    description: 'a range except one Pod',
    policies: [toBlock(`${addressOf('x/a')}/4`, `${addressOf('x/b')}/32`)],
    closed: ['x/a > x/b'],
  },
  {
    description: 'the range was replaced by that Pod',
    policies: [toBlock(`${addressOf('x/b')}/32`)],
    closed: ['x/a > *'],
    open: ['x/a > x/b'],
  },
];

export const tables: readonly TruthTable[] = [
  selectors,
  changes,
  directions,
  ports,
  protocols,
  blocks,
].flat();
