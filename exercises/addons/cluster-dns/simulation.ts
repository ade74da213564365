import { seededRandom } from 'course/kit';
import type { Simulation } from '#simulation';
import type { NameServerPart } from './simulation/name-server-part.ts';
import { NameWorld } from './simulation/name-world.ts';

/** Names whose answers change with the objects. */
export const simulation: Simulation<NameServerPart> = {
  title: 'Cluster DNS',
  about:
    'Clients look up names while Pods come and go. Delete the Service web or make Pods fail, then look the names up again.',
  begin: ({ ClusterDns }, seed) => new NameWorld(ClusterDns, seededRandom(seed)),
};
