import type { ReplicaSet, ReplicationController } from '../kubernetes.ts';

/**
 * Converts a ReplicationController to the equivalent ReplicaSet.
 * Upstream: kubernetes v1.32, pkg/controller/replication/conversion.go.
 */
export function replicaSetOf({ metadata = {}, spec, status }: ReplicationController): ReplicaSet {
  const { selector, template, ...rest } = spec ?? {};
  const matchLabels = selector ?? template?.metadata?.labels ?? {};
  return {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata,
    spec: { ...rest, selector: { matchLabels }, ...(template && { template }) },
    ...(status && { status }),
  };
}
