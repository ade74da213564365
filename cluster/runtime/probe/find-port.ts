import type { Container } from 'course/kit';

/** A container's ports, by which a probe can name them. */
export type Ports = Container['ports'];

/** The number of a port that a probe names. Throws if the container has no such port. */
export function findPort(ports: Ports = [], wanted: string | number): number {
  const number = Number(wanted);
  if (Number.isInteger(number) && number > 0) return number;
  const port = ports.find(({ name }) => name === wanted);
  // The words of kubernetes pkg/probe/util.go, ResolveContainerPort.
  if (!port) throw new Error(`couldn't find port: ${wanted}`);
  return port.containerPort;
}
