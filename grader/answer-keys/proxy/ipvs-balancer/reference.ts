import {
  chooseBySource,
  comparisons,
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
    const { length } = this.#servers;
    const turns = this.#servers.map((_, i) => (this.#last + 1 + i) % length);
    const place = turns.find((i) => this.#servers[i]!.weight > 0);
    if (place === undefined) return undefined;
    this.#last = place;
    return this.#servers[place]!.address;
  }

  /** Returns the address of the real server that gets this packet, or undefined if none does. */
  receive({ client, flag }: Packet): string | undefined {
    const connection = this.#connections.get(client);
    if (!connection) return flag === 'SYN' ? this.#open(client) : undefined;
    const server = this.#servers.find(({ address }) => address === connection.server);
    const isReplaced = flag === 'SYN' && !(connection.active && server?.weight);
    if (!server || isReplaced) {
      this.#connections.delete(client);
      return flag === 'SYN' ? this.#open(client) : undefined;
    }
    if (flag === 'FIN') connection.active = false;
    return server.address;
  }

  /** Least connection: returns the cheapest server's address, or undefined if none accepts new connections. */
  #leastConnections(): string | undefined {
    const cost = ({ activeConn, inactiveConn }: RealServer) => activeConn * 256 + inactiveConn;
    const open = this.realServers.filter(({ weight }) => weight > 0);
    // The sort is stable, so the first server in the list wins a tie.
    return open.sort((a, b) => cost(a) - cost(b))[0]?.address;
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
 */
export function syncEndpoints(ipvs: RealServers, endpoints: readonly string[]): void {
  const before = ipvs.realServers;
  for (const address of endpoints.toSorted()) {
    const server = before.find((each) => each.address === address);
    if (server && server.weight > 0) continue;
    if (server) ipvs.deleteRealServer(address);
    ipvs.addRealServer(address, 1);
  }
  for (const { address, weight, activeConn, inactiveConn } of before) {
    if (endpoints.includes(address)) continue;
    if (activeConn + inactiveConn === 0) ipvs.deleteRealServer(address);
    else if (weight > 0) ipvs.updateRealServer(address, 0);
  }
}
