import type { Mutant } from '../../../author/mutant.ts';

const zoneClosed =
  "Affinity > accepts every node in the other Pod's zone, and no others (rules 2 and 3)";
const firstPod =
  'The first Pod > lets the first Pod of a group go to any zone, and makes the second follow it (rule 4)';
const others =
  'Anti-affinity of others > lets a placed Pod keep the new one out of its whole zone (rule 8)';
const ownerOfTerm =
  "Anti-affinity of others > defaults a placed Pod's term to that Pod's namespace (rule 8)";
const maxSkew = 'Spreading > lets a zone get at most maxSkew ahead, counting the new Pod (rule 12)';
const minDomains =
  'Spreading > uses a minimum of 0 if there are fewer domains than minDomains (rule 13)';

/** Common mistakes in Pod affinity, anti-affinity and topology spread. */
export const mutants: Mutant[] = [
  {
    name: 'affinity-is-to-the-node',
    find: 'const domains = matching.flatMap((match) =>',
    replace:
      'const domains = matching.filter((match) => match.node.metadata?.name === node.metadata?.name).flatMap((match) =>',
    fails: [zoneClosed],
  },
  {
    name: 'affinity-to-the-cluster',
    find: 'here.every((domain) => domains.includes(domain))',
    replace: 'domains.length > 0',
    fails: [zoneClosed, firstPod],
  },
  {
    name: 'nodes-without-a-key-are-one-domain',
    find: '  if (here.includes(undefined)) return false;\n',
    replace: '',
    fails: ['Affinity > rejects a node without the label, even if the other Pod is on it (rule 3)'],
  },
  {
    name: 'each-term-may-have-another-friend',
    find: '    terms.every((term) => matchesTerm(term, pod, other, snapshot.namespaceLabels));',
    replace:
      '    terms.length === 0 || terms.some((term) => matchesTerm(term, pod, other, snapshot.namespaceLabels));',
    fails: ['Affinity > counts a Pod only if it matches all the terms (rule 1)'],
  },
  {
    name: 'one-domain-is-enough',
    find: 'here.every((domain) => domains.includes(domain))',
    replace: 'here.some((domain) => domains.includes(domain))',
    fails: ['Affinity > requires the right domain for every term (rule 2)'],
  },
  {
    name: 'one-friend-must-be-near-by-all-terms',
    find: 'here.every((domain) => domains.includes(domain))',
    replace:
      'matching.some((match) => terms.every(({ topologyKey }, i) => domainOf(match.node, topologyKey) === here[i]))',
    fails: ['Affinity > lets a different Pod satisfy each term (rule 2)'],
  },
  {
    name: 'affinity-skips-pods-that-are-being-deleted',
    find: 'others.filter((other) => isMatch(other.pod))',
    replace:
      'others.filter((other) => isMatch(other.pod) && !other.pod.metadata?.deletionTimestamp)',
    fails: ['Affinity > counts a Pod that is being deleted (rule 1)'],
  },
  {
    name: 'sorts-the-terms-in-place',
    find: "const terms = requiredTerms(pod, 'podAffinity');",
    replace:
      "const terms = requiredTerms(pod, 'podAffinity').sort((a, b) => (a.topologyKey < b.topologyKey ? -1 : 1));",
    fails: ["Affinity > doesn't modify the Pod or the cluster"],
  },
  {
    name: 'nobody-is-the-first',
    find: 'return isFirst || here',
    replace: 'return here',
    fails: [firstPod],
  },
  {
    name: 'anybody-may-be-the-first',
    find: 'const isFirst = isMatch(pod) && ',
    replace: 'const isFirst = ',
    fails: [
      "The first Pod > makes no exception for a Pod that doesn't match its own term (rule 4)",
    ],
  },
  {
    name: 'a-pod-is-always-its-own-friend',
    find: ' && domains.every((domain) => domain === undefined)',
    replace: '',
    fails: [firstPod],
  },
  {
    name: 'friends-outside-every-domain-end-the-exception',
    find: 'domains.every((domain) => domain === undefined)',
    replace: 'matching.length === 0',
    fails: [
      "The first Pod > keeps the exception when a Pod that counts isn't in any domain (rule 4)",
    ],
  },
  {
    name: 'first-in-its-zone-is-first',
    find: 'domains.every((domain) => domain === undefined)',
    replace: '!here.some((domain) => domains.includes(domain))',
    fails: [firstPod],
  },
  {
    name: 'one-term-without-a-friend-is-enough-to-be-first',
    find: 'domains.every((domain) => domain === undefined)',
    replace: '(terms.length === 0 || domains.includes(undefined) || domains.length === 0)',
    fails: [
      "The first Pod > ends the exception everywhere once a Pod that counts is in any term's domain (rule 4)",
    ],
  },
  {
    name: 'the-first-matches-only-by-its-labels',
    find: 'const isFirst = isMatch(pod) && ',
    replace:
      'const isFirst = terms.every((term) => matchesLabelSelector(term.labelSelector, pod.metadata?.labels)) && ',
    fails: [
      "The first Pod > doesn't match a Pod to its own term if the term covers another namespace (rule 4)",
    ],
  },
  {
    name: 'apart-only-from-the-same-node',
    find: 'domain !== undefined && domain === domainOf(other.node, term.topologyKey)',
    replace: 'domain !== undefined && owner.node.metadata?.name === other.node.metadata?.name',
    fails: [
      "Anti-affinity > rejects every node in the other Pod's zone, and no others (rule 6)",
      others,
    ],
  },
  {
    name: 'no-key-is-a-place-to-meet',
    find: 'domain !== undefined && domain === domainOf(other.node, term.topologyKey)',
    replace: 'domain === domainOf(other.node, term.topologyKey)',
    fails: [
      'Anti-affinity > accepts a node without the label, even if the other Pod is on it (rule 7)',
    ],
  },
  {
    name: 'apart-only-from-pods-that-all-terms-mean',
    find: "return requiredTerms(owner.pod, 'podAntiAffinity').some((term) => {",
    replace:
      "const all = requiredTerms(owner.pod, 'podAntiAffinity');\n  return all.length > 0 && all.every((term) => {",
    fails: [
      "Anti-affinity > rejects the node if any term matches, using that term's topology key (rule 6)",
    ],
  },
  {
    name: 'a-missing-label-ends-the-search',
    find: "return requiredTerms(owner.pod, 'podAntiAffinity').some((term) => {",
    replace:
      "const all = requiredTerms(owner.pod, 'podAntiAffinity');\n  const end = all.findIndex((term) => domainOf(other.node, term.topologyKey) === undefined);\n  return all.slice(0, end < 0 ? all.length : end).some((term) => {",
    fails: [
      "Anti-affinity > still applies the other terms when the node lacks one term's label (rule 7)",
    ],
  },
  {
    name: 'anti-affinity-is-one-sided',
    find: '  if (others.some((other) => repels(other, incoming, snapshot))) return breaksAntiAffinityOfOthers;\n',
    replace: '',
    fails: [others],
  },
  {
    name: 'asks-the-others-first',
    find: '  if (others.some((other) => repels(incoming, other, snapshot))) return breaksAntiAffinity;\n',
    replace:
      '  if (others.some((other) => repels(other, incoming, snapshot))) return breaksAntiAffinityOfOthers;\n  if (others.some((other) => repels(incoming, other, snapshot))) return breaksAntiAffinity;\n',
    fails: [
      "Anti-affinity of others > reports the new Pod's own terms first if they also reject the node (rule 9)",
    ],
  },
  {
    name: 'one-reason-for-both-kinds-of-anti-affinity',
    find: 'repels(other, incoming, snapshot))) return breaksAntiAffinityOfOthers;',
    replace: 'repels(other, incoming, snapshot))) return breaksAntiAffinity;',
    fails: [others],
  },
  {
    name: 'the-new-pod-owns-the-terms-of-others',
    find: 'matchesTerm(term, owner.pod, other.pod, namespaceLabels)',
    replace: 'matchesTerm(term, other.pod, other.pod, namespaceLabels)',
    fails: [ownerOfTerm],
  },
  {
    name: 'others-on-the-way-out-do-not-count',
    find: 'others.some((other) => repels(other, incoming, snapshot))',
    replace:
      'others.some((other) => !other.pod.metadata?.deletionTimestamp && repels(other, incoming, snapshot))',
    fails: ['Anti-affinity of others > applies the terms of a Pod that is being deleted (rule 8)'],
  },
  {
    name: 'affinity-is-symmetric-too',
    find: '  if (others.some((other) => repels(other, incoming, snapshot)))',
    replace:
      "  if (others.some((other) => repels(other, incoming, snapshot) || requiredTerms(other.pod, 'podAffinity').some((term) => !matchesTerm(term, other.pod, pod, snapshot.namespaceLabels))))",
    fails: ['Anti-affinity of others > ignores the affinity terms of placed Pods (rule 8)'],
  },
  {
    name: 'soft-constraints-refuse',
    find: 'const constraints = requiredConstraints(pod);',
    replace: 'const constraints = pod.spec?.topologySpreadConstraints ?? [];',
    fails: [
      'Spreading > accepts every node if the Pod has no constraints, or only ScheduleAnyway ones (rule 10)',
    ],
  },
  {
    name: 'forgets-the-pod-itself',
    find: ' + self - min',
    replace: ' - min',
    fails: [maxSkew],
  },
  {
    name: 'always-adds-the-pod-itself',
    find: 'isMeant(pod) ? 1 : 0',
    replace: '1',
    fails: [
      "Spreading > adds nothing for a new Pod that doesn't match its own constraint (rule 12)",
    ],
  },
  {
    name: 'max-skew-is-one-too-many',
    find: '> maxSkew)',
    replace: '>= maxSkew)',
    fails: [maxSkew],
  },
  {
    name: 'a-missing-key-does-not-matter',
    find: 'if (here === undefined) return lacksSpreadLabel;',
    replace: 'if (here === undefined) continue;',
    fails: ['Spreading > rejects a node without the label (rule 11)'],
  },
  {
    name: 'looks-for-missing-keys-first',
    find: '  for (const { topologyKey, labelSelector, maxSkew, minDomains = 1 } of constraints) {',
    replace:
      '  if (constraints.some(({ topologyKey }) => domainOf(node, topologyKey) === undefined)) return lacksSpreadLabel;\n  for (const { topologyKey, labelSelector, maxSkew, minDomains = 1 } of constraints) {',
    fails: ['Spreading > reports the first constraint that rejects the node (rule 10)'],
  },
  {
    name: 'does-not-know-min-domains',
    find: 'counts.size < minDomains ? 0 : ',
    replace: '',
    fails: [minDomains],
  },
  {
    name: 'min-domains-must-be-passed',
    find: 'counts.size < minDomains',
    replace: 'counts.size <= minDomains',
    fails: [minDomains],
  },
  {
    name: 'counts-nodes-as-domains',
    find: 'counts.size < minDomains',
    replace: 'seen.length < minDomains',
    fails: ['Spreading > compares minDomains with the number of domains, not nodes (rule 13)'],
  },
  {
    name: 'compares-with-the-fullest',
    find: 'Math.min(...counts.values())',
    replace: 'Math.max(...counts.values())',
    fails: ['Spreading > rejects the fuller zone and accepts the emptier one (rule 12)'],
  },
  {
    name: 'empty-zones-are-no-zones',
    find: 'Math.min(...counts.values())',
    replace: 'Math.min(...[...counts.values()].filter((count) => count > 0))',
    fails: ['Spreading > uses a minimum of 0 when a zone has no Pods (rule 12)'],
  },
  {
    name: 'counts-all-namespaces',
    find: 'namespaceOf(other) === namespaceOf(pod) && ',
    replace: '',
    fails: ["What to count > doesn't count Pods in other namespaces (rule 14)"],
  },
  {
    name: 'counts-pods-that-are-being-deleted',
    find: ' && !other.metadata?.deletionTimestamp',
    replace: '',
    fails: ["What to count > doesn't count Pods that are being deleted (rule 14)"],
  },
  {
    name: 'counts-nodes-with-this-key-alone',
    find: 'countByDomain(seen,',
    replace: 'countByDomain(nodeInfos,',
    fails: [
      "What to count > ignores a node for every constraint if it lacks one constraint's label (rule 15)",
    ],
  },
  {
    name: 'min-domains-counts-every-node',
    find: 'counts.size < minDomains',
    replace: 'countByDomain(nodeInfos, topologyKey, isMeant).size < minDomains',
    fails: [
      "What to count > doesn't count a zone toward minDomains if none of its nodes count (rules 13 and 15)",
    ],
  },
  {
    name: 'counts-for-all-constraints-at-once',
    find: 'const isMeant = ({ metadata }: Pod) => matchesLabelSelector(labelSelector, metadata?.labels);',
    replace:
      'const isMeant = ({ metadata }: Pod) => labelSelector !== undefined && constraints.every((each) => matchesLabelSelector(each.labelSelector, metadata?.labels));',
    fails: ["What to count > uses each constraint's own selector (rule 12)"],
  },
  {
    name: 'the-first-needs-only-one-of-the-labels',
    find: 'if (here.includes(undefined)) return false;',
    replace: 'if (terms.length > 0 && here.every((domain) => domain === undefined)) return false;',
    fails: ["The first Pod > requires every term's topology label for the first Pod (rule 5)"],
  },
  {
    name: 'others-matter-only-to-a-pod-without-terms',
    find: 'if (others.some((other) => repels(other, incoming, snapshot)))',
    replace:
      "if (requiredTerms(pod, 'podAntiAffinity').length === 0 && others.some((other) => repels(other, incoming, snapshot)))",
    fails: ['Anti-affinity of others > keeps out a new Pod that has terms of its own (rule 8)'],
  },
  {
    name: 'takes-zone-10-for-zone-1',
    find: 'const isNear = domain !== undefined && domain === domainOf(other.node, term.topologyKey);',
    replace:
      'const isNear = domain !== undefined && (domainOf(other.node, term.topologyKey)?.startsWith(domain) ?? false);',
    fails: ["Anti-affinity > rejects every node in the other Pod's zone, and no others (rule 6)"],
  },
  {
    name: 'takes-a-pod-of-the-same-name-for-itself',
    find: '  const others = placedPods(snapshot);\n',
    replace:
      '  const name = pod.metadata?.name;\n  const others = placedPods(snapshot).filter((each) => !name || each.pod.metadata?.name !== name);\n',
    fails: [
      'Anti-affinity > counts a Pod in another namespace even if it has the same name (rule 6)',
    ],
  },
  {
    name: 'finds-the-smallest-count-as-a-text',
    find: 'Math.min(...counts.values())',
    replace: 'Number([...counts.values()].map(String).sort()[0])',
    fails: ['Spreading > compares counts as numbers, and allows any zone name (rule 12)'],
  },
  {
    name: 'soft-constraints-leave-nodes-out',
    find: '    constraints.every(({ topologyKey }) => domainOf(info.node, topologyKey) !== undefined),',
    replace:
      '    (pod.spec?.topologySpreadConstraints ?? []).every(\n      ({ topologyKey }) => domainOf(info.node, topologyKey) !== undefined,\n    ),',
    fails: [
      "What to count > counts a node that lacks only a ScheduleAnyway constraint's label (rule 15)",
    ],
  },
  {
    name: 'lets-a-pod-go-first-for-each-term',
    find: 'here.every((domain) => domains.includes(domain))',
    replace:
      "here.every((domain, i) => domains.includes(domain) || (isMatch(pod) && !domains.some((other) => other?.split('=')[0] === terms[i]!.topologyKey)))",
    fails: [
      "The first Pod > ends the exception everywhere once a Pod that counts is in any term's domain (rule 4)",
    ],
  },
  {
    name: 'selected-namespaces-replace-the-listed-ones',
    find: 'namespaces.includes(namespace) || matchesLabelSelector(namespaceSelector, own)',
    replace:
      'namespaceSelector ? matchesLabelSelector(namespaceSelector, own) : namespaces.includes(namespace)',
    fails: [
      'Affinity > counts a Pod in another namespace only if the term covers that namespace (rule 1)',
    ],
  },
];
