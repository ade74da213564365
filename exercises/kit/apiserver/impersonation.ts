import { ApiError, forbidden } from '../api-error.ts';
import type { Credentials } from '../authentication.ts';
import type { Authorizer, RequestAttributes, User } from '../request.ts';
import { addStanding, serviceAccountGroups } from './known-users.ts';

/** The attributes shared by all impersonation checks. */
const impersonation = {
  isResourceRequest: true,
  path: '',
  verb: 'impersonate',
  apiPrefix: 'api',
  apiGroup: '',
  apiVersion: 'v1',
  subresource: '',
};

/** A user's uid and extra fields have their own permissions, in this API group. */
const details = { apiGroup: 'authentication.k8s.io' };

/**
 * Returns the user named by the headers `impersonate-user`, `-group`, `-uid` and `-extra-<key>`, or `user` if there are
 * none. Unrestricted impersonation would grant everything, so `authorize` must allow each part of the identity by name.
 * Throws ApiError 403 if it denies one, or 500 for inconsistent headers.
 * Upstream: apiserver pkg/endpoints/filters/impersonation.go.
 */
export function impersonate(user: User, { headers }: Credentials, authorize: Authorizer): User {
  const wanted = headers['impersonate-user']?.[0] ?? '';
  const groups = headers['impersonate-group'] ?? [];
  const uid = headers['impersonate-uid']?.[0] ?? '';
  const extra = readExtra(headers);
  const extras = Object.entries(extra);
  if (wanted === '') {
    if (groups.length === 0 && uid === '' && extras.length === 0) return user;
    throw internalError('impersonating groups, a uid or extra fields requires a user');
  }
  const ask = (resource: string, name: string, more: Partial<RequestAttributes> = {}) => {
    const question = { ...impersonation, user, resource, namespace: '', name, ...more };
    const { allowed, reason } = authorize(question);
    if (!allowed) throw forbidden({ group: question.apiGroup, resource }, name, reason);
  };
  const [, namespace = '', account] = /^system:serviceaccount:([^:]+):([^:]+)$/.exec(wanted) ?? [];
  if (account) ask('serviceaccounts', account, { namespace });
  else ask('users', wanted);
  for (const group of groups) ask('groups', group);
  if (uid !== '') ask('uids', uid, details);
  for (const [key, values] of extras)
    for (const value of values) ask('userextras', value, { ...details, subresource: key });
  const own = account ? serviceAccountGroups(namespace) : [];
  const acting = groups.length > 0 ? [...groups] : own;
  return addStanding({ name: wanted, uid, groups: acting, extra });
}

/** Reads the extra fields. The header `impersonate-extra-example.com%2Fteam` sets `example.com/team`. */
function readExtra(headers: Credentials['headers']): Record<string, string[]> {
  const prefix = 'impersonate-extra-';
  const own = Object.entries(headers).filter(([name]) => name.startsWith(prefix));
  return Object.fromEntries(
    own.map(([name, values = []]) => [unescapeKey(name.slice(prefix.length)), [...values]]),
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
