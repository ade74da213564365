import type { RealServer, RealServers } from '#exercise/proxy/ipvs-balancer';

/** A server in the list; what is not said is weight 1 and no connections. */
export type Facts = Pick<RealServer, 'address'> & Partial<RealServer>;

/** A list of real servers that notes what is written to it. */
export class Kernel implements RealServers {
  readonly writes: string[] = [];
  #list: RealServer[];

  constructor(servers: readonly Facts[]) {
    this.#list = servers.map((facts) => ({ weight: 1, activeConn: 0, inactiveConn: 0, ...facts }));
  }

  get realServers(): readonly RealServer[] {
    return [...this.#list];
  }

  addRealServer(address: string, weight: number): void {
    this.writes.push(`addRealServer('${address}', ${weight})`);
    this.#list.unshift({ address, weight, activeConn: 0, inactiveConn: 0 });
  }

  updateRealServer(address: string, weight: number): void {
    this.writes.push(`updateRealServer('${address}', ${weight})`);
    this.#list = this.#list.map((one) => (one.address === address ? { ...one, weight } : one));
  }

  deleteRealServer(address: string): void {
    this.writes.push(`deleteRealServer('${address}')`);
    this.#list = this.#list.filter((one) => one.address !== address);
  }
}
