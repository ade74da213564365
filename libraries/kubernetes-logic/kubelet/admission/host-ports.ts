import type { ContainerPort, Pod } from 'course/kit';
import type { Rejection } from './rejection.ts';

const anyAddress = '0.0.0.0';
/**
 * The scheduler's message for a node with a host port conflict. The kubelet uses it for a Pod that
 * bypassed the scheduler.
 */
export const noFreePorts = "node(s) didn't have free ports for the requested pod ports";

/**
 * Reports whether any of `others` uses a host port that `pod` needs. A port bound to all addresses
 * conflicts with every address.
 * Upstream: kubernetes pkg/scheduler/framework/types.go, HostPortInfo.
 */
export function areHostPortsTaken(pod: Pod, others: readonly Pod[]): boolean {
  const wanted = listHostPorts(pod);
  if (wanted.length === 0) return false;
  const taken = others.flatMap(listHostPorts);
  return wanted.some((port) => taken.some((other) => conflicts(port, other)));
}

/**
 * Returns a rejection if one of the Pod's host ports is taken.
 * Upstream: kubernetes pkg/kubelet/lifecycle/predicate.go.
 */
export function rejectForPorts(pod: Pod, others: readonly Pod[]): Rejection | undefined {
  if (!areHostPortsTaken(pod, others)) return undefined;
  return { reason: 'NodePorts', message: `Predicate NodePorts failed: ${noFreePorts}` };
}

/** Returns the Pod's container ports that have a `hostPort`. */
export function listHostPorts({ spec }: Pod): ContainerPort[] {
  return (spec?.containers ?? []).flatMap(({ ports = [] }) =>
    ports.filter(({ hostPort }) => hostPort),
  );
}

function conflicts(a: ContainerPort, b: ContainerPort): boolean {
  const ipA = a.hostIP || anyAddress;
  const ipB = b.hostIP || anyAddress;
  return (
    a.hostPort === b.hostPort &&
    (a.protocol ?? 'TCP') === (b.protocol ?? 'TCP') &&
    (ipA === ipB || ipA === anyAddress || ipB === anyAddress)
  );
}
