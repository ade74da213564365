import { expect, it } from 'vitest';
import {
  allow,
  ann,
  attributesFor,
  clusterRole,
  clusterRoleBinding,
  type RbacObjects,
  rbacGroup,
  request,
  role,
  roleBinding,
  user,
} from '../objects.ts';
import { authorizer } from './authorizer.ts';

/** What is told with a yes and with a no. */
export function reasons(): void {
  const get = request('get', 'pods', { namespace: 'dev' });
  const reader = allow('get', 'pods');
  const notFound = (kind: string, name: string) => `${kind}.${rbacGroup} "${name}" not found`;
  const reason = (cluster: RbacObjects, who = ann, asked = get) =>
    authorizer(cluster).authorize(attributesFor(who, asked)).reason;

  it('a yes names the RoleBinding, the role and the subject', () => {
    const cluster = {
      roles: [role('dev', 'reader', reader)],
      roleBindings: [roleBinding('dev', 'read', 'Role reader', 'User ann')],
    };
    expect(reason(cluster)).toBe(
      'RBAC: allowed by RoleBinding "read/dev" of Role "reader" to User "ann"',
    );
  });

  it('a yes names the ClusterRoleBinding', () => {
    const cluster = {
      clusterRoles: [clusterRole('view', reader)],
      clusterRoleBindings: [clusterRoleBinding('all', 'ClusterRole view', 'Group devs')],
    };
    expect(reason(cluster)).toBe(
      'RBAC: allowed by ClusterRoleBinding "all" of ClusterRole "view" to Group "devs"',
    );
  });

  it('the subject is the first that is the user', () => {
    const cluster = {
      clusterRoles: [clusterRole('view', reader)],
      roleBindings: [
        roleBinding('dev', 'r', 'ClusterRole view', 'User bob', 'Group devs', 'User ann'),
      ],
    };
    expect(reason(cluster), 'devs comes before ann').toBe(
      'RBAC: allowed by RoleBinding "r/dev" of ClusterRole "view" to Group "devs"',
    );
  });

  it('a service account is told with its namespace', () => {
    const account = user('system:serviceaccount:dev:ci');
    const expected =
      'RBAC: allowed by RoleBinding "r/dev" of ClusterRole "view" to ServiceAccount "ci/dev"';
    for (const text of ['ServiceAccount ci', 'ServiceAccount dev/ci']) {
      const cluster = {
        clusterRoles: [clusterRole('view', reader)],
        roleBindings: [roleBinding('dev', 'r', 'ClusterRole view', text)],
      };
      expect(reason(cluster, account), `${text}`).toBe(expected);
    }
  });

  it('the binding is one that allows it', () => {
    const cluster = {
      roles: [role('dev', 'a', allow('list', 'pods')), role('dev', 'b', reader)],
      roleBindings: [
        roleBinding('dev', 'one', 'Role a', 'User ann'),
        roleBinding('dev', 'two', 'Role b', 'User ann'),
      ],
    };
    expect(reason(cluster), 'binding one does not allow get').toBe(
      'RBAC: allowed by RoleBinding "two/dev" of Role "b" to User "ann"',
    );
  });

  it('a plain no has no reason', () => {
    const cluster = {
      roles: [role('dev', 'a', allow('list', 'pods'))],
      roleBindings: [roleBinding('dev', 'one', 'Role a', 'User ann')],
    };
    const decision = authorizer(cluster).authorize(attributesFor(ann, get));
    expect(decision).toEqual({ allowed: false, reason: '' });
  });

  it('a role that does not exist is told with a no', () => {
    const local = { roleBindings: [roleBinding('dev', 'one', 'Role a', 'User ann')] };
    expect(reason(local)).toBe(`RBAC: ${notFound('role', 'a')}`);
    const global = {
      clusterRoleBindings: [clusterRoleBinding('one', 'ClusterRole a', 'User ann')],
    };
    expect(reason(global)).toBe(`RBAC: ${notFound('clusterrole', 'a')}`);
    const mixed = { clusterRoleBindings: [clusterRoleBinding('one', 'Role a', 'User ann')] };
    expect(reason(mixed), 'no Role is cluster-wide').toBe(`RBAC: ${notFound('role', 'a')}`);
  });

  it('a reference to another kind is told with a no', () => {
    const cluster = { roleBindings: [roleBinding('dev', 'one', 'Team a', 'User ann')] };
    expect(reason(cluster)).toBe('RBAC: unsupported role reference kind: "Team"');
  });

  it('several problems are told together, each once', () => {
    const cluster = {
      roleBindings: [
        roleBinding('dev', 'one', 'Role a', 'User ann'),
        roleBinding('dev', 'two', 'ClusterRole b', 'User ann'),
        roleBinding('dev', 'three', 'Role a', 'Group devs'),
      ],
    };
    const [a, b] = [notFound('role', 'a'), notFound('clusterrole', 'b')];
    expect([`RBAC: [${a}, ${b}]`, `RBAC: [${b}, ${a}]`]).toContain(reason(cluster));
    const twice = {
      roleBindings: ['one', 'two'].map((name) => roleBinding('dev', name, 'Role a', 'User ann')),
    };
    expect(reason(twice), 'one text, no brackets').toBe(`RBAC: ${a}`);
  });

  it('bindings that do not count are no problem', () => {
    const cluster = {
      roleBindings: [
        roleBinding('dev', 'one', 'Role a', 'User bob'),
        roleBinding('prod', 'two', 'Role a', 'User ann'),
      ],
      clusterRoleBindings: [clusterRoleBinding('three', 'ClusterRole a', 'Group ops')],
    };
    expect(reason(cluster), "bob's, prod's, and that of ops").toBe('');
  });

  it('a problem does not take away what others give', () => {
    const cluster = {
      clusterRoles: [clusterRole('view', reader)],
      clusterRoleBindings: [
        clusterRoleBinding('one', 'ClusterRole lost', 'User ann'),
        clusterRoleBinding('two', 'ClusterRole view', 'User ann'),
      ],
      roleBindings: [roleBinding('dev', 'three', 'Role lost', 'User ann')],
    };
    expect(authorizer(cluster).authorize(attributesFor(ann, get))).toEqual({
      allowed: true,
      reason: 'RBAC: allowed by ClusterRoleBinding "two" of ClusterRole "view" to User "ann"',
    });
  });
}
