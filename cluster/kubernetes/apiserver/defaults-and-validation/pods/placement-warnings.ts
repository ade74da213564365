// Warnings about a Pod's scheduling constraints.
// Upstream: kubernetes pkg/api/pod/warnings.go and pkg/api/node/util.go.
import type { NodeSelectorTerm, PodSpec } from 'course/kit';
import { labelValue } from '../fields/text-formats.ts';

const requiredField = 'requiredDuringSchedulingIgnoredDuringExecution';
const preferredField = 'preferredDuringSchedulingIgnoredDuringExecution';
const nullSelectorWarning = 'labelSelector: a null labelSelector results in matching no pod';

const deprecatedSince = (version: string, label: string): string =>
  `deprecated since ${version}; use "${label}" instead`;
const deprecatedNodeLabels: ReadonlyMap<string, string> = new Map([
  ['beta.kubernetes.io/arch', deprecatedSince('v1.14', 'kubernetes.io/arch')],
  ['beta.kubernetes.io/os', deprecatedSince('v1.14', 'kubernetes.io/os')],
  [
    'beta.kubernetes.io/instance-type',
    deprecatedSince('v1.17', 'node.kubernetes.io/instance-type'),
  ],
  [
    'failure-domain.beta.kubernetes.io/region',
    deprecatedSince('v1.17', 'topology.kubernetes.io/region'),
  ],
  [
    'failure-domain.beta.kubernetes.io/zone',
    deprecatedSince('v1.17', 'topology.kubernetes.io/zone'),
  ],
  ['node-role.kubernetes.io/master', 'use "node-role.kubernetes.io/control-plane" instead'],
]);

/**
 * Warns about deprecated node labels, and about topology spread constraints that select no Pods.
 */
export function getNodeLabelWarnings({
  nodeSelector = {},
  affinity,
  topologySpreadConstraints = [],
}: PodSpec): string[] {
  const { [requiredField]: selector, [preferredField]: preferred = [] } =
    affinity?.nodeAffinity ?? {};
  const path = 'spec.affinity.nodeAffinity';
  return [
    ...Object.keys(nodeSelector)
      .filter((key) => deprecatedNodeLabels.has(key))
      .map((key) => `spec.nodeSelector[${key}]: ${deprecatedNodeLabels.get(key)}`),
    ...(selector?.nodeSelectorTerms ?? []).flatMap((term, i) =>
      getNodeSelectorTermWarnings(`${path}.${requiredField}.nodeSelectorTerms[${i}]`, term),
    ),
    ...preferred.flatMap(({ preference }, i) =>
      getNodeSelectorTermWarnings(`${path}.${preferredField}[${i}].preference`, preference),
    ),
    ...topologySpreadConstraints.flatMap(({ topologyKey, labelSelector }, i) => [
      ...getLabelKeyWarnings(`spec.topologySpreadConstraints[${i}].topologyKey`, topologyKey),
      ...(labelSelector ? [] : [`spec.topologySpreadConstraints[${i}].${nullSelectorWarning}`]),
    ]),
  ];
}

/** Warns about deprecated keys and invalid values in a node selector term. */
export function getNodeSelectorTermWarnings(
  path: string,
  { matchExpressions = [] }: NodeSelectorTerm = {},
): string[] {
  return matchExpressions.flatMap(({ key, values = [] }, i) => [
    ...getLabelKeyWarnings(`${path}.matchExpressions[${i}].key`, key),
    ...values.flatMap((value, j) =>
      labelValue(value).map(
        (problem) => `${path}.matchExpressions[${i}].values[${j}]: ${value} is invalid, ${problem}`,
      ),
    ),
  ]);
}

function getLabelKeyWarnings(path: string, key: string): string[] {
  return deprecatedNodeLabels.has(key)
    ? [`${path}: ${key} is ${deprecatedNodeLabels.get(key)}`]
    : [];
}

/** Warns about Pod affinity terms that have no label selector and so match no Pods. */
export function getPodAffinityWarnings({ affinity = {} }: PodSpec): string[] {
  return (['podAffinity', 'podAntiAffinity'] as const).flatMap((kind) => {
    const { [requiredField]: terms = [], [preferredField]: preferred = [] } = affinity[kind] ?? {};
    return [
      ...terms.flatMap(({ labelSelector }, i) => (labelSelector ? [] : [`${requiredField}[${i}]`])),
      ...preferred.flatMap(({ podAffinityTerm }, i) =>
        podAffinityTerm?.labelSelector ? [] : [`${preferredField}[${i}].podAffinityTerm`],
      ),
    ].map((termPath) => `spec.affinity.${kind}.${termPath}.${nullSelectorWarning}`);
  });
}
