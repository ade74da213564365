import { seededRandom } from 'course/kit';
import { msg, type Simulation } from '#simulation';
import { DnsWorld } from './simulation/dns-world.ts';

/** Shows how DNS responses change as Services and Pods come and go. */
export const simulation: Simulation<typeof import('#exercise/addons/cluster-dns')> = {
  title: msg('Cluster DNS'),
  about: msg(
    'Clients look up names while Pods come and go. Delete the Service web or make Pods fail, then look the names up again.',
  ),
  begin: ({ ClusterDns }, seed) => new DnsWorld(ClusterDns, seededRandom(seed)),
};
