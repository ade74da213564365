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
  const tiers: readonly ((endpoint: EndpointInfo) => boolean)[] = [
    ({ ready }) => ready,
    ({ serving, terminating }) => serving && terminating,
  ];
  return tiers.map((isIn) => endpoints.filter(isIn)).find(({ length }) => length > 0) ?? [];
}

/** The rules of the chain `SEP` of one endpoint, for the table `nat`. */
export function endpointRules(port: ServicePortInfo, endpoint: EndpointInfo): string[] {
  const chain = chainName('SEP', port, endpoint.address);
  const [ip] = endpoint.address.split(':');
  const remember = port.affinitySeconds === undefined ? [] : [`-m recent --set --name ${chain}`];
  return [
    rule(chain, [`-s ${ip}/32`], masquerade),
    rule(chain, [...remember, `-p ${port.protocol}`], `DNAT --to-destination ${endpoint.address}`),
  ];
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
  const targets = endpoints.map(({ address }) => chainName('SEP', port, address)).toReversed();
  const sticky = targets.flatMap((target) =>
    port.affinitySeconds === undefined
      ? []
      : [
          rule(
            chain,
            [`-m recent --name ${target} --rcheck --seconds ${port.affinitySeconds} --reap`],
            target,
          ),
        ],
  );
  return [...sticky, ...shares(chain, targets)];
}

/** The rules for packets to the cluster IP. */
export function clusterIPRules(port: ServicePortInfo, usable: Usable, node: ProxyNode): ProxyRules {
  const match = `-p ${port.protocol} --dport ${port.port} -d ${port.clusterIP}/32`;
  const isLocal = port.internalPolicy === 'Local';
  if ((isLocal ? usable.local : usable.cluster).length === 0)
    return tables(
      [],
      [rule('KUBE-SERVICES', [match], usable.cluster.length === 0 ? 'REJECT' : 'DROP')],
    );
  return tables(
    [
      rule('KUBE-SERVICES', [`! -s ${node.clusterCIDR}`, match], masquerade),
      rule('KUBE-SERVICES', [match], chainName(isLocal ? 'SVL' : 'SVC', port)),
    ],
    [],
  );
}

/** The rules for packets to the node port and to external addresses. */
export function externalRules(port: ServicePortInfo, usable: Usable, node: ProxyNode): ProxyRules {
  const destinations = externalDestinations(port).toReversed();
  const refuse = (target: string) =>
    destinations.map(({ match }) => rule('KUBE-EXTERNAL-SERVICES', [match], target));
  if (destinations.length === 0 || usable.cluster.length === 0) return tables([], refuse('REJECT'));
  const [ext, svc, svl] = (['EXT', 'SVC', 'SVL'] as const).map((prefix) => chainName(prefix, port));
  const entries = destinations.map(({ chain, match }) => rule(chain, [match], ext!));
  const masked = (conditions: readonly string[]) =>
    [masquerade, svc!].map((target) => rule(ext!, conditions, target));
  if (port.externalPolicy === 'Cluster') return tables([...masked([]), ...entries], []);
  const inside = [
    rule(ext!, [`-s ${node.clusterCIDR}`], svc!),
    ...masked(['-m addrtype --src-type LOCAL']),
  ];
  return usable.local.length === 0
    ? tables([...inside, ...entries], refuse('DROP'))
    : tables([...inside, rule(ext!, [], svl!), ...entries], []);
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

const masquerade = 'KUBE-MARK-MASQ';

const rule = (chain: string, conditions: readonly string[], target: string): string =>
  ['-A', chain, ...conditions, '-j', target].join(' ');

const tables = (nat: readonly string[], filter: readonly string[]): ProxyRules =>
  Object.freeze({ nat: Object.freeze(nat), filter: Object.freeze(filter) });

function* shares(chain: string, [target, ...rest]: readonly string[]): Generator<string> {
  if (target === undefined) return;
  const chance = `-m statistic --mode random --probability ${1 / (rest.length + 1)}`;
  yield rule(chain, rest.length === 0 ? [] : [chance], target);
  yield* shares(chain, rest);
}
