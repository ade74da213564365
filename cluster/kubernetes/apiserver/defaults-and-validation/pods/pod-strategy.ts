import {
  type Client,
  type FieldError,
  type Pod,
  type PodSpec,
  type PodStatus,
  qosClass,
} from 'course/kit';
import { podGracePeriod } from '#kubernetes-logic';
import type { ClusterParts } from '../../../parts.ts';
import type { ClusterStrategy } from '../cluster-strategy.ts';
import { each, fields } from '../fields/rules.ts';
import { forbiddenIf } from '../fields/validators.ts';
import { applyRuntimeClass } from './apply-runtime-class.ts';
import { defaultSpecOfPod } from './default-pod-spec.ts';
import { deriveSpecFromMetadata } from './prepare-pod.ts';
import { resolvePriority } from './priority.ts';
import {
  validateAppArmorMatch,
  validatePodAnnotationUpdate,
  validatePodSpecificAnnotations,
} from './validate-annotations.ts';
import { validateImageWhitespace } from './validate-container.ts';
import { validatePodSpec } from './validate-pod-spec.ts';
import { isGated, validatePodUpdate } from './validate-pod-update.ts';

type Lifecycle = Pick<ClusterParts['controllers/node-lifecycle'], 'defaultTolerations'>;

/**
 * Creates the strategy for Pods.
 * Upstream: SetDefaults_Pod and the DefaultTolerationSeconds, Priority, RuntimeClass and
 * ServiceAccount admission plugins.
 */
export function podStrategy(
  { defaultTolerations }: Lifecycle,
  registries: () => Client,
): Partial<ClusterStrategy> {
  return {
    defaultDecoded: (object) => ({
      ...object,
      spec: defaultSpecOfPod((object as Pod).spec ?? { containers: [] }),
    }),
    default(object) {
      const { spec = { containers: [] }, status, ...pod } = object as Pod;
      const tolerations = defaultTolerations(spec.tolerations);
      const defaulted = { ...pod, spec: { ...defaultSpecOfPod(spec), tolerations } };
      // Recompute a new Pod's status each time, since plugins can change its resources and so its
      // QoS class.
      return {
        ...defaulted,
        status: (pod.metadata?.resourceVersion && status) || initialStatus(defaulted),
      };
    },
    admit(object, old) {
      const pod = object as Pod;
      if (old || !pod.spec) return object;
      const account = pod.spec.serviceAccountName ?? 'default';
      const accountFields = { serviceAccountName: account, serviceAccount: account };
      const classFields = {
        ...resolvePriority(pod, registries()),
        ...applyRuntimeClass(pod, registries()),
      };
      return {
        ...pod,
        spec: { ...pod.spec, ...deriveSpecFromMetadata(pod), ...accountFields, ...classFields },
      };
    },
    validate(object, old) {
      const pod = object as Pod;
      const { spec = { containers: [] } } = pod;
      return [
        ...validatePodSpecificAnnotations('metadata.annotations', pod),
        ...validatePodSpec('spec', spec),
        ...validateImages('spec', spec),
        ...(old ? validateChanges(pod, old as Pod) : validatePodCreate(pod)),
      ];
    },
    gracePeriodSeconds: (object, requested) => podGracePeriod(object as Pod, requested),
  };
}

const validateImages = fields<PodSpec>({
  containers: each(validateImageWhitespace),
  initContainers: each(validateImageWhitespace),
});

/**
 * Applies the rules that only new Pods must meet.
 * Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidatePodCreate.
 */
function validatePodCreate(pod: Pod): FieldError[] {
  const { spec = { containers: [] } } = pod;
  const ephemeralMessage = 'cannot be set on create; use the ephemeralcontainers updates instead';
  const gatedMessage = 'cannot be set until all schedulingGates have been cleared';
  return [
    ...forbiddenIf(spec.ephemeralContainers?.length, 'spec.ephemeralContainers', ephemeralMessage),
    ...forbiddenIf(spec.nodeName && isGated(spec), 'spec.nodeName', gatedMessage),
    ...validateAppArmorMatch('spec', pod),
  ];
}

function validateChanges({ metadata, spec }: Pod, old: Pod): FieldError[] {
  return [
    ...validatePodAnnotationUpdate(metadata?.annotations, old.metadata?.annotations),
    ...(spec && old.spec ? validatePodUpdate(spec, old.spec) : []),
  ];
}

/**
 * Returns the status of a new Pod.
 * Upstream: kubernetes pkg/registry/core/pod/strategy.go, PrepareForCreate and
 * applySchedulingGatedCondition.
 */
function initialStatus(pod: Pod): PodStatus {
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
