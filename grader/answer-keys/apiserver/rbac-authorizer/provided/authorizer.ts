import { createListers, type RbacObjects } from '../objects.ts';
import { RbacAuthorizer } from '../reference.ts';

/** Our authorizer over a world. */
export function authorizer(cluster: RbacObjects): RbacAuthorizer {
  return new RbacAuthorizer(createListers(cluster));
}
