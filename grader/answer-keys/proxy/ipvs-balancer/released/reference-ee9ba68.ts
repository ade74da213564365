export type Scheduler = 'rr' | 'wrr' | 'lc' | 'sh';

export interface RealServer {
  readonly address: string;
  readonly weight: number;
  readonly activeConn: number;
  readonly inactiveConn: number;
}

export interface RealServers {
  readonly realServers: readonly RealServer[];
  addRealServer(address: string, weight: number): void;
  updateRealServer(address: string, weight: number): void;
  deleteRealServer(address: string): void;
}

export interface Packet {
  readonly client: string;
  readonly flag?: 'SYN' | 'FIN';
}

interface Listed {
  readonly address: string;
  weight: number;
}

interface Connection {
  readonly server: string;
  active: boolean;
}

export class VirtualServer implements RealServers {
  readonly #scheduler: Scheduler;
  readonly #servers: Listed[] = [];
  /** By client. It outlives the servers in the list: one that comes back finds its connections again. */
  readonly #connections = new Map<string, Connection>();
  /** Where in the list the last choice was; -1 is before its front. */
  #last = -1;
  /** The weight that weighted round robin asks for at the moment. */
  #bar = 0;

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler;
  }

  get realServers(): RealServer[] {
    const connections = [...this.#connections.values()];
    return this.#servers.map(({ address, weight }) => {
      const own = connections.filter(({ server }) => server === address);
      const activeConn = own.filter(({ active }) => active).length;
      return { address, weight, activeConn, inactiveConn: own.length - activeConn };
    });
  }

  addRealServer(address: string, weight: number): void {
    this.#servers.unshift({ address, weight });
    if (this.#last >= 0) this.#last += 1;
    this.#changed();
  }

  updateRealServer(address: string, weight: number): void {
    this.#listed(address)!.weight = weight;
    this.#changed();
  }

  deleteRealServer(address: string): void {
    const place = this.#servers.findIndex((server) => server.address === address);
    this.#servers.splice(place, 1);
    if (place <= this.#last) this.#last -= 1;
    this.#changed();
  }

  receive({ client, flag }: Packet): string | undefined {
    const known = this.#connections.get(client);
    if (known && this.#goesOn(known, flag)) {
      if (flag === 'FIN') known.active = false;
      return known.server;
    }
    this.#connections.delete(client);
    if (flag !== 'SYN') return undefined;
    const server = this.#choose(client)?.address;
    if (server !== undefined) this.#connections.set(client, { server, active: true });
    return server;
  }

  expire(client: string): void {
    this.#connections.delete(client);
  }

  #listed(address: string): Listed | undefined {
    return this.#servers.find((server) => server.address === address);
  }

  /** A SYN begins anew when the old connection is over, or when its server is to get no new ones. */
  #goesOn({ server, active }: Connection, flag: Packet['flag']): boolean {
    const listed = this.#listed(server);
    return listed !== undefined && (flag !== 'SYN' || (active && listed.weight > 0));
  }

  #choose(client: string): Pick<RealServer, 'address'> | undefined {
    if (this.#scheduler === 'lc') return this.#leastConnections();
    if (this.#scheduler === 'sh') return this.#bySource(client);
    return this.#scheduler === 'wrr' ? this.#weighted() : this.#roundRobin();
  }

  /** The next one after the last choice that takes new connections, round the end of the list. */
  #roundRobin(): Listed | undefined {
    const turns = this.#servers.map((_, i) => (this.#last + 1 + i) % this.#servers.length);
    const place = turns.find((i) => this.#servers[i]!.weight > 0);
    if (place === undefined) return undefined;
    this.#last = place;
    return this.#servers[place];
  }

  /** One pass over the list for each bar, from the highest down to 1, and again. */
  #weighted(): Listed | undefined {
    const { top, step } = this.#bars();
    if (top === 0) return undefined;
    for (;;) {
      while (++this.#last < this.#servers.length) {
        const server = this.#servers[this.#last]!;
        if (server.weight >= this.#bar) return server;
      }
      this.#last = -1;
      this.#bar = this.#bar > step ? this.#bar - step : top;
    }
  }

  #bars(): { top: number; step: number } {
    const weights = this.#servers.map(({ weight }) => weight);
    const step = weights.reduce(gcd, 0) || 1;
    return { top: Math.max(0, ...weights) - (step - 1), step };
  }

  /** Weighted round robin begins at the front again after every change; the bar stays if it can. */
  #changed(): void {
    if (this.#scheduler !== 'wrr') return;
    const { top, step } = this.#bars();
    this.#last = -1;
    if (this.#bar === 0 || this.#bar > top) this.#bar = top;
    else if (step > 1) this.#bar = Math.floor(this.#bar / step) * step + 1;
  }

  /** Sorting keeps the order of equals, so the first in the list wins. */
  #leastConnections(): RealServer | undefined {
    const cost = ({ activeConn, inactiveConn }: RealServer) => activeConn * 256 + inactiveConn;
    const open = this.realServers.filter(({ weight }) => weight > 0);
    return open.sort((one, other) => cost(one) - cost(other))[0];
  }

  /** The buckets are dealt out along the list, to each as many as it weighs; one even at weight 0. */
  #bySource(client: string): Listed | undefined {
    const round = this.#servers.flatMap((server) =>
      new Array<Listed>(Math.max(server.weight, 1)).fill(server),
    );
    const server = round[sourceBucket(client) % round.length];
    return server?.weight ? server : undefined;
  }
}

export function syncEndpoints(ipvs: RealServers, endpoints: readonly string[]): void {
  const before = ipvs.realServers;
  for (const address of [...endpoints].sort()) {
    const server = before.find((one) => one.address === address);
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

export function comparisons(
  services: readonly string[],
  wanted: string,
): { chain: number; table: number } {
  const bucket = services.filter((one) => serviceBucket(one) === serviceBucket(wanted)).reverse();
  return { chain: services.indexOf(wanted) + 1, table: bucket.indexOf(wanted) + 1 };
}

export function sourceBucket(client: string): number {
  return Math.imul(ipNumber(client), 0x61c88647) >>> 24;
}

export function serviceBucket(service: string): number {
  const port = Number(service.split(':')[1]);
  return (ipNumber(service) ^ (port >> 8) ^ port) & 255;
}

function ipNumber(address: string): number {
  const ip = address.split(':')[0]!;
  return ip.split('.').reduce((number, byte) => number * 256 + Number(byte), 0);
}

function gcd(a: number, b: number): number {
  return b === 0 ? a : gcd(b, a % b);
}
