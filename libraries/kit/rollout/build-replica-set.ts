import { hex, sha256 } from '../crypto/digest.ts';
import type { Deployment, PodTemplateSpec, ReplicaSet, Stored, StringMap } from '../kubernetes.ts';
import { hashLabel } from './revisions.ts';

/**
 * Builds the ReplicaSet for the Deployment's current template. The same template always produces the same name. The hash is
 * also in the selector, so that the Deployment's ReplicaSets don't count each other's Pods.
 */
export function buildReplicaSet(
  deployment: Stored<Deployment>,
  replicas: number,
  annotations: StringMap,
): ReplicaSet {
  const { name, namespace, uid } = deployment.metadata;
  const { selector = {}, template = {}, minReadySeconds = 0 } = deployment.spec ?? {};
  const hash = hashTemplate(template);
  const labels = { ...template.metadata?.labels, [hashLabel]: hash };
  const owner = { apiVersion: 'apps/v1', kind: 'Deployment', name, uid };
  return {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: {
      namespace,
      name: `${name}-${hash}`,
      labels,
      annotations,
      ownerReferences: [{ ...owner, controller: true, blockOwnerDeletion: true }],
    },
    spec: {
      replicas,
      minReadySeconds,
      selector: { ...selector, matchLabels: { ...selector.matchLabels, [hashLabel]: hash } },
      template: { ...template, metadata: { ...template.metadata, labels } },
    },
  };
}

/** Returns a ten-character hash of a template. (Upstream uses a different hash, so nothing may depend on the algorithm.) */
function hashTemplate(template: PodTemplateSpec): string {
  return hex(sha256(JSON.stringify(template))).slice(0, 10);
}
