import {
  base32,
  type EndpointInfo,
  type EndpointSlice,
  endpointInfos,
  NotImplemented,
  type ProxyRules,
  restoreInput,
  type Service,
  type ServicePortInfo,
  servicePortInfos,
  sha256,
} from 'course/kit';

/** The node that the iptables rules are for. */
export interface ProxyNode {
  readonly name: string;
  /** The network that contains all Pods in the cluster, such as `10.0.0.0/8`. */
  readonly clusterCIDR: string;
}

/** The endpoints of one port that may get connections, across the whole cluster and on this node only. */
export interface Usable {
  readonly cluster: readonly EndpointInfo[];
  readonly local: readonly EndpointInfo[];
}

/**
 * Returns the endpoints that should get new connections.
 *
 * Upstream: kubernetes v1.32, pkg/proxy/topology.go, CategorizeEndpoints.
 */
export function usableEndpoints(endpoints: readonly EndpointInfo[]): EndpointInfo[] {
  // TODO step 1, Usable endpoints (rule 1).
  throw new NotImplemented('step 1: usableEndpoints');
}

/** Returns the iptables rules of one endpoint's `SEP` chain, for the `nat` table. */
export function endpointRules(port: ServicePortInfo, endpoint: EndpointInfo): string[] {
  // TODO step 2, DNAT to an endpoint (rules 2 and 3).
  throw new NotImplemented('step 2: endpointRules');
}

/**
 * Returns the iptables rules of a `chain` that sends each packet to one of the endpoints, for the `nat` table.
 *
 * Upstream: kubernetes v1.32, pkg/proxy/iptables/proxier.go, writeServiceToEndpointRules.
 */
export function balancingRules(
  chain: string,
  port: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
): string[] {
  // TODO step 3, Load balancing (rules 4 and 5).
  throw new NotImplemented('step 3: balancingRules');
}

/** Returns the iptables rules for packets sent to the cluster IP. */
export function clusterIPRules(port: ServicePortInfo, usable: Usable, node: ProxyNode): ProxyRules {
  // TODO step 4, The cluster IP (rules 6 to 8).
  throw new NotImplemented('step 4: clusterIPRules');
}

/** Returns the iptables rules for packets sent to the node port or an external address. */
export function externalRules(port: ServicePortInfo, usable: Usable, node: ProxyNode): ProxyRules {
  // TODO step 6, Preserving the client IP (rules 12 and 13). Leave this line for now.
  if (port.externalPolicy === 'Local') throw new NotImplemented('step 6: externalRules');
  // TODO step 5, External traffic (rules 9 to 11).
  throw new NotImplemented('step 5: externalRules');
}

// Provided: everything below is already written.

/**
 * Returns a chain's name, such as `KUBE-SVC-XPGD46QRK7WJZT7O`. `address` is an endpoint's address, for `SEP` only.
 *
 * Upstream: kubernetes v1.32, pkg/proxy/iptables/proxier.go, portProtoHash and servicePortEndpointChainName.
 */
export function chainName(
  prefix: 'SVC' | 'SVL' | 'EXT' | 'SEP',
  { name, protocol }: ServicePortInfo,
  address = '',
): string {
  const hash = base32(sha256(name + protocol + address));
  return `KUBE-${prefix}-${hash.slice(0, 16)}`;
}

/** Where an external packet is addressed: the `nat` chain that checks for it, and the options that match it. */
interface Destination {
  readonly chain: 'KUBE-SERVICES' | 'KUBE-NODEPORTS';
  readonly match: string;
}

/** Returns a port's external destinations. A port with only a cluster IP has none. */
function externalDestinations(port: ServicePortInfo): Destination[] {
  const to = `-p ${port.protocol} --dport`;
  const addresses = port.externalIPs.map((ip): Destination => {
    return { chain: 'KUBE-SERVICES', match: `-d ${ip} ${to} ${port.port}` };
  });
  if (!port.nodePort) return addresses;
  const match = `-m addrtype --dst-type LOCAL ${to} ${port.nodePort}`;
  return [...addresses, { chain: 'KUBE-NODEPORTS', match }];
}

/** Returns the complete input for `iptables-restore` on one node. */
export function iptablesRules(
  services: readonly Service[],
  slices: readonly EndpointSlice[],
  node: ProxyNode,
): string {
  const rules = servicePortInfos(services).map((port) =>
    portRules(port, endpointInfos(port, slices, node.name), node),
  );
  return restoreInput({
    nat: rules.flatMap(({ nat }) => nat),
    filter: rules.flatMap(({ filter }) => filter),
  });
}

/** Combines your iptables rules for one port, leaving out any chain that nothing jumps to. */
function portRules(
  port: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
  node: ProxyNode,
): ProxyRules {
  const cluster = usableEndpoints(endpoints);
  const local = usableEndpoints(endpoints.filter((each) => each.local));
  const internal = clusterIPRules(port, { cluster, local }, node);
  const external = externalRules(port, { cluster, local }, node);
  const nat = [...internal.nat, ...external.nat];
  const targets = new Set(nat.map((rule) => /\s-j\s+(\S+)/.exec(rule)?.[1]));
  const asked = [
    { chain: chainName('SVC', port), endpoints: cluster },
    { chain: chainName('SVL', port), endpoints: local },
  ].filter(({ chain }) => targets.has(chain));
  const reached = new Set(asked.flatMap((each) => each.endpoints));
  return {
    nat: [
      ...nat,
      ...asked.flatMap((each) => balancingRules(each.chain, port, each.endpoints)),
      ...[...reached].flatMap((endpoint) => endpointRules(port, endpoint)),
    ],
    filter: [...internal.filter, ...external.filter],
  };
}
