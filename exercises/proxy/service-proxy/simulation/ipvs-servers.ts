import { node } from './cluster/addresses.ts';
import type { Cluster } from './cluster/cluster.ts';
import { type Connection, senders } from './cluster/connection.ts';
import { endpointOf } from './cluster/web-pods.ts';
import type { IpvsPart } from './parts.ts';

/**
 * The web Service in IPVS mode. Like kube-proxy, it creates a round-robin virtual server for each
 * of the Service's addresses.
 */
export class IpvsServers {
  private readonly servers;

  constructor(private readonly part: IpvsPart) {
    const server = () => new part.VirtualServer('rr');
    this.servers = { 'cluster-ip': server(), 'node-port': server() };
  }

  /** Updates the virtual servers after the endpoints change. */
  sync({ pods, externalPolicy }: Cluster): void {
    const ready = pods.filter(({ state }) => state === 'ready');
    const local = ready.filter(({ nodeName }) => nodeName === node.name);
    // Like upstream's syncEndpoint, falls back to all endpoints if none is on this node.
    const external = externalPolicy === 'Local' && local.length > 0 ? local : ready;
    this.part.syncEndpoints(this.servers['cluster-ip'], ready.map(endpointOf));
    this.part.syncEndpoints(this.servers['node-port'], external.map(endpointOf));
  }

  /** Opens and closes a connection, and returns the endpoint that received it. */
  connect({ number, sender, destination }: Connection): string | undefined {
    const server = this.servers[destination];
    const client = `${senders[sender].address}:${30_000 + (number % 30_000)}`;
    const endpoint = server.receive({ client, flag: 'SYN' });
    if (endpoint !== undefined) server.receive({ client, flag: 'FIN' });
    server.expire(client);
    return endpoint;
  }
}
