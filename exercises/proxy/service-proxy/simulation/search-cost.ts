import type { PacketOutcome, Service } from 'course/kit';
import { addressOf, type Destination, destinations } from './cluster/connection.ts';
import { servicesOf } from './cluster/services.ts';
import type { IpvsPart } from './parts.ts';

/** What is looked at until the Service of a new connection is found, by mode of kube-proxy. */
export interface SearchCost {
  /** Rules that lead to kube-proxy, which then copies every byte. */
  readonly userspace: number;
  /** Rules. */
  readonly iptables: number;
  /** Entries of the table of virtual servers. */
  readonly ipvs: number;
  /** Look-ups in a map or a set. */
  readonly nftables: number;
}

/** The modes as the picture names them, with what is counted. */
export const modes: readonly { readonly mode: keyof SearchCost; readonly label: string }[] = [
  { mode: 'userspace', label: 'userspace rules' },
  { mode: 'iptables', label: 'iptables rules' },
  { mode: 'ipvs', label: 'IPVS entries' },
  { mode: 'nftables', label: 'nftables lookups' },
];

/** The lists in which all Services have their rules. */
const shared = ['KUBE-SERVICES', 'KUBE-NODEPORTS'];
/** The userspace mode has one list for cluster IPs, then a rule that leads to another one for node ports. */
const doors: Readonly<Record<Destination, number>> = { 'cluster-ip': 0, 'node-port': 1 };
/** nftables looks for the address among those of Services; for a node port then for a node's address, and for the port. */
const lookUps: Readonly<Record<Destination, number>> = { 'cluster-ip': 1, 'node-port': 3 };

/** What was counted so far, by destination and number of Services. */
export class SearchCosts {
  private readonly counted = { 'cluster-ip': new Map(), 'node-port': new Map() } satisfies Record<
    Destination,
    Map<number, SearchCost>
  >;

  constructor(private readonly ipvs: IpvsPart) {}

  of(destination: Destination): ReadonlyMap<number, SearchCost> {
    return this.counted[destination];
  }

  get isEmpty(): boolean {
    return Object.values(this.counted).every(({ size }) => size === 0);
  }

  /** Counts for a packet among so many Services, from the ways that it can take: the search is the same in all. Says what is new. */
  count(services: number, destination: Destination, [way]: readonly PacketOutcome[]): string[] {
    const known = this.counted[destination];
    if (known.has(services) || !way?.redirected) return [];
    const all = [
      ...servicesOf({ services, externalPolicy: 'Cluster' }).map(addressOfService),
      addressOf('node-port'),
    ];
    const { chain, table } = this.ipvs.comparisons(all, addressOf(destination));
    const searched = way.steps.filter(
      (step) => step.table === 'nat' && shared.includes(step.chain),
    );
    const cost = {
      userspace: chain + doors[destination],
      iptables: searched.length,
      ipvs: table,
      nftables: lookUps[destination],
    };
    known.set(services, cost);
    return [costSentence(services, destination, cost)];
  }
}

function addressOfService({ spec }: Service): string {
  return `${spec?.clusterIP}:${spec?.ports?.[0]?.port}`;
}

function costSentence(services: number, destination: Destination, cost: SearchCost): string {
  const { userspace, iptables, ipvs, nftables } = cost;
  const as = userspace === iptables ? 'just as many' : userspace;
  const entries = `${ipvs} ${ipvs === 1 ? 'entry' : 'entries'}`;
  const lookUps = `${nftables} ${nftables === 1 ? 'lookup' : 'lookups'}`;
  return `To find web by its ${destinations[destination].words} among ${services} Services, iptables checks ${iptables} rules, IPVS checks ${entries} in a table, and nftables needs ${lookUps}. Userspace checks ${as} rules and then copies every byte.`;
}
