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

export interface ProxyNode {
  readonly name: string;
  readonly clusterCIDR: string;
}

export interface Usable {
  readonly cluster: readonly EndpointInfo[];
  readonly local: readonly EndpointInfo[];
}

export function usableEndpoints(endpoints: readonly EndpointInfo[]): EndpointInfo[] {
  const ready = endpoints.filter((each) => each.ready);
  if (ready.length > 0) return ready;
  return endpoints.filter(({ serving, terminating }) => serving && terminating);
}

export function endpointRules(port: ServicePortInfo, { address }: EndpointInfo): string[] {
  const chain = chainName('SEP', port, address);
  const [ip] = address.split(':');
  const remember = port.affinitySeconds ? `-m recent --name ${chain} --set ` : '';
  return [
    `-A ${chain} -s ${ip} -j KUBE-MARK-MASQ`,
    `-A ${chain} ${remember}-p ${port.protocol} -j DNAT --to-destination ${address}`,
  ];
}

export function balancingRules(
  chain: string,
  port: ServicePortInfo,
  endpoints: readonly EndpointInfo[],
): string[] {
  const targets = endpoints.map(({ address }) => chainName('SEP', port, address));
  const seen = `--rcheck --seconds ${port.affinitySeconds} --reap`;
  const again = targets.map(
    (target) => `-A ${chain} -m recent --name ${target} ${seen} -j ${target}`,
  );
  const dice = targets.map((target, i) => {
    const left = targets.length - i;
    const share = `-m statistic --mode random --probability ${(1 / left).toFixed(10)} `;
    return `-A ${chain} ${left > 1 ? share : ''}-j ${target}`;
  });
  return port.affinitySeconds ? [...again, ...dice] : dice;
}

export function clusterIPRules(
  port: ServicePortInfo,
  usable: Usable,
  { clusterCIDR }: ProxyNode,
): ProxyRules {
  const isLocal = port.internalPolicy === 'Local';
  const to = `-d ${port.clusterIP} -p ${port.protocol} --dport ${port.port}`;
  if ((isLocal ? usable.local : usable.cluster).length === 0)
    return { nat: [], filter: [`-A KUBE-SERVICES ${to} -j ${refusal(usable)}`] };
  const chain = chainName(isLocal ? 'SVL' : 'SVC', port);
  const nat = [
    `-A KUBE-SERVICES ${to} -j ${chain}`,
    // Not in KUBE-SERVICES: that list is gone through for every new connection, whatever it is for.
    `-A ${chain} ${to} ! -s ${clusterCIDR} -j KUBE-MARK-MASQ`,
  ];
  return { nat, filter: [] };
}

/** Nobody anywhere: the client shall know at once. Somebody, but not here: silence, as from a node that is not there. */
function refusal({ cluster }: Usable): 'REJECT' | 'DROP' {
  return cluster.length === 0 ? 'REJECT' : 'DROP';
}

export function externalRules(port: ServicePortInfo, usable: Usable, node: ProxyNode): ProxyRules {
  const destinations = externalDestinations(port);
  if (destinations.length === 0) return { nat: [], filter: [] };
  const used = port.externalPolicy === 'Local' ? usable.local : usable.cluster;
  const refused = destinations.map(
    ({ match }) => `-A KUBE-EXTERNAL-SERVICES ${match} -j ${refusal(usable)}`,
  );
  const sent = destinations.map(
    ({ chain, match }) => `-A ${chain} ${match} -j ${chainName('EXT', port)}`,
  );
  return {
    nat: usable.cluster.length > 0 ? [...sent, ...externalChain(port, usable, node)] : [],
    filter: used.length > 0 ? [] : refused,
  };
}

function externalChain(
  port: ServicePortInfo,
  { local }: Usable,
  { clusterCIDR }: ProxyNode,
): string[] {
  const rule = `-A ${chainName('EXT', port)}`;
  const toAny = `-j ${chainName('SVC', port)}`;
  if (port.externalPolicy === 'Cluster') return [`${rule} -j KUBE-MARK-MASQ`, `${rule} ${toAny}`];
  return [
    `${rule} -s ${clusterCIDR} ${toAny}`,
    `${rule} -m addrtype --src-type LOCAL -j KUBE-MARK-MASQ`,
    `${rule} -m addrtype --src-type LOCAL ${toAny}`,
    ...(local.length > 0 ? [`${rule} -j ${chainName('SVL', port)}`] : []),
  ];
}

export function chainName(
  prefix: 'SVC' | 'SVL' | 'EXT' | 'SEP',
  { name, protocol }: ServicePortInfo,
  address = '',
): string {
  const hash = base32(sha256(name + protocol + address));
  return `KUBE-${prefix}-${hash.slice(0, 16)}`;
}

interface Destination {
  readonly chain: 'KUBE-SERVICES' | 'KUBE-NODEPORTS';
  readonly match: string;
}

function externalDestinations(port: ServicePortInfo): Destination[] {
  const to = `-p ${port.protocol} --dport`;
  const addresses = port.externalIPs.map((ip): Destination => {
    return { chain: 'KUBE-SERVICES', match: `-d ${ip} ${to} ${port.port}` };
  });
  if (!port.nodePort) return addresses;
  const match = `-m addrtype --dst-type LOCAL ${to} ${port.nodePort}`;
  return [...addresses, { chain: 'KUBE-NODEPORTS', match }];
}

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
