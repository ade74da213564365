import type { Container } from 'course/kit';

/** A container's ports, which probes can refer to by name. */
export type Ports = Container['ports'];

/** Resolves a probe's port name or number. Throws if the container has no port with that name. */
export function findPort(ports: Ports = [], portOrName: string | number): number {
  const number = Number(portOrName);
  if (Number.isInteger(number) && number > 0) return number;
  const port = ports.find(({ name }) => name === portOrName);
  // Upstream: kubernetes pkg/probe/util.go, ResolveContainerPort.
  if (!port) throw new Error(`couldn't find port: ${portOrName}`);
  return port.containerPort;
}
