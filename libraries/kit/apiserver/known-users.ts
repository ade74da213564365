import type { User } from '../request.ts';

const authenticated = 'system:authenticated';
const unauthenticated = 'system:unauthenticated';
const anonymousName = 'system:anonymous';

/** Returns the user for a request that has no credentials. Upstream: apiserver pkg/authentication/request/anonymous/anonymous.go. */
export function anonymousUser(): User {
  return { name: anonymousName, uid: '', groups: [unauthenticated], extra: {} };
}

/**
 * Returns the user with `system:authenticated` appended to its groups. A user who is anonymous or already in that group is
 * returned unchanged.
 * Upstream: apiserver pkg/authentication/group/authenticated_group_adder.go.
 */
export function addAuthenticated(user: User): User {
  return user.name === anonymousName ? user : addGroup(user, authenticated);
}

/**
 * Like `addAuthenticated`, except that the anonymous user gets `system:unauthenticated`. Used for
 * impersonation.
 */
export function addAuthGroup(user: User): User {
  return addGroup(user, user.name === anonymousName ? unauthenticated : authenticated);
}

function addGroup(user: User, group: string): User {
  const isMarked = user.groups.includes(group) || user.groups.includes(unauthenticated);
  return isMarked ? user : { ...user, groups: [...user.groups, group] };
}

/** Returns the groups of a namespace's service accounts. */
export function serviceAccountGroups(namespace: string): string[] {
  return ['system:serviceaccounts', `system:serviceaccounts:${namespace}`];
}

/** The key in `extra` that identifies a user's credential. */
export const credentialId = 'authentication.kubernetes.io/credential-id';
