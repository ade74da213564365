import {
  chooseBySource,
  comparisons,
  NotImplemented,
  serviceBucket,
  sourceBucket,
  WeightedRoundRobin,
} from 'course/kit';

export { comparisons, serviceBucket, sourceBucket };

/** How a virtual server picks a real server: round robin, weighted round robin, least connection or source hash. */
export type Scheduler = 'rr' | 'wrr' | 'lc' | 'sh';

/** One of the servers behind a virtual server. For kube-proxy, it's one of the Service's endpoints. */
export interface RealServer {
  /** Address and port, such as `10.244.1.7:8080`. It's only ever compared, so tests often use a single letter. */
  readonly address: string;
  /** An integer. A server with weight 0 gets no new connections. */
  readonly weight: number;
  /** The number of connections in the table that haven't ended. */
  readonly activeConn: number;
  /** The number of connections that have ended but are still in the table. */
  readonly inactiveConn: number;
}

/** The kernel operations that kube-proxy uses on one virtual server. Upstream: kubernetes pkg/proxy/ipvs/util/ipvs.go, Interface. */
// https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/proxy/ipvs/util/ipvs.go
export interface RealServers {
  /** Returns a new array each time. */
  readonly realServers: readonly RealServer[];
  addRealServer(address: string, weight: number): void;
  updateRealServer(address: string, weight: number): void;
  deleteRealServer(address: string): void;
}

/** A TCP packet sent to the virtual server's address. */
export interface Packet {
  /** The client's address and port, for example `10.244.2.3:41000`. */
  readonly client: string;
  /** SYN opens a connection, and FIN ends it. */
  readonly flag?: 'SYN' | 'FIN';
}

/** A client's entry in the connection table. */
interface Connection {
  /** The address of the real server. */
  readonly server: string;
  /** False after a FIN. */
  active: boolean;
}

/** A Service's address and port, with the real servers behind it. Upstream: linux net/netfilter/ipvs/ip_vs_core.c, ip_vs_in_hook. */
// https://github.com/torvalds/linux/blob/v6.6/net/netfilter/ipvs/ip_vs_core.c
export class VirtualServer implements RealServers {
  readonly #scheduler: Scheduler;
  /** The list of servers, in order. */
  readonly #servers: { readonly address: string; weight: number }[] = [];
  /** Keyed by client. If a server is deleted and added again, its connections are still here. */
  readonly #connections = new Map<string, Connection>();
  /** The index in `#servers` of the last server picked. -1 means just before the front of the list. */
  #last = -1;
  readonly #weighted = new WeightedRoundRobin();

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler;
  }

  /** Round robin: returns the address of the next server in turn, or undefined if none accepts new connections. */
  #nextInTurn(): string | undefined {
    // TODO step 1, Round robin (rules 1 and 2).
    throw new NotImplemented('step 1: #nextInTurn');
  }

  /** Returns the address of the real server that gets this packet, or undefined if none does. */
  receive({ client, flag }: Packet): string | undefined {
    const connection = this.#connections.get(client);
    if (!connection) return flag === 'SYN' ? this.#open(client) : undefined;
    // TODO step 2, Connections (rules 3 to 6).
    throw new NotImplemented('step 2: receive');
  }

  /** Least connection: returns the cheapest server's address, or undefined if none accepts new connections. */
  #leastConnections(): string | undefined {
    // TODO step 3, Least connection (rules 7 and 8).
    throw new NotImplemented('step 3: #leastConnections');
  }

  // Provided: the rest of this class is already written.

  /** Picks a server for a new connection and remembers the choice. */
  #open(client: string): string | undefined {
    const server = this.#choose(client);
    if (server !== undefined) this.#connections.set(client, { server, active: true });
    return server;
  }

  #choose(client: string): string | undefined {
    if (this.#scheduler === 'rr') return this.#nextInTurn();
    if (this.#scheduler === 'lc') return this.#leastConnections();
    if (this.#scheduler === 'sh') return chooseBySource(this.#servers, client);
    return this.#weighted.choose(this.#servers);
  }

  /** Called when the kernel's timer for this client's connection expires. */
  expire(client: string): void {
    this.#connections.delete(client);
  }

  /** The servers in order, with their weights and connection counts. */
  get realServers(): RealServer[] {
    const connections = [...this.#connections.values()];
    return this.#servers.map(({ address, weight }) => {
      const own = connections.filter(({ server }) => server === address);
      const activeConn = own.filter(({ active }) => active).length;
      return { address, weight, activeConn, inactiveConn: own.length - activeConn };
    });
  }

  /** Adds a server at the front of the list. Its address must not be in the list yet. */
  addRealServer(address: string, weight: number): void {
    this.#servers.unshift({ address, weight });
    if (this.#last >= 0) this.#last += 1;
    this.#weighted.restart(this.#servers);
  }

  /** Changes a server's weight without moving it in the list. */
  updateRealServer(address: string, weight: number): void {
    this.#servers.find((server) => server.address === address)!.weight = weight;
    this.#weighted.restart(this.#servers);
  }

  /** Deletes a server. Its connections stay in the table. */
  deleteRealServer(address: string): void {
    const place = this.#servers.findIndex((server) => server.address === address);
    this.#servers.splice(place, 1);
    if (place <= this.#last) this.#last -= 1;
    this.#weighted.restart(this.#servers);
  }
}

/**
 * Makes the list of real servers match these endpoints, as kube-proxy does after each change and once a minute.
 *
 * Upstream: kubernetes pkg/proxy/ipvs/proxier.go, syncEndpoint; graceful_termination.go, GracefulDeleteRS.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/proxy/ipvs/proxier.go
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/proxy/ipvs/graceful_termination.go
 */
export function syncEndpoints(ipvs: RealServers, endpoints: readonly string[]): void {
  // TODO step 4, kube-proxy (rules 9 to 12).
  throw new NotImplemented('step 4: syncEndpoints');
}
