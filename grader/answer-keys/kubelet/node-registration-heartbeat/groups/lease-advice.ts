import type { ApiError } from 'course/kit';
import { advise } from '#suite';
import type { World } from '../world.ts';

const countReads = (world: World, resource: string): number =>
  world.reads().filter((read) => read === `get ${resource}`).length;

/** A released solution only rereads after Conflict and NotFound, so that passes with advice. */
export function adviseOnRejectedUpdates(world: World, rejections: number, error: ApiError): void {
  if (countReads(world, 'leases') >= rejections) return;
  advise(
    `After an update is rejected with ${error.reason}, your renewLease can send another without reading the Lease. Discard the remembered Lease after every rejection, whatever the reason (rule 14).`,
  );
}

/** A released solution doesn't retry a rejected read, so that passes with advice. */
export function adviseOnRejectedReads(world: World, resource: string): void {
  if (countReads(world, resource) >= 5) return;
  advise(
    'Your renewLease gives up early when the apiserver rejects a read with InternalError. Retry after every rejection, for up to five attempts (rule 14).',
  );
}
