import {
  base32,
  type EndpointInfo,
  type EndpointSlice,
  endpointInfos,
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
 * Settled by: kubernetes v1.32, pkg/proxy/topology.go, CategorizeEndpoints.
 */
export function usableEndpoints(endpoints: readonly EndpointInfo[]): EndpointInfo[] {
  const ready: EndpointInfo[] = [],
    draining: EndpointInfo[] = [];
  for (const e of endpoints) {
    if (e.ready) ready.push(e);
    else if (e.serving && e.terminating) draining.push(e);
  }
  return ready.length ? ready : draining;
}

/** The rules of the chain `SEP` of one endpoint, for the table `nat`. */
export function endpointRules(port: ServicePortInfo, endpoint: EndpointInfo): string[] {
  const sep = chainName('SEP', port, endpoint.address);
  const [ip] = endpoint.address.split(':');
  let dnat = `-A ${sep} -p ${port.protocol} -j DNAT --to-destination ${endpoint.address}`;
  if (port.affinitySeconds != null) dnat += ` -m recent --name ${sep} --set`;
  return [`-A ${sep} -s ${ip}/32 -j KUBE-MARK-MASQ`, dnat];
}

/**
 * The rules of a `chain` that sends each packet to one of the endpoints, for the table `nat`.
 *
 * Settled by: kubernetes v1.32, pkg/proxy/iptables/proxier.go, writeServiceToEndpointRules.
 */
export function balancingRules(
  chain: string,
  port: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
): string[] {
  const sticky: string[] = [],
    spread: string[] = [];
  let left = endpoints.length;
  for (const e of endpoints) {
    const sep = chainName('SEP', port, e.address);
    if (port.affinitySeconds != null) {
      sticky.push(
        `-A ${chain} -m recent --name ${sep} --rcheck --seconds ${port.affinitySeconds} --reap -j ${sep}`,
      );
    }
    spread.push(`-A ${chain} -m statistic --mode random --probability ${1 / left--} -j ${sep}`);
  }
  return sticky.concat(spread);
}

/** The rules for packets to the cluster IP. */
export function clusterIPRules(port: ServicePortInfo, usable: Usable, node: ProxyNode): ProxyRules {
  const [prefix, eps] = (
    { Cluster: ['SVC', usable.cluster], Local: ['SVL', usable.local] } as const
  )[port.internalPolicy];
  const head = `-A KUBE-SERVICES -d ${port.clusterIP}/32 -p ${port.protocol} --dport ${port.port}`;
  if (!eps.length)
    return { nat: [], filter: [`${head} -j ${usable.cluster.length ? 'DROP' : 'REJECT'}`] };
  return {
    nat: [
      `${head} ! -s ${node.clusterCIDR} -j KUBE-MARK-MASQ`,
      `${head} -j ${chainName(prefix, port)}`,
    ],
    filter: [],
  };
}

/** The rules for packets to the node port and to external addresses. */
export function externalRules(port: ServicePortInfo, usable: Usable, node: ProxyNode): ProxyRules {
  const out = { nat: [] as string[], filter: [] as string[] };
  const ext = chainName('EXT', port),
    svc = chainName('SVC', port);
  const local = port.externalPolicy === 'Local';
  let refuse: string | null = null;
  if (!usable.cluster.length) refuse = 'REJECT';
  else if (local && !usable.local.length) refuse = 'DROP';
  for (const d of externalDestinations(port)) {
    if (refuse) out.filter.push(`-A KUBE-EXTERNAL-SERVICES ${d.match} -j ${refuse}`);
    if (refuse !== 'REJECT') out.nat.push(`-A ${d.chain} ${d.match} -j ${ext}`);
  }
  if (!out.nat.length) return out;
  let from = '';
  if (local) {
    out.nat.push(`-A ${ext} -s ${node.clusterCIDR} -j ${svc}`);
    from = '-m addrtype --src-type LOCAL';
  }
  for (const target of ['KUBE-MARK-MASQ', svc]) out.nat.push(`-A ${ext} ${from} -j ${target}`);
  if (local && !refuse) out.nat.push(`-A ${ext} -j ${chainName('SVL', port)}`);
  console.log(port.name, out);
  return out;
}

/**
 * Given: the name of a chain, such as `KUBE-SVC-XPGD46QRK7WJZT7O`. `address` is that of an endpoint, for `SEP` only.
 *
 * Settled by: kubernetes v1.32, pkg/proxy/iptables/proxier.go, portProtoHash and servicePortEndpointChainName.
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
