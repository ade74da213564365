import type { Write } from '#small-cluster';
import type { CoreRequest } from '../exchange.ts';

/** Heartbeats and their like are written all the time. */
const routine = ['leases', 'events', 'nodes'];

/** Whether more happens than in an idle cluster: an object changes, or somebody asks etcd or a Service. */
export function isStirred(requests: readonly CoreRequest[], writes: readonly Write[]): boolean {
  return requests.some(stirs) || writes.some(({ resource }) => !routine.includes(resource));
}

/** The live screen itself asks etcd for its status. */
function stirs(request: CoreRequest): boolean {
  return 'etcd' in request ? request.etcd.call !== 'status' : 'dial' in request;
}
