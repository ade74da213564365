import type { ContainerPort, Pod } from 'course/kit';
import type { Rejection } from './rejection.ts';

const anywhere = '0.0.0.0';
/** What the scheduler says about a node without such a port, and the kubelet about a Pod that came past the scheduler. */
export const noFreePorts = "node(s) didn't have free ports for the requested pod ports";

/**
 * Whether Pods of a node have a port of it that another one wants. One that is taken on all addresses is free on none.
 * Upstream: kubernetes pkg/scheduler/framework/types.go, HostPortInfo.
 */
export function areHostPortsTaken(pod: Pod, others: readonly Pod[]): boolean {
  const wanted = listHostPorts(pod);
  if (wanted.length === 0) return false;
  const taken = others.flatMap(listHostPorts);
  return wanted.some((port) => taken.some((other) => collide(port, other)));
}

/** Upstream: kubernetes pkg/kubelet/lifecycle/predicate.go. */
export function rejectForPorts(pod: Pod, others: readonly Pod[]): Rejection | undefined {
  if (!areHostPortsTaken(pod, others)) return undefined;
  return { reason: 'NodePorts', message: `Predicate NodePorts failed: ${noFreePorts}` };
}

/** The ports of its node at which a Pod is reached. */
export function listHostPorts({ spec }: Pod): ContainerPort[] {
  return (spec?.containers ?? []).flatMap(({ ports = [] }) =>
    ports.filter(({ hostPort }) => hostPort),
  );
}

function collide(one: ContainerPort, other: ContainerPort): boolean {
  const [place, otherPlace] = [one.hostIP || anywhere, other.hostIP || anywhere];
  return (
    one.hostPort === other.hostPort &&
    (one.protocol ?? 'TCP') === (other.protocol ?? 'TCP') &&
    (place === otherPlace || place === anywhere || otherPlace === anywhere)
  );
}
