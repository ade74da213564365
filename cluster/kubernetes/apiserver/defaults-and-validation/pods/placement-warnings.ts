// Upstream: kubernetes pkg/api/pod/warnings.go and pkg/api/node/util.go.
import type { NodeSelectorTerm, PodSpec } from 'course/kit';
import { labelValue } from '../fields/text-formats.ts';

const needed = 'requiredDuringSchedulingIgnoredDuringExecution';
const wished = 'preferredDuringSchedulingIgnoredDuringExecution';
const noPod = 'labelSelector: a null labelSelector results in matching no pod';

const since = (version: string, label: string): string =>
  `deprecated since ${version}; use "${label}" instead`;
const oldLabels: ReadonlyMap<string, string> = new Map([
  ['beta.kubernetes.io/arch', since('v1.14', 'kubernetes.io/arch')],
  ['beta.kubernetes.io/os', since('v1.14', 'kubernetes.io/os')],
  ['beta.kubernetes.io/instance-type', since('v1.17', 'node.kubernetes.io/instance-type')],
  ['failure-domain.beta.kubernetes.io/region', since('v1.17', 'topology.kubernetes.io/region')],
  ['failure-domain.beta.kubernetes.io/zone', since('v1.17', 'topology.kubernetes.io/zone')],
  ['node-role.kubernetes.io/master', 'use "node-role.kubernetes.io/control-plane" instead'],
]);

/** Warns of labels that nodes have no longer, and of spreading that counts no Pods. */
export function warnOfNodeLabels({
  nodeSelector = {},
  affinity,
  topologySpreadConstraints = [],
}: PodSpec): string[] {
  const { [needed]: selector, [wished]: wishes = [] } = affinity?.nodeAffinity ?? {};
  const field = 'spec.affinity.nodeAffinity';
  return [
    ...Object.keys(nodeSelector)
      .filter((key) => oldLabels.has(key))
      .map((key) => `spec.nodeSelector[${key}]: ${oldLabels.get(key)}`),
    ...(selector?.nodeSelectorTerms ?? []).flatMap((term, i) =>
      warnOfTerm(`${field}.${needed}.nodeSelectorTerms[${i}]`, term),
    ),
    ...wishes.flatMap(({ preference }, i) =>
      warnOfTerm(`${field}.${wished}[${i}].preference`, preference),
    ),
    ...topologySpreadConstraints.flatMap(({ topologyKey, labelSelector }, i) => [
      ...warnOfKey(`spec.topologySpreadConstraints[${i}].topologyKey`, topologyKey),
      ...(labelSelector ? [] : [`spec.topologySpreadConstraints[${i}].${noPod}`]),
    ]),
  ];
}

/** The same for one term of a node selector. */
export function warnOfTerm(
  field: string,
  { matchExpressions = [] }: NodeSelectorTerm = {},
): string[] {
  return matchExpressions.flatMap(({ key, values = [] }, i) => [
    ...warnOfKey(`${field}.matchExpressions[${i}].key`, key),
    ...values.flatMap((value, j) =>
      labelValue(value).map(
        (why) => `${field}.matchExpressions[${i}].values[${j}]: ${value} is invalid, ${why}`,
      ),
    ),
  ]);
}

function warnOfKey(field: string, key: string): string[] {
  return oldLabels.has(key) ? [`${field}: ${key} is ${oldLabels.get(key)}`] : [];
}

/** Warns of affinity to other Pods that names none. */
export function warnOfNoNeighbours({ affinity = {} }: PodSpec): string[] {
  return (['podAffinity', 'podAntiAffinity'] as const).flatMap((kind) => {
    const { [needed]: terms = [], [wished]: wishes = [] } = affinity[kind] ?? {};
    return [
      ...terms.flatMap(({ labelSelector }, i) => (labelSelector ? [] : [`${needed}[${i}]`])),
      ...wishes.flatMap(({ podAffinityTerm }, i) =>
        podAffinityTerm?.labelSelector ? [] : [`${wished}[${i}].podAffinityTerm`],
      ),
    ].map((place) => `spec.affinity.${kind}.${place}.${noPod}`);
  });
}
