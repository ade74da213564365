import { shelves, type World } from '../objects.ts';
import { RbacAuthorizer } from '../reference.ts';

/** Our authorizer over a world. */
export function authorizer(world: World): RbacAuthorizer {
  return new RbacAuthorizer(shelves(world));
}
