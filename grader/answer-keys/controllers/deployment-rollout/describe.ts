import type { Deployment, ReplicaSet } from 'course/kit';

/**
 * Describes a Deployment for a failure message: `web: 10 desired, maxSurge 3, maxUnavailable 2`.
 */
export function describeDeployment({ metadata, spec = {} as never }: Deployment): string {
  const { type, rollingUpdate = {} } = spec.strategy ?? {};
  const { maxSurge = 'unset', maxUnavailable = 'unset' } = rollingUpdate;
  const limits =
    type === 'Recreate' ? type : `maxSurge ${maxSurge}, maxUnavailable ${maxUnavailable}`;
  return `${metadata?.name ?? 'deployment'}: ${spec.replicas ?? 'unset'} desired, ${limits}`;
}

/** Describes a ReplicaSet for a failure message: `old: size 10, 9 available`. */
export function describeReplicaSet({ metadata, spec, status = {} as never }: ReplicaSet): string {
  const { replicas = 0, availableReplicas = 0, readyReplicas = availableReplicas } = status;
  const ready = readyReplicas === availableReplicas ? '' : `, ${readyReplicas} ready`;
  const size = spec?.replicas ?? 'unset';
  const statusReplicas = replicas === size ? '' : `, status.replicas ${replicas}`;
  const deletion = metadata?.deletionTimestamp ? ', being deleted' : '';
  return `${metadata?.name ?? 'no name'}: size ${size}, ${availableReplicas} available${ready}${statusReplicas}${deletion}`;
}

/** Formats a call, followed by an indented line for each object passed to it. */
export function describeCall(call: string, lines: readonly string[]): string {
  return [call, ...lines.map((line) => `  ${line}`)].join('\n');
}
