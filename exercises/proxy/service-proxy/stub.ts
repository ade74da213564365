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

/** The node that the rules are for. */
export interface ProxyNode {
  readonly name: string;
  /** The network of all Pods of the cluster, such as `10.0.0.0/8`. */
  readonly clusterCIDR: string;
}

/** The endpoints of one port that may get connections: of the whole cluster, and of this node alone. */
export interface Usable {
  readonly cluster: readonly EndpointInfo[];
  readonly local: readonly EndpointInfo[];
}

/**
 * Those endpoints that get connections.
 *
 * Upstream: kubernetes v1.32, pkg/proxy/topology.go, CategorizeEndpoints.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/proxy/topology.go
 */
export function usableEndpoints(endpoints: readonly EndpointInfo[]): EndpointInfo[] {
  // TODO step 1, Which endpoints (rule 1).
  throw new NotImplemented('step 1: usableEndpoints');
}

/** The rules of the chain `SEP` of one endpoint, for the table `nat`. */
export function endpointRules(port: ServicePortInfo, endpoint: EndpointInfo): string[] {
  // TODO step 2, One endpoint (rules 2 and 3).
  throw new NotImplemented('step 2: endpointRules');
}

/**
 * The rules of a `chain` that sends each packet to one of the endpoints, for the table `nat`.
 *
 * Upstream: kubernetes v1.32, pkg/proxy/iptables/proxier.go, writeServiceToEndpointRules.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/proxy/iptables/proxier.go
 */
export function balancingRules(
  chain: string,
  port: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
): string[] {
  // TODO step 3, One of several (rules 4 and 5).
  throw new NotImplemented('step 3: balancingRules');
}

/** The rules for packets to the cluster IP. */
export function clusterIPRules(port: ServicePortInfo, usable: Usable, node: ProxyNode): ProxyRules {
  // TODO step 4, The cluster IP (rules 6 to 8).
  throw new NotImplemented('step 4: clusterIPRules');
}

/** The rules for packets to the node port and to external addresses. */
export function externalRules(port: ServicePortInfo, usable: Usable, node: ProxyNode): ProxyRules {
  // TODO step 6, Only on this node (rules 12 and 13). Leave this line for now.
  if (port.externalPolicy === 'Local') throw new NotImplemented('step 6: externalRules');
  // TODO step 5, From outside (rules 9 to 11).
  throw new NotImplemented('step 5: externalRules');
}

/**
 * Given: the name of a chain, such as `KUBE-SVC-XPGD46QRK7WJZT7O`. `address` is that of an endpoint, for `SEP` only.
 *
 * Upstream: kubernetes v1.32, pkg/proxy/iptables/proxier.go, portProtoHash and servicePortEndpointChainName.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/proxy/iptables/proxier.go
 */
export function chainName(
  prefix: 'SVC' | 'SVL' | 'EXT' | 'SEP',
  { name, protocol }: ServicePortInfo,
  address = '',
): string {
  const hash = base32(sha256(name + protocol + address));
  return `KUBE-${prefix}-${hash.slice(0, 16)}`;
}

/** What a packet from outside is sent to: the chain of `nat` that looks for it, and the options that match it. */
interface Destination {
  readonly chain: 'KUBE-SERVICES' | 'KUBE-NODEPORTS';
  readonly match: string;
}

/** Given: all external destinations of a port; none for a port that only has a cluster IP. */
function externalDestinations(port: ServicePortInfo): Destination[] {
  const to = `-p ${port.protocol} --dport`;
  const addresses = port.externalIPs.map((ip): Destination => {
    return { chain: 'KUBE-SERVICES', match: `-d ${ip} ${to} ${port.port}` };
  });
  if (!port.nodePort) return addresses;
  const match = `-m addrtype --dst-type LOCAL ${to} ${port.nodePort}`;
  return [...addresses, { chain: 'KUBE-NODEPORTS', match }];
}

/** Given: all that `iptables-restore` needs to know on one node. */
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

/** Given: your rules for one port, put together. A chain that nobody jumps to is left out. */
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
