import { msg, type Simulation } from '#simulation';
import { PacketWorld } from '../service-proxy/simulation/packet-world.ts';
import type { IpvsPart, ProxyPart } from '../service-proxy/simulation/parts.ts';

/** The service proxy's simulation, starting at the point where IPVS has something to show. */
export const simulation: Simulation<IpvsPart, { readonly 'proxy/service-proxy': ProxyPart }> = {
  title: msg('Compare IPVS with iptables'),
  about: msg('Every connection to web goes through both. Which spreads them more evenly?'),
  uses: ['proxy/service-proxy'],
  begin(ipvs, seed, others) {
    const world = new PacketWorld(others['proxy/service-proxy'], ipvs, seed);
    world.choose('ipvs');
    world.choose('crowd');
    return world;
  },
};
