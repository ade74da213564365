import { ApiError, forbidden } from '../api-error.ts';
import type { Credentials } from '../authentication.ts';
import type { Authorizer, RequestAttributes, User } from '../request.ts';
import { addAuthGroup, serviceAccountGroups } from './known-users.ts';

/** The attributes shared by all impersonation checks. */
const baseAttributes = {
  isResourceRequest: true,
  path: '',
  verb: 'impersonate',
  apiPrefix: 'api',
  apiGroup: '',
  apiVersion: 'v1',
  subresource: '',
};

/** A user's uid and extra fields have their own permissions, in this API group. */
const authenticationGroup = { apiGroup: 'authentication.k8s.io' };

/**
 * Returns the user named by the headers `impersonate-user`, `-group`, `-uid` and `-extra-<key>`, or `user` if there are
 * none. Unrestricted impersonation would grant everything, so `authorize` must allow each part of the identity by name.
 * Throws ApiError 403 if it denies one, or 500 for inconsistent headers.
 * Upstream: apiserver pkg/endpoints/filters/impersonation.go.
 */
export function impersonate(user: User, { headers }: Credentials, authorize: Authorizer): User {
  const username = headers['impersonate-user']?.[0] ?? '';
  const groups = headers['impersonate-group'] ?? [];
  const uid = headers['impersonate-uid']?.[0] ?? '';
  const extra = readExtra(headers);
  const extras = Object.entries(extra);
  if (username === '') {
    if (groups.length === 0 && uid === '' && extras.length === 0) return user;
    throw internalError('impersonating groups, a uid or extra fields requires a user');
  }
  const requireAllowed = (
    resource: string,
    name: string,
    overrides: Partial<RequestAttributes> = {},
  ) => {
    const attributes = { ...baseAttributes, user, resource, namespace: '', name, ...overrides };
    const { allowed, reason } = authorize(attributes);
    if (!allowed) throw forbidden({ group: attributes.apiGroup, resource }, name, reason);
  };
  const [, namespace = '', account] =
    /^system:serviceaccount:([^:]+):([^:]+)$/.exec(username) ?? [];
  if (account) requireAllowed('serviceaccounts', account, { namespace });
  else requireAllowed('users', username);
  for (const group of groups) requireAllowed('groups', group);
  if (uid !== '') requireAllowed('uids', uid, authenticationGroup);
  for (const [key, values] of extras) {
    for (const value of values)
      requireAllowed('userextras', value, { ...authenticationGroup, subresource: key });
  }
  const defaultGroups = account ? serviceAccountGroups(namespace) : [];
  const effectiveGroups = groups.length > 0 ? [...groups] : defaultGroups;
  return addAuthGroup({ name: username, uid, groups: effectiveGroups, extra });
}

/** Reads the extra fields. The header `impersonate-extra-example.com%2Fteam` sets `example.com/team`. */
function readExtra(headers: Credentials['headers']): Record<string, string[]> {
  const prefix = 'impersonate-extra-';
  const extraHeaders = Object.entries(headers).filter(([name]) => name.startsWith(prefix));
  return Object.fromEntries(
    extraHeaders.map(([name, values = []]) => [
      unescapeKey(name.slice(prefix.length)),
      [...values],
    ]),
  );
}

function unescapeKey(key: string): string {
  try {
    return decodeURIComponent(key);
  } catch {
    return key;
  }
}

function internalError(message: string): ApiError {
  return new ApiError({ code: 500, reason: 'InternalError', message });
}
