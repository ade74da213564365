// A real cluster's Pods may use features that the learner's scheduler doesn't implement. Hard
// requirements keep it from scheduling the Pod, preferences are ignored, and a few features are
// rewritten in terms that it understands.
import type { Pod, PodAffinityTerm, PodSpec } from 'course/kit';

/** A scheduling feature that a Pod spec may use. */
interface SchedulingFeature {
  readonly name: string;
  readonly isUsedBy: (spec: PodSpec) => boolean;
}

/** Matches the fields of volumes that work on any node. */
const portableVolumeField =
  /^(name|configMap|csi|downwardAPI|emptyDir|hostPath|image|nfs|projected|secret)$/;

/**
 * Hard constraints that the course's scheduler can't check. It might put such a Pod on a node where
 * it isn't allowed or can't start.
 */
const unsupportedRequirements: readonly SchedulingFeature[] = [
  {
    name: 'persistent volumes',
    isUsedBy: ({ volumes = [] }) =>
      volumes.flatMap(Object.keys).some((key) => !portableVolumeField.test(key)),
  },
  { name: 'resourceClaims', isUsedBy: ({ resourceClaims = [] }) => resourceClaims.length > 0 },
  {
    name: 'a namespaceSelector',
    isUsedBy: ({ affinity }) =>
      [affinity?.podAffinity, affinity?.podAntiAffinity].some((rules) =>
        rules?.requiredDuringSchedulingIgnoredDuringExecution?.some(selectsNamespaces),
      ),
  },
  {
    name: 'matchLabelKeys in a spread constraint',
    isUsedBy: (spec) =>
      findSpreadConstraints(spec).some(({ matchLabelKeys = [] }) => matchLabelKeys.length > 0),
  },
  {
    name: 'a spread constraint that covers only some nodes',
    isUsedBy: (spec) =>
      findSpreadConstraints(spec).some(
        ({ nodeTaintsPolicy, nodeAffinityPolicy }) =>
          nodeTaintsPolicy === 'Honor' || (nodeAffinityPolicy !== 'Ignore' && selectsNodes(spec)),
      ),
  },
];

/** Soft constraints that the course's scheduler doesn't score. */
const ignoredPreferences: readonly SchedulingFeature[] = [
  {
    name: 'preferred Pod affinity',
    isUsedBy: ({ affinity }) =>
      [affinity?.podAffinity, affinity?.podAntiAffinity].some(
        (rules) => rules?.preferredDuringSchedulingIgnoredDuringExecution?.length,
      ),
  },
  {
    name: 'ScheduleAnyway',
    isUsedBy: (spec) => findSpreadConstraints(spec, 'ScheduleAnyway').length > 0,
  },
];

/** Lists the Pod's requirements that the course's scheduler can't check. */
export function findUnsupported(pod: Pod): string[] {
  return findUsedFeatures(unsupportedRequirements, pod);
}

/** Lists the Pod's preferences that the course's scheduler ignores. */
export function findIgnored(pod: Pod): string[] {
  return findUsedFeatures(ignoredPreferences, pod);
}

/**
 * Rewrites a Pod using only features that the exercises support, without losing any of its
 * anti-affinity.
 */
export function simplifyPod(pod: Pod): Pod {
  return pod.spec ? { ...pod, spec: widenAntiAffinity(pod.spec) } : pod;
}

/**
 * The scheduler doesn't know namespace labels, so this conservatively makes a namespace selector
 * match all namespaces.
 */
function widenAntiAffinity(spec: PodSpec): PodSpec {
  const terms = spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  if (!terms?.some(selectsNamespaces)) return spec;
  const widened = terms.map((term) =>
    selectsNamespaces(term) ? { ...term, namespaceSelector: {} } : term,
  );
  const podAntiAffinity = { requiredDuringSchedulingIgnoredDuringExecution: widened };
  return { ...spec, affinity: { ...spec.affinity, podAntiAffinity } };
}

function findUsedFeatures(features: readonly SchedulingFeature[], { spec }: Pod): string[] {
  return features.filter(({ isUsedBy }) => spec && isUsedBy(spec)).map(({ name }) => name);
}

function findSpreadConstraints(
  { topologySpreadConstraints = [] }: PodSpec,
  kind = 'DoNotSchedule',
) {
  return topologySpreadConstraints.filter(({ whenUnsatisfiable }) => whenUnsatisfiable === kind);
}

function selectsNodes({ nodeSelector = {}, affinity }: PodSpec): boolean {
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return required !== undefined || Object.keys(nodeSelector).length > 0;
}

function selectsNamespaces({ namespaceSelector }: PodAffinityTerm): boolean {
  const { matchLabels = {}, matchExpressions = [] } = namespaceSelector ?? {};
  return Object.keys(matchLabels).length + matchExpressions.length > 0;
}
