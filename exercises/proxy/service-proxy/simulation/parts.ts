/** The exercise's module. */
export type ProxyPart = typeof import('#exercise/proxy/service-proxy');
export type IpvsPart = typeof import('#exercise/proxy/ipvs-balancer');

/** The other exercises' modules, keyed by exercise id. */
export interface OtherParts {
  readonly 'proxy/ipvs-balancer': IpvsPart;
}
