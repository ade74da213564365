import { msg, type Simulation } from '#simulation';
import { PacketWorld } from './simulation/packet-world.ts';
import type { OtherParts, ProxyPart } from './simulation/parts.ts';

/**
 * Traces the first packet of each connection through a node's iptables rules. On request, it also
 * shows where IPVS would send it.
 */
export const simulation: Simulation<ProxyPart, OtherParts> = {
  title: msg('Follow a packet through iptables'),
  about: msg(
    'A client opens a connection to web. Each step moves its first packet to the next iptables rule that affects it. You can change the client and the address, remove Pods, add Services, stop kube-proxy or compare with IPVS. In the picture, ✓ is a rule that matches, · is a random rule that skipped the packet, and ✗ is a dead end.',
  ),
  uses: ['proxy/ipvs-balancer'],
  begin: (part, seed, others) => new PacketWorld(part, others['proxy/ipvs-balancer'], seed),
};
