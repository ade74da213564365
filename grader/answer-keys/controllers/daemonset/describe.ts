import { type Pod, targetNode } from 'course/kit';
import type { DaemonNode, DaemonPod } from '#exercise/controllers/daemonset';

/** The name of a Pod. */
export function nameOf(pod: Pod): string {
  return pod?.metadata?.name ?? 'a Pod without a name';
}

/** `young: on n1, created at 02:00`. */
export function describePod(pod: Pod): string {
  const { creationTimestamp = '', deletionTimestamp } = pod.metadata ?? {};
  const place = pod.spec?.nodeName
    ? `on ${pod.spec.nodeName}`
    : `created for ${targetNode(pod) || 'no node'}, not scheduled yet`;
  const facts = [place, `created at ${creationTimestamp.slice(11, 16)}`];
  if (pod.status?.phase !== 'Running') facts.push(pod.status?.phase || 'no phase');
  if (deletionTimestamp) facts.push('has a deletionTimestamp');
  return `${nameOf(pod)}: ${facts.join(', ')}`;
}

/** `a: old, not available`. What else is true of the Pod does not matter, and is told only if it is unusual. */
export function describeDaemonPod({ pod, isOld, isAvailable }: DaemonPod): string {
  const { metadata, status } = pod;
  const facts = [isOld ? 'old' : 'new', isAvailable ? 'available' : 'not available'];
  if (status?.phase && status.phase !== 'Running') facts.push(status.phase);
  if (metadata.deletionTimestamp) facts.push('has a deletionTimestamp');
  return `${nameOf(pod)}: ${facts.join(', ')}`;
}

/** `n1: chosen, taint NoSchedule`. */
export function describeNode({ name, isChosen, taints }: DaemonNode): string {
  const told = taints.map(({ effect }) => `taint ${effect}`);
  return `${name}: ${[isChosen ? 'chosen' : 'not chosen', ...told].join(', ')}`;
}
