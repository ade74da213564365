import type { RequestInfo, User } from 'course/kit';
import { createAuthorizer } from '../create-authorizer.ts';
import { attributesFor, type RbacObjects } from '../objects.ts';

/**
 * Authorizes each of a user's requests with the learner's code and returns whether it was allowed.
 */
export function authorizeAll(
  cluster: RbacObjects,
  user: User,
  ...requests: RequestInfo[]
): boolean[] {
  const authorizer = createAuthorizer(cluster);
  return requests.map((each) => authorizer.authorize(attributesFor(user, each)).allowed);
}
