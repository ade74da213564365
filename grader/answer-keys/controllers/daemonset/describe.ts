import { type Pod, targetNode } from 'course/kit';
import type { DaemonNode, DaemonPod } from '#exercise/controllers/daemonset';

/** Returns the Pod's name, or a placeholder if it has none. */
export function nameOf(pod: Pod): string {
  return pod?.metadata?.name ?? 'a Pod without a name';
}

/** Describes a Pod for a failure message: `young: on n1, created at 02:00`. */
export function describePod(pod: Pod): string {
  const { creationTimestamp = '', deletionTimestamp } = pod.metadata ?? {};
  const placement = pod.spec?.nodeName
    ? `on ${pod.spec.nodeName}`
    : `created for ${targetNode(pod) || 'no node'}, not scheduled yet`;
  const details = [placement, `created at ${creationTimestamp.slice(11, 16)}`];
  if (pod.status?.phase !== 'Running') details.push(pod.status?.phase || 'no phase');
  if (deletionTimestamp) details.push('has a deletionTimestamp');
  return `${nameOf(pod)}: ${details.join(', ')}`;
}

/**
 * Describes a Pod in a rolling update: `a: old, not available`. Its other state is irrelevant
 * there, so it's mentioned only if unusual.
 */
export function describeDaemonPod({ pod, isOld, isAvailable }: DaemonPod): string {
  const { metadata, status } = pod;
  const details = [isOld ? 'old' : 'new', isAvailable ? 'available' : 'not available'];
  if (status?.phase && status.phase !== 'Running') details.push(status.phase);
  if (metadata.deletionTimestamp) details.push('has a deletionTimestamp');
  return `${nameOf(pod)}: ${details.join(', ')}`;
}

/** Describes a node for a failure message: `n1: chosen, taint NoSchedule`. */
export function describeNode({ name, isChosen, taints }: DaemonNode): string {
  const taintLabels = taints.map(({ effect }) => `taint ${effect}`);
  return `${name}: ${[isChosen ? 'chosen' : 'not chosen', ...taintLabels].join(', ')}`;
}
