import { pickOutcome } from '#simulation';
import { IptablesProxy } from './iptables-proxy.ts';
import { type NftablesPart, NftablesProxy } from './nftables-proxy.ts';
import type { ByMode, Path, ServiceProxy } from './proxy.ts';
import { createOthers } from './services.ts';

export const initialPods = 2;

/** A cluster with a proxy in each mode, and the latest measurements of both. */
export class SampleCluster {
  paths: ByMode<Path> | undefined;
  updateLines: ByMode<number> | undefined;
  #proxies: ByMode<ServiceProxy> | undefined;

  constructor(
    readonly services: number,
    private readonly part: NftablesPart,
  ) {}

  /** Both modes get the same random number, from 0 to 1, to pick an endpoint with. */
  send(ip: string, random: number): ByMode<Path> {
    this.paths = this.#measure((proxy) => pickOutcome(proxy.trace(ip), random));
    return this.paths;
  }

  scaleWeb(pods: number): ByMode<number> {
    this.updateLines = this.#measure((proxy) => proxy.scaleWeb(pods));
    return this.updateLines;
  }

  #measure<T>(measure: (proxy: ServiceProxy) => T): ByMode<T> {
    // Starting the proxies on first use lets the simulation open right away.
    this.#proxies ??= this.#startProxies();
    return { iptables: measure(this.#proxies.iptables), nftables: measure(this.#proxies.nftables) };
  }

  #startProxies(): ByMode<ServiceProxy> {
    const others = createOthers(this.services - 1);
    return {
      iptables: new IptablesProxy(others, initialPods),
      nftables: new NftablesProxy(this.part, others, initialPods),
    };
  }
}
