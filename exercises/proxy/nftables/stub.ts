import {
  type Destination,
  type NftOperation,
  type NftRule,
  NotImplemented,
  type ProxiedPort,
  type ProxyState,
  proxiedPorts,
} from 'course/kit';

/**
 * Returns the nftables rules for the chain of a port that has at least one endpoint.
 *
 * Upstream: kubernetes v1.32, pkg/proxy/nftables/proxier.go, writeServiceToEndpointRules.
 */
export function balancingRules(port: ProxiedPort): NftRule[] {
  // TODO step 1, Load balancing (rules 1 and 2).
  throw new NotImplemented('step 1: balancingRules');
}

/**
 * Returns the transaction that fills a new table, which has only the empty chains `services` and `service-endpoints-check`.
 *
 * Upstream: the same file, setupNFTables and syncProxyRules.
 */
export function fullSync(state: ProxyState): NftOperation[] {
  const ports = proxiedPorts(state);
  // TODO step 2, The verdict map (rules 3 to 5).
  // TODO step 3, No endpoints (rules 6 and 7).
  throw new NotImplemented('step 2: fullSync');
}

/** Returns the transaction that turns your table for `before` into one for `after`. */
export function partialSync(before: ProxyState, after: ProxyState): NftOperation[] {
  const oldPorts = proxiedPorts(before);
  const newPorts = proxiedPorts(after);
  // TODO step 4, Partial sync (rules 8 to 12).
  throw new NotImplemented('step 4: partialSync');
}

// Provided.

/** Returns a valid chain name for a port, such as `service-shop/web/http`. It depends only on the port's name. */
function chainName(port: ProxiedPort): string {
  return `service-${port.name.replace(':', '/')}`;
}

/** Returns a string such as `10.96.0.20 . tcp . 80`, for comparing destinations or as a key in a `Map`. */
function destinationId({ ip, protocol, port }: Destination): string {
  return `${ip} . ${protocol} . ${port}`;
}
