import type { Duplex } from 'node:stream';
import type { ContainerRun } from '../pod/container-run.ts';
import type { PodProcess } from '../pod/pod-process.ts';
import { findPort, type Ports } from './find-port.ts';

/** The container that a probe runs against, and its Pod. */
export interface ProbeTarget {
  readonly pod: PodProcess;
  readonly ip: string;
  readonly run: ContainerRun;
  readonly ports: Ports;
  /** Connects to another Pod or a Service. */
  readonly dialOther: (address: string, port: number) => Promise<Duplex>;
}

/** Opens connections to the port that a probe checks. */
export interface Dialer {
  /** Formatted for messages: `127.244.1.3:8080`. */
  readonly address: string;
  dial(): Promise<Duplex>;
}

/** Creates a dialer for the Pod itself, or for another host if the probe or hook names one. */
export function createDialer(
  target: ProbeTarget,
  portOrName: string | number,
  host = target.ip,
): Dialer {
  const { pod, ip, ports, dialOther } = target;
  const port = findPort(ports, portOrName);
  const address = `${host}:${port}`;
  const throwRefused = () => {
    throw new Error(`dial tcp ${address}: connect: connection refused`);
  };
  const dial = () => (host === ip ? pod.dial(port) : dialOther(host, port)).catch(throwRefused);
  return { address, dial };
}
