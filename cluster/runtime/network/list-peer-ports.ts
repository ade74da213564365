import type { PeerPort } from '../shim/messages.ts';
import type { NetworkService } from './network-types.ts';

/** An address that Pods can reach, with its TCP and UDP ports. */
export type ReachableAddress = Pick<NetworkService, 'address' | 'ports' | 'datagrams'>;

/** Expands an address into one entry per port. */
export function listPeerPorts({ address, ports, datagrams = [] }: ReachableAddress): PeerPort[] {
  return [
    ...ports.map((port) => ({ address, port })),
    ...datagrams.map((port) => ({ address, port, protocol: 'udp' as const })),
  ];
}

/** Lists every Service's NodePorts on every node. */
export function listNodePorts(
  services: readonly NetworkService[],
  nodes: readonly string[],
): ReachableAddress[] {
  return services.flatMap(({ nodePorts = [], nodeDatagrams = [] }) =>
    nodes.map((address) => ({ address, ports: nodePorts, datagrams: nodeDatagrams })),
  );
}
