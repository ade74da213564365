import {
  type Client,
  type FieldError,
  type Pod,
  type PodSpec,
  type PodStatus,
  qosClass,
  type ResourceStrategy,
} from 'course/kit';
import { podGracePeriod } from '#small-cluster';
import type { ClusterParts } from '../../../parts.ts';
import { applyRuntimeClass } from './apply-runtime-class.ts';
import { defaultSpecOfPod } from './default-pod-spec.ts';
import { followMetadata } from './prepare-pod.ts';
import { findPriority } from './priority.ts';
import { each, fields, forbiddenIf } from './rules.ts';
import {
  checkAnnotationUpdate,
  checkPodAnnotations,
  checkSameAppArmor,
} from './validate-annotations.ts';
import { checkImageEnds } from './validate-container.ts';
import { checkPodSpec } from './validate-pod-spec.ts';
import { checkPodUpdate, isGated } from './validate-pod-update.ts';

type Lifecycle = Pick<ClusterParts['controllers/node-lifecycle'], 'defaultTolerations'>;

/** Upstream: upstream SetDefaults_Pod and the admission plugins DefaultTolerationSeconds, Priority, RuntimeClass and ServiceAccount. */
export function podStrategy(
  { defaultTolerations }: Lifecycle,
  registries: () => Client,
): Partial<ResourceStrategy> {
  return {
    default(object) {
      const { spec = { containers: [] }, status, ...pod } = object as Pod;
      const tolerations = defaultTolerations(spec.tolerations);
      const filled = { ...pod, spec: { ...defaultSpecOfPod(spec), tolerations } };
      // Plugins can give a new Pod other sizes, and with them another class.
      return {
        ...filled,
        status: (pod.metadata?.resourceVersion && status) || firstStatus(filled),
      };
    },
    admit(object, old) {
      const pod = object as Pod;
      if (old || !pod.spec) return object;
      const account = pod.spec.serviceAccountName ?? 'default';
      const accounts = { serviceAccountName: account, serviceAccount: account };
      const added = { ...findPriority(pod, registries()), ...applyRuntimeClass(pod, registries()) };
      return { ...pod, spec: { ...pod.spec, ...followMetadata(pod), ...accounts, ...added } };
    },
    validate(object, old) {
      const pod = object as Pod;
      const { spec = { containers: [] } } = pod;
      return [
        ...checkPodAnnotations('metadata.annotations', pod),
        ...checkPodSpec('spec', spec),
        ...checkImages('spec', spec),
        ...(old ? checkChange(pod, old as Pod) : checkNew(pod)),
      ];
    },
    gracePeriodSeconds: (object, asked) => podGracePeriod(object as Pod, asked),
  };
}

const checkImages = fields<PodSpec>({
  containers: each(checkImageEnds),
  initContainers: each(checkImageEnds),
});

/** Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidatePodCreate. */
function checkNew(pod: Pod): FieldError[] {
  const { spec = { containers: [] } } = pod;
  const noGuests = 'cannot be set on create; use the ephemeralcontainers updates instead';
  const noNode = 'cannot be set until all schedulingGates have been cleared';
  return [
    ...forbiddenIf(spec.ephemeralContainers?.length, 'spec.ephemeralContainers', noGuests),
    ...forbiddenIf(spec.nodeName && isGated(spec), 'spec.nodeName', noNode),
    ...checkSameAppArmor('spec', pod),
  ];
}

function checkChange({ metadata, spec }: Pod, old: Pod): FieldError[] {
  return [
    ...checkAnnotationUpdate(metadata?.annotations, old.metadata?.annotations),
    ...(spec && old.spec ? checkPodUpdate(spec, old.spec) : []),
  ];
}

/** Upstream: kubernetes pkg/registry/core/pod/strategy.go, PrepareForCreate and applySchedulingGatedCondition. */
function firstStatus(pod: Pod): PodStatus {
  const status = { phase: 'Pending', qosClass: qosClass(pod) };
  if (!pod.spec?.schedulingGates?.length) return status;
  const condition = {
    type: 'PodScheduled',
    status: 'False',
    lastTransitionTime: pod.metadata?.creationTimestamp,
    reason: 'SchedulingGated',
    message: 'Scheduling is blocked due to non-empty scheduling gates',
  };
  return { ...status, conditions: [condition] };
}
