// What the server makes of a new Pod's spec. Upstream: kubernetes pkg/registry/core/pod/strategy.go, PrepareForCreate.
import {
  type Container,
  deepEqual,
  type Pod,
  type PodAffinity,
  type PodAffinityTerm,
  type PodSpec,
  type StringMap,
} from 'course/kit';
import { appArmorKey, readAppArmor } from './validate-annotations.ts';

/** The fields that follow from a Pod's labels and annotations. */
export function followMetadata({
  metadata = {},
  spec = { containers: [] },
}: Pod): Partial<PodSpec> {
  const { affinity, containers, initContainers } = spec;
  const { podAffinity, podAntiAffinity } = affinity ?? {};
  const confine = (container: Container) => followAppArmor(container, spec, metadata.annotations);
  return {
    containers: containers.map(confine),
    ...(initContainers && { initContainers: initContainers.map(confine) }),
    ...(affinity && {
      affinity: {
        ...affinity,
        ...(podAffinity && { podAffinity: followLabels(podAffinity, metadata.labels) }),
        ...(podAntiAffinity && { podAntiAffinity: followLabels(podAntiAffinity, metadata.labels) }),
      },
    }),
  };
}

function followAppArmor(
  container: Container,
  spec: PodSpec,
  annotations: StringMap = {},
): Container {
  const appArmorProfile = readAppArmor(annotations[appArmorKey + container.name]);
  if (!appArmorProfile || deepEqual(appArmorProfile, spec.securityContext?.appArmorProfile))
    return container;
  return { ...container, securityContext: { appArmorProfile, ...container.securityContext } };
}

function followLabels(affinity: PodAffinity, labels: StringMap = {}): PodAffinity {
  const {
    requiredDuringSchedulingIgnoredDuringExecution: needed,
    preferredDuringSchedulingIgnoredDuringExecution: wished,
  } = affinity;
  return {
    ...(needed && {
      requiredDuringSchedulingIgnoredDuringExecution: needed.map((term) =>
        selectByKeys(term, labels),
      ),
    }),
    ...(wished && {
      preferredDuringSchedulingIgnoredDuringExecution: wished.map((wish) => ({
        ...wish,
        podAffinityTerm: wish.podAffinityTerm && selectByKeys(wish.podAffinityTerm, labels),
      })),
    }),
  };
}

/** `matchLabelKeys` become a part of the selector, once: admission can ask twice. */
function selectByKeys(term: PodAffinityTerm, labels: StringMap): PodAffinityTerm {
  const { labelSelector, matchLabelKeys = [], mismatchLabelKeys = [] } = term;
  const { matchExpressions: own = [] } = labelSelector ?? {};
  const added = Object.entries({ In: matchLabelKeys, NotIn: mismatchLabelKeys })
    .flatMap(([operator, keys]) =>
      keys
        .filter((key) => Object.hasOwn(labels, key))
        .map((key) => ({ key, operator, values: [labels[key]!] })),
    )
    .filter((wanted) => !own.some((other) => deepEqual(wanted, other)));
  if (!labelSelector || added.length === 0) return term;
  return { ...term, labelSelector: { ...labelSelector, matchExpressions: [...own, ...added] } };
}
