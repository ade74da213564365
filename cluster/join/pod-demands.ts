import type { Container, Pod, PodAffinityTerm, StringMap } from 'course/kit';

/** The kit's types are older than the requests of a whole Pod. */
type Spec = NonNullable<Pod['spec']> & { resources?: { requests?: StringMap } };

/** Something that a Pod can ask of a scheduler. */
interface Demand {
  readonly what: string;
  readonly isIn: (spec: Spec) => boolean;
}

/** With these fields, a volume works on each node. */
const plainVolume =
  /^(name|configMap|csi|downwardAPI|emptyDir|hostPath|image|nfs|projected|secret)$/;

/** The scheduler would put such a Pod on a node where it must not be, or cannot start. */
const requirements: readonly Demand[] = [
  {
    what: 'persistent volumes',
    isIn: ({ volumes = [] }) => volumes.flatMap(Object.keys).some((key) => !plainVolume.test(key)),
  },
  { what: 'resourceClaims', isIn: ({ resourceClaims = [] }) => resourceClaims.length > 0 },
  {
    what: 'a namespaceSelector',
    isIn: ({ affinity }) =>
      [affinity?.podAffinity, affinity?.podAntiAffinity].some((rules) =>
        rules?.requiredDuringSchedulingIgnoredDuringExecution?.some(selectsNamespaces),
      ),
  },
  {
    what: 'matchLabelKeys in a spread constraint',
    isIn: (spec) => findSpreads(spec).some(({ matchLabelKeys = [] }) => matchLabelKeys.length > 0),
  },
  {
    what: 'a spread constraint that covers only some nodes',
    isIn: (spec) =>
      findSpreads(spec).some(
        ({ nodeTaintsPolicy, nodeAffinityPolicy }) =>
          nodeTaintsPolicy === 'Honor' || (nodeAffinityPolicy !== 'Ignore' && selectsNodes(spec)),
      ),
  },
];

/** The scheduler has no scores for these. */
const preferences: readonly Demand[] = [
  {
    what: 'preferred Pod affinity',
    isIn: ({ affinity }) =>
      [affinity?.podAffinity, affinity?.podAntiAffinity].some(
        (rules) => rules?.preferredDuringSchedulingIgnoredDuringExecution?.length,
      ),
  },
  { what: 'ScheduleAnyway', isIn: (spec) => findSpreads(spec, 'ScheduleAnyway').length > 0 },
];

/** What a Pod requires, and the course's scheduler cannot check. */
export function findUnsupported(pod: Pod): string[] {
  return findDemands(requirements, pod);
}

/** What a Pod only prefers, and the course's scheduler ignores. */
export function findIgnored(pod: Pod): string[] {
  return findDemands(preferences, pod);
}

/** The Pod in the terms that the exercises know, so that it gets all its room, and its distance from other Pods. */
export function simplifyPod(pod: Pod): Pod {
  return pod.spec ? { ...pod, spec: widenAntiAffinity(moveRequests(pod.spec)) } : pod;
}

/** A request of the whole Pod takes the place of its containers' requests for that resource. */
function moveRequests(spec: Spec): Spec {
  const whole = spec.resources?.requests;
  if (!whole) return spec;
  const nothing = Object.fromEntries(Object.keys(whole).map((name) => [name, '0']));
  const request = (container: Container, requests: StringMap): Container => ({
    ...container,
    resources: { requests: { ...container.resources?.requests, ...requests } },
  });
  return {
    ...spec,
    containers: spec.containers.map((each, i) => request(each, i === 0 ? whole : nothing)),
    initContainers: (spec.initContainers ?? []).map((each) => request(each, nothing)),
  };
}

/** The scheduler does not know the labels of namespaces, so it is safe to assume that a selector means all of them. */
function widenAntiAffinity(spec: Spec): Spec {
  const terms = spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  if (!terms?.some(selectsNamespaces)) return spec;
  const widened = terms.map((term) =>
    selectsNamespaces(term) ? { ...term, namespaceSelector: {} } : term,
  );
  const podAntiAffinity = { requiredDuringSchedulingIgnoredDuringExecution: widened };
  return { ...spec, affinity: { ...spec.affinity, podAntiAffinity } };
}

function findDemands(demands: readonly Demand[], { spec }: Pod): string[] {
  return demands.filter(({ isIn }) => spec && isIn(spec)).map(({ what }) => what);
}

function findSpreads({ topologySpreadConstraints = [] }: Spec, kind = 'DoNotSchedule') {
  return topologySpreadConstraints.filter(({ whenUnsatisfiable }) => whenUnsatisfiable === kind);
}

function selectsNodes({ nodeSelector = {}, affinity }: Spec): boolean {
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return required !== undefined || Object.keys(nodeSelector).length > 0;
}

function selectsNamespaces({ namespaceSelector }: PodAffinityTerm): boolean {
  const { matchLabels = {}, matchExpressions = [] } = namespaceSelector ?? {};
  return Object.keys(matchLabels).length + matchExpressions.length > 0;
}
