import {
  chooseBySource,
  comparisons,
  serviceBucket,
  sourceBucket,
  WeightedRoundRobin,
} from 'course/kit';

export { comparisons, serviceBucket, sourceBucket };

/** How a virtual server chooses: round robin, weighted round robin, least connection, source hash. */
export type Scheduler = 'rr' | 'wrr' | 'lc' | 'sh';

/** One of the servers behind a virtual server; for kube-proxy, an endpoint of the Service. */
export interface RealServer {
  /** Address and port, for example `10.244.1.7:8080`. It is only compared; in tests it is often just a letter. */
  readonly address: string;
  /** A whole number. 0 means: no new connections. */
  readonly weight: number;
  /** Connections in the table that have not ended. */
  readonly activeConn: number;
  /** Connections in the table that have ended and are still remembered. */
  readonly inactiveConn: number;
}

/** What kube-proxy can ask of the kernel for one virtual server. Upstream: kubernetes pkg/proxy/ipvs/util/ipvs.go, Interface. */
export interface RealServers {
  /** A new array each time. */
  readonly realServers: readonly RealServer[];
  addRealServer(address: string, weight: number): void;
  updateRealServer(address: string, weight: number): void;
  deleteRealServer(address: string): void;
}

/** A TCP packet to the virtual server's address. */
export interface Packet {
  /** The client's address and port, for example `10.244.2.3:41000`. */
  readonly client: string;
  /** SYN opens a connection, FIN ends it. */
  readonly flag?: 'SYN' | 'FIN';
}

/** What is remembered of a client. */
interface Connection {
  /** The address of the real server. */
  readonly server: string;
  /** False after a FIN. */
  active: boolean;
}

/** One address and port of a Service, and the real servers behind it. Upstream: linux net/netfilter/ipvs/ip_vs_core.c, ip_vs_in_hook. */
export class VirtualServer implements RealServers {
  readonly #scheduler: Scheduler;
  /** The list in its order. */
  readonly #servers: { readonly address: string; weight: number }[] = [];
  /** By client. A server that is deleted and added again finds its connections here. */
  readonly #connections = new Map<string, Connection>();
  /** The place of the last choice in `#servers`. -1 is before the front of the list. */
  #last = -1;
  readonly #weighted = new WeightedRoundRobin();

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler;
  }

  /** Round robin: the address of the server whose turn it is; undefined if none takes new connections. */
  #nextInTurn(): string | undefined {
    const { length } = this.#servers;
    const turns = this.#servers.map((_, i) => (this.#last + 1 + i) % length);
    const place = turns.find((i) => this.#servers[i]!.weight > 0);
    if (place === undefined) return undefined;
    this.#last = place;
    return this.#servers[place]!.address;
  }

  /** The address of the real server that gets this packet; undefined if none does. */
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

  /** Least connection: the address of the cheapest server; undefined if none takes new connections. */
  #leastConnections(): string | undefined {
    const cost = ({ activeConn, inactiveConn }: RealServer) => activeConn * 256 + inactiveConn;
    const open = this.realServers.filter(({ weight }) => weight > 0);
    // Sorting keeps the order of equals, so the first in the list wins.
    return open.sort((a, b) => cost(a) - cost(b))[0]?.address;
  }

  // Given: the rest of the class.

  /** Chooses a server for a new connection, and remembers it. */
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

  /** The kernel's timer for this client's connection has run out. */
  expire(client: string): void {
    this.#connections.delete(client);
  }

  /** The list in its order, with the weights and the connections counted. */
  get realServers(): RealServer[] {
    const connections = [...this.#connections.values()];
    return this.#servers.map(({ address, weight }) => {
      const own = connections.filter(({ server }) => server === address);
      const activeConn = own.filter(({ active }) => active).length;
      return { address, weight, activeConn, inactiveConn: own.length - activeConn };
    });
  }

  /** Puts a server at the front of the list. Its address is not in the list yet. */
  addRealServer(address: string, weight: number): void {
    this.#servers.unshift({ address, weight });
    if (this.#last >= 0) this.#last += 1;
    this.#weighted.restart(this.#servers);
  }

  /** Changes the weight. The place in the list stays. */
  updateRealServer(address: string, weight: number): void {
    this.#servers.find((server) => server.address === address)!.weight = weight;
    this.#weighted.restart(this.#servers);
  }

  /** Its connections stay in the table. */
  deleteRealServer(address: string): void {
    const place = this.#servers.findIndex((server) => server.address === address);
    this.#servers.splice(place, 1);
    if (place <= this.#last) this.#last -= 1;
    this.#weighted.restart(this.#servers);
  }
}

/**
 * Brings the list of real servers to these endpoints, as kube-proxy does after each change and once a minute.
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
