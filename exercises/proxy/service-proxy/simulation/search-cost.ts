import type { PacketOutcome, Service } from 'course/kit';
import { joinSentences, msg, plural, t } from '#simulation';
import { type Destination, destinations, formatDestination } from './cluster/connection.ts';
import { buildServices } from './cluster/services.ts';
import type { IpvsPart } from './parts.ts';

/** The work that each kube-proxy mode does to find the Service for a new connection. */
export interface SearchCost {
  /** Rules checked before the packet reaches kube-proxy, which then copies every byte. */
  readonly userspace: number;
  /** Rules checked. */
  readonly iptables: number;
  /** Entries checked in the virtual server table. */
  readonly ipvs: number;
  /** Lookups in a map or a set. */
  readonly nftables: number;
}

/** The modes and their labels in the picture. */
export const modes: readonly { readonly mode: keyof SearchCost; readonly label: string }[] = [
  { mode: 'userspace', label: msg('userspace checks') },
  { mode: 'iptables', label: msg('iptables checks') },
  { mode: 'ipvs', label: msg('IPVS checks') },
  { mode: 'nftables', label: msg('nftables lookups') },
];

/** The chains that hold rules for every Service. */
const sharedChains = ['KUBE-SERVICES', 'KUBE-NODEPORTS'];
/**
 * Userspace mode has one chain for cluster IPs, followed by one extra rule that jumps to the chain
 * for node ports.
 */
const userspaceJumpRules: Readonly<Record<Destination, number>> = {
  'cluster-ip': 0,
  'node-port': 1,
};
/**
 * nftables looks up the address among the Service IPs. For a node port, it also looks up the node's
 * address and the port.
 */
const nftablesLookups: Readonly<Record<Destination, number>> = { 'cluster-ip': 1, 'node-port': 3 };

/** The costs measured so far, by destination and number of Services. */
export class SearchCosts {
  private readonly measured = { 'cluster-ip': new Map(), 'node-port': new Map() } satisfies Record<
    Destination,
    Map<number, SearchCost>
  >;

  constructor(private readonly ipvs: IpvsPart) {}

  of(destination: Destination): ReadonlyMap<number, SearchCost> {
    return this.measured[destination];
  }

  get isEmpty(): boolean {
    return Object.values(this.measured).every(({ size }) => size === 0);
  }

  /**
   * Measures the cost for this number of Services, using the packet's first outcome because the
   * search is the same in all of them. Returns a sentence if the measurement is new.
   */
  measure(
    services: number,
    destination: Destination,
    [outcome]: readonly PacketOutcome[],
  ): string[] {
    const costs = this.measured[destination];
    if (costs.has(services) || !outcome?.redirected) return [];
    const addresses = [
      ...buildServices({ services, externalPolicy: 'Cluster' }).map(addressOfService),
      formatDestination('node-port'),
    ];
    const { chain, table } = this.ipvs.comparisons(addresses, formatDestination(destination));
    const searched = outcome.steps.filter(
      (step) => step.table === 'nat' && sharedChains.includes(step.chain),
    );
    const cost = {
      userspace: chain + userspaceJumpRules[destination],
      iptables: searched.length,
      ipvs: table,
      nftables: nftablesLookups[destination],
    };
    costs.set(services, cost);
    return [describeCost(services, destination, cost)];
  }
}

function addressOfService({ spec }: Service): string {
  return `${spec?.clusterIP}:${spec?.ports?.[0]?.port}`;
}

function describeCost(services: number, destination: Destination, cost: SearchCost): string {
  const { userspace, iptables, ipvs, nftables } = cost;
  const entries = plural('{count} entry', '{count} entries', ipvs);
  const lookups = plural('{count} lookup', '{count} lookups', nftables);
  const address = t(destinations[destination].label);
  return joinSentences([
    t(
      'To find web by its {address} among {services} Services, iptables checks {rules} rules, IPVS checks {entries} in a table, and nftables needs {lookups}.',
      { address, services, rules: iptables, entries, lookups },
    ),
    userspace === iptables
      ? t('Userspace checks just as many rules and then copies every byte.')
      : t('Userspace checks {rules} rules and then copies every byte.', { rules: userspace }),
  ]);
}
