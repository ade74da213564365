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
  const ready: EndpointInfo[] = [];
  const draining: EndpointInfo[] = [];
  for (const endpoint of endpoints) {
    if (endpoint.ready) {
      ready.push(endpoint);
    } else if (endpoint.serving && endpoint.terminating) {
      draining.push(endpoint);
    }
  }
  if (ready.length > 0) {
    return ready;
  }
  return draining;
}

/** The rules of the chain `SEP` of one endpoint, for the table `nat`. */
export function endpointRules(port: ServicePortInfo, endpoint: EndpointInfo): string[] {
  const chain = chainName('SEP', port, endpoint.address);
  const ip = endpoint.address.substring(0, endpoint.address.lastIndexOf(':'));
  const hairpin = new RuleBuilder(chain).match(`-s ${ip}/32`).masquerade();
  const translation = new RuleBuilder(chain).match(`-p ${port.protocol}`);
  if (port.affinitySeconds !== undefined) {
    translation.match(`-m recent --name ${chain} --set`);
  }
  return [hairpin, translation.jump(`DNAT --to-destination ${endpoint.address}`)];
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
  const rules: string[] = [];
  if (port.affinitySeconds !== undefined) {
    for (const endpoint of endpoints) {
      const target = chainName('SEP', port, endpoint.address);
      const recent = `-m recent --name ${target} --rcheck --seconds ${port.affinitySeconds} --reap`;
      rules.push(new RuleBuilder(chain).match(recent).jump(target));
    }
  }
  for (let i = 0; i < endpoints.length; i++) {
    const remaining = endpoints.length - i;
    const rule = new RuleBuilder(chain);
    if (remaining > 1) {
      rule.match(`-m statistic --mode random --probability ${(1 / remaining).toFixed(10)}`);
    }
    rules.push(rule.jump(chainName('SEP', port, endpoints[i]!.address)));
  }
  return rules;
}

/** The rules for packets to the cluster IP. */
export function clusterIPRules(port: ServicePortInfo, usable: Usable, node: ProxyNode): ProxyRules {
  const rules = new RuleSet(port.name);
  const match = `-d ${port.clusterIP}/32 -p ${port.protocol} --dport ${port.port}`;
  const isLocal = port.internalPolicy === 'Local';
  const endpoints = isLocal ? usable.local : usable.cluster;
  if (endpoints.length === 0) {
    const verdict = usable.cluster.length === 0 ? 'REJECT' : 'DROP';
    return rules.addFilter(new RuleBuilder('KUBE-SERVICES').match(match).jump(verdict));
  }
  rules.addNat(
    new RuleBuilder('KUBE-SERVICES').match(match).match(`! -s ${node.clusterCIDR}`).masquerade(),
  );
  rules.addNat(
    new RuleBuilder('KUBE-SERVICES').match(match).jump(chainName(isLocal ? 'SVL' : 'SVC', port)),
  );
  return rules;
}

/** The rules for packets to the node port and to external addresses. */
export function externalRules(port: ServicePortInfo, usable: Usable, node: ProxyNode): ProxyRules {
  const rules = new RuleSet(port.name);
  const destinations = externalDestinations(port);
  if (destinations.length === 0) {
    return rules;
  }
  if (usable.cluster.length === 0) {
    return rules.refuse(destinations, 'REJECT');
  }
  const external = chainName('EXT', port);
  const service = chainName('SVC', port);
  for (const destination of destinations) {
    rules.addNat(new RuleBuilder(destination.chain).match(destination.match).jump(external));
  }
  if (port.externalPolicy !== 'Local') {
    rules.addNat(new RuleBuilder(external).masquerade());
    rules.addNat(new RuleBuilder(external).jump(service));
    return rules;
  }
  const fromNode = '-m addrtype --src-type LOCAL';
  rules.addNat(new RuleBuilder(external).match(`-s ${node.clusterCIDR}`).jump(service));
  rules.addNat(new RuleBuilder(external).match(fromNode).masquerade());
  rules.addNat(new RuleBuilder(external).match(fromNode).jump(service));
  if (usable.local.length === 0) {
    return rules.refuse(destinations, 'DROP');
  }
  return rules.addNat(new RuleBuilder(external).jump(chainName('SVL', port)));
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

class RuleBuilder {
  readonly #parts: string[];

  constructor(chain: string) {
    this.#parts = ['-A', chain];
  }

  match(condition: string): this {
    this.#parts.push(condition);
    return this;
  }

  masquerade(): string {
    return this.jump('KUBE-MARK-MASQ');
  }

  jump(target: string): string {
    return [...this.#parts, '-j', target].join(' ');
  }
}

class RuleSet implements ProxyRules {
  readonly portName: string;
  readonly #nat: string[] = [];
  readonly #filter: string[] = [];

  constructor(portName: string) {
    this.portName = portName;
  }

  get nat(): readonly string[] {
    return [...this.#nat];
  }

  get filter(): readonly string[] {
    return [...this.#filter];
  }

  addNat(rule: string): this {
    this.#nat.push(rule);
    return this;
  }

  addFilter(rule: string): this {
    this.#filter.push(rule);
    return this;
  }

  refuse(destinations: readonly Destination[], verdict: 'REJECT' | 'DROP'): this {
    for (const destination of destinations) {
      this.addFilter(
        new RuleBuilder('KUBE-EXTERNAL-SERVICES').match(destination.match).jump(verdict),
      );
    }
    return this;
  }
}
