import type { Pod } from '../kubernetes.ts';

/**
 * Returns the name of a DaemonSet Pod's node or, until it's scheduled, the node in its node affinity. Returns '' if it
 * names none.
 * Upstream: kubernetes v1.32, pkg/controller/daemon/util/daemonset_util.go, GetTargetNodeName.
 */
export function targetNode({ spec }: Pod): string {
  if (spec?.nodeName) return spec.nodeName;
  const required = spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  const fields = (required?.nodeSelectorTerms ?? []).flatMap(({ matchFields = [] }) => matchFields);
  const named = fields.find(({ key, operator }) => key === 'metadata.name' && operator === 'In');
  return named?.values?.length === 1 ? named.values[0]! : '';
}
