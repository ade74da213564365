import type { EndpointSlice, Service } from 'course/kit';
import type { Packet, RealServers, Scheduler } from '#exercise/proxy/ipvs-balancer';
import type { ProxyNode } from '#exercise/proxy/service-proxy';

/** The exports of this exercise's module that the simulation uses. */
export interface ProxyPart {
  iptablesRules(
    services: readonly Service[],
    slices: readonly EndpointSlice[],
    node: ProxyNode,
  ): string;
}

/** The exports of proxy/ipvs-balancer that the simulation uses. */
export interface IpvsPart {
  readonly VirtualServer: new (
    scheduler: Scheduler,
  ) => RealServers & {
    receive(packet: Packet): string | undefined;
    expire(client: string): void;
  };
  syncEndpoints(ipvs: RealServers, endpoints: readonly string[]): void;
  comparisons(services: readonly string[], wanted: string): { chain: number; table: number };
}

/** The other exercises' modules, keyed by exercise id. */
export interface OtherParts {
  readonly 'proxy/ipvs-balancer': IpvsPart;
}
