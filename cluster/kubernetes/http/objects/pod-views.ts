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
import type { ObjectView } from '../api-call.ts';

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
    metadata: { ...stored.metadata, resourceVersion: metadata?.resourceVersion },
    spec: { ...stored.spec!, ephemeralContainers: spec?.ephemeralContainers },
  },
  [],
];

const statusStrategy: UpdateStrategy = (sent, stored) => {
  const pod = { ...sent, spec: stored.spec, status: defaultStatus(sent.status, stored.status) };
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

/**
 * Builds a Pod's views on top of the generic ones. The registry treats every write as a plain
 * update, so this is where each subresource is restricted to its own fields.
 * Upstream: kubernetes pkg/registry/core/pod/strategy.go.
 */
export function podViews(
  objectView: ObjectView,
  statusView: ObjectView,
): Readonly<Record<string, ObjectView>> {
  return {
    '': withStrategy(objectView, podStrategy),
    ephemeralcontainers: withStrategy(objectView, ephemeralContainersStrategy),
    resize: withStrategy(objectView, (sent, stored) => [dropNonResizeUpdates(sent, stored), []]),
    status: withStrategy(statusView, statusStrategy),
  };
}

function withStrategy(view: ObjectView, strategy: UpdateStrategy): ObjectView {
  return {
    show: view.show,
    store(call, changed) {
      const { namespace, name } = call.info;
      const stored = call.registry.get(namespace, name);
      const { resourceVersion = stored.metadata.resourceVersion } = changed.metadata ?? {};
      // A stale resourceVersion gets a conflict before any validation error.
      if (resourceVersion !== stored.metadata.resourceVersion) return view.store(call, changed);
      const [pod, errors] = strategy(changed as Pod, stored as Stored<Pod>);
      if (errors.length > 0) throw invalid(call.resource, name, errors);
      return view.store(call, { ...pod });
    },
  };
}
