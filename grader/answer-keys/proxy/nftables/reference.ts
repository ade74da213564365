import {
  type Destination,
  type NftOperation,
  type NftRule,
  type ProxiedPort,
  type ProxyState,
  proxiedPorts,
} from 'course/kit';

const serviceMap = 'service-ips';
const noEndpointsMap = 'no-endpoint-services';
const rejectChain = 'reject-chain';

export function balancingRules(port: ProxiedPort): NftRule[] {
  const { protocol, endpoints } = port;
  const to = Object.fromEntries(endpoints.entries());
  return [{ match: { protocol }, action: { type: 'dnat', mod: endpoints.length, to } }];
}

export function fullSync(state: ProxyState): NftOperation[] {
  const ports = proxiedPorts(state);
  return [
    ...addLookup('services', serviceMap),
    ...addLookup('service-endpoints-check', noEndpointsMap),
    { op: 'add chain', chain: rejectChain },
    { op: 'add rule', chain: rejectChain, rule: { action: { type: 'reject' } } },
    ...ports.flatMap(addPort),
  ];
}

function addLookup(chain: string, map: string): NftOperation[] {
  return [
    { op: 'add map', map },
    { op: 'add rule', chain, rule: { action: { type: 'vmap', map } } },
  ];
}

function addPort(port: ProxiedPort): NftOperation[] {
  if (port.endpoints.length === 0) return addElements(port, noEndpointsMap, rejectChain);
  const chain = chainName(port);
  return [
    { op: 'add chain', chain },
    ...balancingRules(port).map((rule): NftOperation => ({ op: 'add rule', chain, rule })),
    ...addElements(port, serviceMap, chain),
  ];
}

function addElements(port: ProxiedPort, map: string, goto: string): NftOperation[] {
  return port.destinations.map((key) => ({ op: 'add element', map, key, goto }));
}

export function partialSync(before: ProxyState, after: ProxyState): NftOperation[] {
  const oldPorts = proxiedPorts(before);
  const newPorts = proxiedPorts(after);
  // A changed port is in both lists. The transaction is atomic, so no packet sees the gap.
  const deletions = subtract(oldPorts, newPorts).flatMap(deletePort);
  const additions = subtract(newPorts, oldPorts).flatMap(addPort);
  // Delete first, because another port may be taking over a destination.
  return [...deletions, ...additions];
}

/** Returns the ports that have no identical port in `others`. */
function subtract(ports: readonly ProxiedPort[], others: readonly ProxiedPort[]): ProxiedPort[] {
  const known = new Set(others.map(fingerprint));
  return ports.filter((port) => !known.has(fingerprint(port)));
}

function fingerprint({ name, destinations, endpoints }: ProxiedPort): string {
  return JSON.stringify([name, destinations.map(destinationId), endpoints]);
}

function deletePort(port: ProxiedPort): NftOperation[] {
  if (port.endpoints.length === 0) return deleteElements(port, noEndpointsMap);
  return [...deleteElements(port, serviceMap), { op: 'delete chain', chain: chainName(port) }];
}

function deleteElements(port: ProxiedPort, map: string): NftOperation[] {
  return port.destinations.map((key) => ({ op: 'delete element', map, key }));
}

/** Returns a valid chain name for a port, such as `service-shop/web/http`. It depends only on the port's name. */
function chainName(port: ProxiedPort): string {
  return `service-${port.name.replace(':', '/')}`;
}

/** Returns a string such as `10.96.0.20 . tcp . 80`, for comparing destinations or as a key in a `Map`. */
function destinationId({ ip, protocol, port }: Destination): string {
  return `${ip} . ${protocol} . ${port}`;
}
