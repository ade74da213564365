// The changes that the apiserver makes to a new Pod's spec.
// Upstream: kubernetes pkg/registry/core/pod/strategy.go, PrepareForCreate.
import {
  type Container,
  deepEqual,
  type Pod,
  type PodAffinity,
  type PodAffinityTerm,
  type PodSpec,
  type StringMap,
} from 'course/kit';
import { appArmorKeyPrefix, parseAppArmorAnnotation } from './validate-annotations.ts';

/** Returns the spec fields that are derived from a Pod's labels and annotations. */
export function deriveSpecFromMetadata({
  metadata = {},
  spec = { containers: [] },
}: Pod): Partial<PodSpec> {
  const { affinity, containers, initContainers, topologySpreadConstraints: constraints } = spec;
  const { podAffinity, podAntiAffinity } = affinity ?? {};
  const withAppArmor = (container: Container) =>
    applyAppArmorAnnotation(container, spec, metadata.annotations);
  return {
    containers: containers.map(withAppArmor),
    ...(initContainers && { initContainers: initContainers.map(withAppArmor) }),
    ...(constraints && {
      topologySpreadConstraints: constraints.map((each) => mergeLabelKeys(each, metadata.labels)),
    }),
    ...(affinity && {
      affinity: {
        ...affinity,
        ...(podAffinity && { podAffinity: applyLabelKeys(podAffinity, metadata.labels) }),
        ...(podAntiAffinity && {
          podAntiAffinity: applyLabelKeys(podAntiAffinity, metadata.labels),
        }),
      },
    }),
  };
}

function applyAppArmorAnnotation(
  container: Container,
  spec: PodSpec,
  annotations: StringMap = {},
): Container {
  const appArmorProfile = parseAppArmorAnnotation(annotations[appArmorKeyPrefix + container.name]);
  if (!appArmorProfile || deepEqual(appArmorProfile, spec.securityContext?.appArmorProfile))
    return container;
  return { ...container, securityContext: { appArmorProfile, ...container.securityContext } };
}

function applyLabelKeys(affinity: PodAffinity, labels: StringMap = {}): PodAffinity {
  const {
    requiredDuringSchedulingIgnoredDuringExecution: required,
    preferredDuringSchedulingIgnoredDuringExecution: preferred,
  } = affinity;
  return {
    ...(required && {
      requiredDuringSchedulingIgnoredDuringExecution: required.map((term) =>
        mergeLabelKeys(term, labels),
      ),
    }),
    ...(preferred && {
      preferredDuringSchedulingIgnoredDuringExecution: preferred.map((weightedTerm) => ({
        ...weightedTerm,
        podAffinityTerm:
          weightedTerm.podAffinityTerm && mergeLabelKeys(weightedTerm.podAffinityTerm, labels),
      })),
    }),
  };
}

/**
 * Merges `matchLabelKeys` and `mismatchLabelKeys` into the selector. Idempotent, because admission
 * can run twice.
 */
function mergeLabelKeys<T extends PodAffinityTerm>(term: T, labels: StringMap = {}): T {
  const { labelSelector, matchLabelKeys = [], mismatchLabelKeys = [] } = term;
  const { matchExpressions: existing = [] } = labelSelector ?? {};
  const added = Object.entries({ In: matchLabelKeys, NotIn: mismatchLabelKeys })
    .flatMap(([operator, keys]) =>
      keys
        .filter((key) => Object.hasOwn(labels, key))
        .map((key) => ({ key, operator, values: [labels[key]!] })),
    )
    .filter((requirement) => !existing.some((other) => deepEqual(requirement, other)));
  if (!labelSelector || added.length === 0) return term;
  return {
    ...term,
    labelSelector: { ...labelSelector, matchExpressions: [...existing, ...added] },
  };
}
