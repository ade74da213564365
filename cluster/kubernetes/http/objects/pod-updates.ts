import {
  deepEqual,
  type FieldError,
  invalid,
  type Pod,
  type PodCondition,
  type PodStatus,
  type Stored,
} from 'course/kit';
import { dropNonResizeUpdates } from '../../apiserver/defaults-and-validation/pods/validate-pod-resize.ts';
import { validatePodStatusUpdate } from '../../apiserver/defaults-and-validation/pods/validate-pod-status.ts';
import { immutableSpecError } from '../../apiserver/defaults-and-validation/pods/validate-pod-update.ts';
import type { UpdateStep } from '../api-call.ts';

/**
 * Returns the Pod to store in place of the one that the client sent, along with any validation
 * errors.
 */
type UpdateStrategy = (
  sent: Pod,
  stored: Stored<Pod>,
) => readonly [pod: Pod, errors: readonly FieldError[]];

/** `nodeName` and `ephemeralContainers` can only be changed through subresources. */
const podStrategy: UpdateStrategy = (sent, { spec }) => {
  const isUnchanged =
    sent.spec?.nodeName === spec?.nodeName &&
    deepEqual(sent.spec?.ephemeralContainers ?? [], spec?.ephemeralContainers ?? []);
  return [sent, isUnchanged ? [] : [immutableSpecError]];
};

const ephemeralContainersStrategy: UpdateStrategy = ({ metadata, spec }, stored) => [
  {
    ...stored,
    metadata,
    spec: { ...stored.spec!, ephemeralContainers: spec?.ephemeralContainers },
  },
  [],
];

const statusStrategy: UpdateStrategy = (sent, stored) => {
  const pod = { ...sent, status: defaultStatus(sent.status, stored.status) };
  return [pod, validatePodStatusUpdate(pod, stored.status)];
};

/** Keeps `podIP` and `podIPs[0]` in sync. If they differ, the older field, `podIP`, wins. */
function defaultStatus(sent: PodStatus = {}, stored: PodStatus = {}): PodStatus {
  const { podIPs = [], podIP = podIPs[0]?.ip } = sent;
  const addresses = podIP && { podIP, podIPs: podIP === podIPs[0]?.ip ? podIPs : [{ ip: podIP }] };
  const conditions = sent.conditions?.map((each) =>
    keepObservedGeneration(
      each,
      stored.conditions?.find(({ type }) => type === each.type),
    ),
  );
  const status = {
    qosClass: stored.qosClass,
    ...sent,
    ...addresses,
    ...(conditions && { conditions }),
  };
  return keepObservedGeneration(status, stored);
}

/** An older client doesn't know this field, and mustn't clear it. */
function keepObservedGeneration<T extends PodStatus | PodCondition>(
  sent: T,
  stored?: Pick<PodStatus, 'observedGeneration'>,
): T {
  const observedGeneration = sent.observedGeneration || stored?.observedGeneration;
  return observedGeneration ? { ...sent, observedGeneration } : sent;
}

const resizeStrategy: UpdateStrategy = (sent, stored) => [
  { ...dropNonResizeUpdates(sent, stored), metadata: sent.metadata },
  [],
];

/**
 * The steps for a Pod, by subresource. The registry treats every write as a plain update, so this
 * is where each subresource is restricted to its own fields.
 * Upstream: kubernetes pkg/registry/core/pod/strategy.go.
 */
export const podSteps: Readonly<Record<string, UpdateStep>> = {
  '': toStep(podStrategy),
  ephemeralcontainers: toStep(ephemeralContainersStrategy),
  resize: toStep(resizeStrategy),
  status: toStep(statusStrategy),
};

function toStep(strategy: UpdateStrategy): UpdateStep {
  return ({ resource, info }, object, stored) => {
    const [pod, errors] = strategy(object as Pod, stored as Stored<Pod>);
    if (errors.length > 0) throw invalid(resource, info.name, errors);
    return { ...pod };
  };
}
