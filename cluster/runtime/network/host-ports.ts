import type { Container } from 'course/kit';
import type { PeerPort } from '../shim/messages.ts';
import type { HostPort, NetworkPod } from './network-types.ts';

const anyAddress = '0.0.0.0';
const loopback = '127.0.0.1';

/** Lists the containers' host ports. Each binds the node's address unless it sets `hostIP`. */
export function listHostPorts(containers: readonly Container[], node: string): HostPort[] {
  return containers
    .flatMap(({ ports = [] }) => ports)
    .flatMap(({ hostPort, hostIP, containerPort, protocol }) =>
      hostPort
        ? [
            {
              address: hostIP && hostIP !== anyAddress ? hostIP : node,
              port: hostPort,
              to: containerPort,
              ...(protocol === 'UDP' && { protocol: 'udp' as const }),
            },
          ]
        : [],
    );
}

/** Finds the Pod behind a host port, as seen from the Pod `from` or, by default, from the host. */
export function findHostPort(
  pods: readonly NetworkPod[],
  peer: PeerPort,
  from?: NetworkPod,
): { readonly pod: NetworkPod; readonly port: number } | undefined {
  for (const pod of pods) {
    for (const hostPort of pod.hostPorts ?? []) {
      if (isSamePort(hostPort, peer) && canReach(hostPort, pod, from))
        return { pod, port: hostPort.to };
    }
  }
  return undefined;
}

/** Lists the host ports reachable from the Pod `from` or, by default, from the host. */
export function listReachableHostPorts(pods: readonly NetworkPod[], from?: NetworkPod): PeerPort[] {
  return pods.flatMap((pod) =>
    (pod.hostPorts ?? [])
      .filter((hostPort) => canReach(hostPort, pod, from))
      .map(({ to: _, ...peer }) => peer),
  );
}

/** A host port on loopback is reachable only from host-network Pods on the same node. */
function canReach(
  { address }: HostPort,
  { node }: NetworkPod,
  from: NetworkPod | undefined,
): boolean {
  return address !== loopback || (from?.address === '' && from.node === node);
}

function isSamePort(one: PeerPort, other: PeerPort): boolean {
  return (
    one.address === other.address && one.port === other.port && one.protocol === other.protocol
  );
}
