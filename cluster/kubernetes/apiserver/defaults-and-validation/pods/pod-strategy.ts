import { type Client, type Pod, type PodStatus, qosClass, type ResourceStrategy } from 'course/kit';
import { podGracePeriod } from '#small-cluster';
import type { ClusterParts } from '../../../parts.ts';
import { applyRuntimeClass } from './apply-runtime-class.ts';
import { fillOwnSpec } from './default-pod-spec.ts';
import { findPriority } from './priority.ts';
import { checkPodSpec } from './validate-pod-spec.ts';
import { checkPodUpdate } from './validate-pod-update.ts';

type Lifecycle = Pick<ClusterParts['controllers/node-lifecycle'], 'defaultTolerations'>;

/** Settled by upstream SetDefaults_Pod and the admission plugins DefaultTolerationSeconds, Priority, RuntimeClass and ServiceAccount. */
export function podStrategy(
  { defaultTolerations }: Lifecycle,
  registries: () => Client,
): Partial<ResourceStrategy> {
  return {
    default(object) {
      const { spec = { containers: [] }, status, ...pod } = object as Pod;
      const tolerations = defaultTolerations(spec.tolerations);
      const filled = { ...pod, spec: { ...fillOwnSpec(spec), tolerations } };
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
      return { ...pod, spec: { ...pod.spec, ...accounts, ...added } };
    },
    validate(object, old) {
      const { spec = { containers: [] } } = object as Pod;
      const before = (old as Pod | undefined)?.spec;
      return [...checkPodSpec('spec', spec), ...(before ? checkPodUpdate(spec, before) : [])];
    },
    gracePeriodSeconds: (object, asked) => podGracePeriod(object as Pod, asked),
  };
}

/** Settled by kubernetes pkg/registry/core/pod/strategy.go, PrepareForCreate and applySchedulingGatedCondition. */
function firstStatus(pod: Pod): PodStatus {
  const status = { phase: 'Pending', qosClass: qosClass(pod) };
  if (!pod.spec?.schedulingGates?.length) return status;
  const condition = {
    type: 'PodScheduled',
    status: 'False',
    reason: 'SchedulingGated',
    message: 'Scheduling is blocked due to non-empty scheduling gates',
  };
  return { ...status, conditions: [condition] };
}
