import { expect, it } from 'vitest';
import {
  allow,
  ann,
  bind,
  bindAll,
  by,
  clusterRole,
  rbacGroup,
  request,
  role,
  user,
  type World,
} from '../objects.ts';
import { authorizer } from './authorizer.ts';

/** What is told with a yes and with a no. */
export function reasons(): void {
  const get = request('get', 'pods', { namespace: 'dev' });
  const reader = allow('get', 'pods');
  const notFound = (kind: string, name: string) => `${kind}.${rbacGroup} "${name}" not found`;
  const reason = (world: World, who = ann, asked = get) =>
    authorizer(world).authorize(by(who, asked)).reason;

  it('a yes names the RoleBinding, the role and the subject', () => {
    const world = {
      roles: [role('dev', 'reader', reader)],
      roleBindings: [bind('dev', 'read', 'Role reader', 'User ann')],
    };
    expect(reason(world)).toBe(
      'RBAC: allowed by RoleBinding "read/dev" of Role "reader" to User "ann"',
    );
  });

  it('a yes names the ClusterRoleBinding', () => {
    const world = {
      clusterRoles: [clusterRole('view', reader)],
      clusterRoleBindings: [bindAll('all', 'ClusterRole view', 'Group devs')],
    };
    expect(reason(world)).toBe(
      'RBAC: allowed by ClusterRoleBinding "all" of ClusterRole "view" to Group "devs"',
    );
  });

  it('the subject is the first that is the user', () => {
    const world = {
      clusterRoles: [clusterRole('view', reader)],
      roleBindings: [bind('dev', 'r', 'ClusterRole view', 'User bob', 'Group devs', 'User ann')],
    };
    expect(reason(world), 'devs comes before ann').toBe(
      'RBAC: allowed by RoleBinding "r/dev" of ClusterRole "view" to Group "devs"',
    );
  });

  it('a service account is told with its namespace', () => {
    const account = user('system:serviceaccount:dev:ci');
    const expected =
      'RBAC: allowed by RoleBinding "r/dev" of ClusterRole "view" to ServiceAccount "ci/dev"';
    for (const text of ['ServiceAccount ci', 'ServiceAccount dev/ci']) {
      const world = {
        clusterRoles: [clusterRole('view', reader)],
        roleBindings: [bind('dev', 'r', 'ClusterRole view', text)],
      };
      expect(reason(world, account), `${text}`).toBe(expected);
    }
  });

  it('the binding is one that allows it', () => {
    const world = {
      roles: [role('dev', 'a', allow('list', 'pods')), role('dev', 'b', reader)],
      roleBindings: [
        bind('dev', 'one', 'Role a', 'User ann'),
        bind('dev', 'two', 'Role b', 'User ann'),
      ],
    };
    expect(reason(world), 'binding one does not allow get').toBe(
      'RBAC: allowed by RoleBinding "two/dev" of Role "b" to User "ann"',
    );
  });

  it('a plain no has no reason', () => {
    const world = {
      roles: [role('dev', 'a', allow('list', 'pods'))],
      roleBindings: [bind('dev', 'one', 'Role a', 'User ann')],
    };
    const decision = authorizer(world).authorize(by(ann, get));
    expect(decision).toEqual({ allowed: false, reason: '' });
  });

  it('a role that does not exist is told with a no', () => {
    const local = { roleBindings: [bind('dev', 'one', 'Role a', 'User ann')] };
    expect(reason(local)).toBe(`RBAC: ${notFound('role', 'a')}`);
    const global = { clusterRoleBindings: [bindAll('one', 'ClusterRole a', 'User ann')] };
    expect(reason(global)).toBe(`RBAC: ${notFound('clusterrole', 'a')}`);
    const mixed = { clusterRoleBindings: [bindAll('one', 'Role a', 'User ann')] };
    expect(reason(mixed), 'no Role is cluster-wide').toBe(`RBAC: ${notFound('role', 'a')}`);
  });

  it('a reference to another kind is told with a no', () => {
    const world = { roleBindings: [bind('dev', 'one', 'Team a', 'User ann')] };
    expect(reason(world)).toBe('RBAC: unsupported role reference kind: "Team"');
  });

  it('several problems are told together, each once', () => {
    const world = {
      roleBindings: [
        bind('dev', 'one', 'Role a', 'User ann'),
        bind('dev', 'two', 'ClusterRole b', 'User ann'),
        bind('dev', 'three', 'Role a', 'Group devs'),
      ],
    };
    const [a, b] = [notFound('role', 'a'), notFound('clusterrole', 'b')];
    expect([`RBAC: [${a}, ${b}]`, `RBAC: [${b}, ${a}]`]).toContain(reason(world));
    const twice = {
      roleBindings: ['one', 'two'].map((name) => bind('dev', name, 'Role a', 'User ann')),
    };
    expect(reason(twice), 'one text, no brackets').toBe(`RBAC: ${a}`);
  });

  it('bindings that do not count are no problem', () => {
    const world = {
      roleBindings: [
        bind('dev', 'one', 'Role a', 'User bob'),
        bind('prod', 'two', 'Role a', 'User ann'),
      ],
      clusterRoleBindings: [bindAll('three', 'ClusterRole a', 'Group ops')],
    };
    expect(reason(world), "bob's, prod's, and that of ops").toBe('');
  });

  it('a problem does not take away what others give', () => {
    const world = {
      clusterRoles: [clusterRole('view', reader)],
      clusterRoleBindings: [
        bindAll('one', 'ClusterRole lost', 'User ann'),
        bindAll('two', 'ClusterRole view', 'User ann'),
      ],
      roleBindings: [bind('dev', 'three', 'Role lost', 'User ann')],
    };
    expect(authorizer(world).authorize(by(ann, get))).toEqual({
      allowed: true,
      reason: 'RBAC: allowed by ClusterRoleBinding "two" of ClusterRole "view" to User "ann"',
    });
  });
}
