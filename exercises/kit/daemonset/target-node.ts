import type { Pod } from '../kubernetes.ts';

/**
 * Returns the name of the node that a DaemonSet's Pod was created for. That's the node it's on or,
 * until it's scheduled, the node in its node affinity. Returns '' if the Pod doesn't name one.
 * Upstream: kubernetes v1.32, pkg/controller/daemon/util/daemonset_util.go, GetTargetNodeName.
 */
export function targetNode({ spec }: Pod): string {
  if (spec?.nodeName) return spec.nodeName;
  const required = spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  const fields = (required?.nodeSelectorTerms ?? []).flatMap(({ matchFields = [] }) => matchFields);
  const named = fields.find(({ key, operator }) => key === 'metadata.name' && operator === 'In');
  return named?.values?.length === 1 ? named.values[0]! : '';
}
