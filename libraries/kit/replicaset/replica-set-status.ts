import type { Pod, ReplicaSet, ReplicaSetStatus } from '../kubernetes.ts';
import { matchesLabelSelector } from '../selectors.ts';
import { formatTime, parseTime } from '../time.ts';
import { isPodReady, podReadySince } from './deletion-order.ts';

/**
 * Computes a ReplicaSet's status from the Pods it has claimed. `failure` is the message from a failed create or delete, if
 * there was one. `now` is in milliseconds.
 * Upstream: kubernetes v1.32, pkg/controller/replicaset/replica_set_utils.go, calculateStatus.
 */
export function replicaSetStatus(
  replicaSet: ReplicaSet,
  pods: readonly Pod[],
  now: number,
  failure?: string,
): ReplicaSetStatus {
  const { spec, metadata, status } = replicaSet;
  const templateLabels = { matchLabels: spec?.template?.metadata?.labels ?? {} };
  const ready = pods.filter(isPodReady);
  const { minReadySeconds = 0 } = spec ?? {};
  return {
    replicas: pods.length,
    fullyLabeledReplicas: pods.filter((pod) =>
      matchesLabelSelector(templateLabels, pod.metadata?.labels),
    ).length,
    readyReplicas: ready.length,
    availableReplicas: ready.filter((pod) => isAvailable(pod, minReadySeconds, now)).length,
    observedGeneration: metadata?.generation ?? 0,
    conditions: nextConditions(status, failure, pods.length < (spec?.replicas ?? 1), now),
  };
}

function isAvailable(pod: Pod, minReadySeconds: number, now: number): boolean {
  const since = podReadySince(pod);
  if (minReadySeconds === 0) return true;
  return since !== undefined && parseTime(since) + minReadySeconds * 1000 < now;
}

function nextConditions(
  { conditions = [] }: Partial<ReplicaSetStatus> = {},
  failure: string | undefined,
  tooFew: boolean,
  now: number,
): NonNullable<ReplicaSetStatus['conditions']> {
  if (failure === undefined) return conditions.filter(({ type }) => type !== 'ReplicaFailure');
  if (conditions.some(({ type }) => type === 'ReplicaFailure')) return conditions;
  return [
    ...conditions,
    {
      type: 'ReplicaFailure',
      status: 'True',
      reason: tooFew ? 'FailedCreate' : 'FailedDelete',
      message: failure,
      lastTransitionTime: formatTime(now),
    },
  ];
}
