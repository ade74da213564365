import type { RealServer, RealServers } from '#exercise/proxy/ipvs-balancer';

/** A real server. It defaults to weight 1 and no connections. */
export type RealServerOptions = Pick<RealServer, 'address'> & Partial<RealServer>;

/** A fake of the kernel's list of real servers that records every write. */
export class FakeKernel implements RealServers {
  readonly writes: string[] = [];
  #servers: RealServer[];

  constructor(servers: readonly RealServerOptions[]) {
    this.#servers = servers.map((options) => ({
      weight: 1,
      activeConn: 0,
      inactiveConn: 0,
      ...options,
    }));
  }

  get realServers(): readonly RealServer[] {
    return [...this.#servers];
  }

  addRealServer(address: string, weight: number): void {
    this.writes.push(`addRealServer('${address}', ${weight})`);
    this.#servers.unshift({ address, weight, activeConn: 0, inactiveConn: 0 });
  }

  updateRealServer(address: string, weight: number): void {
    this.writes.push(`updateRealServer('${address}', ${weight})`);
    this.#servers = this.#servers.map((server) =>
      server.address === address ? { ...server, weight } : server,
    );
  }

  deleteRealServer(address: string): void {
    this.writes.push(`deleteRealServer('${address}')`);
    this.#servers = this.#servers.filter((server) => server.address !== address);
  }
}
