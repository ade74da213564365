import { createListers, type RbacObjects } from '../objects.ts';
import { RbacAuthorizer } from '../reference.ts';

/** Creates the reference solution's authorizer for a cluster. */
export function createReferenceAuthorizer(cluster: RbacObjects): RbacAuthorizer {
  return new RbacAuthorizer(createListers(cluster));
}
