import type { Mutant } from '../../../author/mutant.ts';

/** Common mistakes in evaluating network policies. */
export const mutants: Mutant[] = [
  {
    name: 'isolates-pods-of-all-namespaces',
    find: 'if (policy.metadata!.namespace !== pod.metadata!.namespace) return false;',
    replace: '',
    fails: ["Isolation > doesn't isolate Pods in other namespaces (rule 1)"],
  },
  {
    name: 'takes-an-empty-policy-types-as-given',
    find: 'if (policyTypes?.length)',
    replace: 'if (policyTypes)',
    fails: ['Isolation > treats an empty array like a missing one (rule 3)'],
  },
  {
    name: 'isolates-for-an-empty-egress',
    find: 'Boolean(egress?.length)',
    replace: 'Boolean(egress)',
    fails: ['Isolation > treats an empty array like a missing one (rule 3)'],
  },
  {
    name: 'lets-egress-rules-add-a-direction',
    find: 'return policyTypes.includes(direction);',
    replace:
      "return policyTypes.includes(direction) || (direction === 'Egress' && !!egress?.length);",
    fails: ["Isolation > ignores a direction that has rules but isn't in policyTypes (rule 2)"],
  },
  {
    name: 'joins-two-selectors-with-or',
    find: 'return isInNamespace && matchesLabelSelector(podSelector, labels);',
    replace:
      'if (namespaceSelector && peer.podSelector) return isInNamespace || matchesLabelSelector(podSelector, labels);\n  return isInNamespace && matchesLabelSelector(podSelector, labels);',
    fails: ['Peers > requires both selectors of a peer to match (rule 5)'],
  },
  {
    name: 'pod-selector-reaches-all-namespaces',
    find: ': namespace === policyNamespace',
    replace: ': true',
    fails: ["Peers > limits a lone podSelector to the policy's namespace (rule 4)"],
  },
  {
    name: 'missing-pod-selector-matches-nothing',
    find: 'podSelector = {} }',
    replace: 'podSelector }',
    fails: [
      'Peers > matches every Pod in the namespaces that a lone namespaceSelector selects (rule 5)',
    ],
  },
  {
    name: 'empty-namespace-selector-matches-addresses',
    find: 'if (!end.pod) return false;',
    replace: 'if (!end.pod) return matchesLabelSelector(namespaceSelector, {});',
    fails: ['Peers > never matches a selector against an end with no Pod (rule 6)'],
  },
  {
    name: 'reads-only-the-first-except',
    find: 'ipBlock.except?.some',
    replace: 'ipBlock.except?.slice(0, 1).some',
    fails: ['Peers > excludes every range in except (rule 7)'],
  },
  {
    name: 'ip-block-never-matches-a-pod',
    find: 'return hasAddress(ipBlock.cidr)',
    replace: 'return !end.pod && hasAddress(ipBlock.cidr)',
    fails: ['Peers > matches an ipBlock against Pods too, in any namespace (rule 7)'],
  },
  {
    name: 'missing-protocol-matches-all',
    find: "const { protocol = 'TCP', port,",
    replace: 'const { protocol = connection.protocol, port,',
    fails: ['Ports > defaults the protocol to TCP (rule 8)'],
  },
  {
    name: 'leaves-out-the-end-port',
    find: 'connection.port <= (endPort ?? port)',
    replace: 'connection.port < (endPort ?? port + 1)',
    fails: ['Ports > includes the first and last port of a range (rule 9)'],
  },
  {
    name: 'looks-up-the-name-in-the-source',
    find: 'connection.to.pod?.spec',
    replace: 'connection.from.pod?.spec',
    fails: ['Ports > resolves a name using only the destination Pod (rule 10)'],
  },
  {
    name: 'searches-only-the-first-container',
    find: 'return containers.some(',
    replace: 'return containers.slice(0, 1).some(',
    fails: ['Ports > looks for a named port in every container (rule 10)'],
  },
  {
    name: 'ignores-the-protocol-of-a-named-port',
    find: ' && protocol === connection.protocol,',
    replace: ',',
    fails: ['Ports > requires a named port to have the right protocol too (rule 10)'],
  },
  {
    name: 'checks-ingress-first',
    find: "['Egress', 'Ingress'] as const",
    replace: "['Ingress', 'Egress'] as const",
    fails: ['The verdict > reports Egress if both checks fail (rule 14)'],
  },
  {
    name: 'one-end-is-enough',
    find: 'allows(policy, connection, direction))) continue;',
    replace: 'allows(policy, connection, direction))) break;',
    fails: ['The verdict > requires both ends to allow a connection (rule 11)'],
  },
  {
    name: 'every-policy-must-allow',
    find: 'isolating.some(',
    replace: 'isolating.every(',
    fails: ['The verdict > combines policies, so that none can deny what another allows (rule 12)'],
  },
  {
    name: 'takes-rules-from-all-policies',
    find: 'isolating.some(',
    replace: 'policies.some(',
    fails: ['The verdict > ignores the rules of a policy that selects other Pods (rule 12)'],
  },
  {
    name: 'every-peer-must-match',
    find: 'list.some(matches)',
    replace: 'list.every(matches)',
    fails: ['The verdict > needs only one peer of a policy rule to match (rule 13)'],
  },
  {
    name: 'empty-list-in-a-rule-matches-nothing',
    find: '!list?.length ||',
    replace: '!list ||',
    fails: [
      'The verdict > treats a missing or empty array in a policy rule as matching everything (rule 13)',
    ],
  },
  {
    name: 'peer-or-port-is-enough',
    find: 'namespace!)) &&',
    replace: 'namespace!)) ||',
    fails: [
      'The verdict > requires the peer and the port to match in the same policy rule (rule 13)',
    ],
  },
  {
    name: 'cuts-a-pod-off-from-itself',
    find: 'connection.from.ip === connection.to.ip',
    replace: 'connection.from === connection.to',
    fails: ['The verdict > allows a Pod to connect to itself (rule 15)'],
  },
];
