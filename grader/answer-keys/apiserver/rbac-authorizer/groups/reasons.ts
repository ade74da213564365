import { expect, it } from 'vitest';
import { createAuthorizer } from '../create-authorizer.ts';
import {
  allow,
  ann,
  attributesFor,
  clusterRole,
  clusterRoleBinding,
  rbacGroup,
  request,
} from '../objects.ts';
import { attachRequest } from './expect-decisions.ts';

/** Tests the reason that comes with a decision (rule 11). */
export function testReasons(): void {
  const reader = allow('get list', 'pods');
  const get = request('get', 'pods', { namespace: 'dev' });

  it('names the allowing binding and its first matching subject in the reason', () => {
    const cluster = {
      clusterRoles: [clusterRole('a', allow('list', 'jobs')), clusterRole('view', reader)],
      clusterRoleBindings: [
        clusterRoleBinding('one', 'ClusterRole a', 'User ann'),
        clusterRoleBinding('two', 'ClusterRole view', 'User bob', 'Group devs', 'User ann'),
      ],
    };
    const attributes = attributesFor(ann, get);
    attachRequest(cluster, attributes);
    expect(
      createAuthorizer(cluster).authorize(attributes).reason,
      'Rules 8 and 11: The binding `two` allows the request, and Group devs is its first subject that matches ann. Compared: the reason that authorize returned',
    ).toBe('RBAC: allowed by ClusterRoleBinding "two" of ClusterRole "view" to Group "devs"');
  });

  it('names the missing role in the reason for a denial', () => {
    const missing = {
      clusterRoleBindings: [clusterRoleBinding('one', 'ClusterRole lost', 'User ann')],
    };
    expect(
      createAuthorizer(missing).authorize(attributesFor(ann, get)),
      "Rules 9 and 11: ann's binding refers to the missing ClusterRole lost. It's still a grant, with an undefined role",
    ).toEqual({
      allowed: false,
      reason: `RBAC: clusterrole.${rbacGroup} "lost" not found`,
    });
    const others = {
      clusterRoleBindings: [clusterRoleBinding('one', 'ClusterRole lost', 'User bob')],
    };
    expect(
      createAuthorizer(others).authorize(attributesFor(ann, get)),
      'Rules 8 and 11: The only binding is for bob, so ann has no grants',
    ).toEqual({
      allowed: false,
      reason: '',
    });
  });
}
