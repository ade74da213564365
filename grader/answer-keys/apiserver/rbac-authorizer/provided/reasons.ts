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
import { createReferenceAuthorizer } from './reference-authorizer.ts';

/** Tests the reason that accompanies each decision. */
export function testReasons(): void {
  const get = request('get', 'pods', { namespace: 'dev' });
  const reader = allow('get', 'pods');
  const notFound = (kind: string, name: string) => `${kind}.${rbacGroup} "${name}" not found`;
  const reason = (cluster: RbacObjects, caller = ann, info = get) =>
    createReferenceAuthorizer(cluster).authorize(attributesFor(caller, info)).reason;

  it('names the RoleBinding, role and subject that allowed a request', () => {
    const cluster = {
      roles: [role('dev', 'reader', reader)],
      roleBindings: [roleBinding('dev', 'read', 'Role reader', 'User ann')],
    };
    expect(reason(cluster)).toBe(
      'RBAC: allowed by RoleBinding "read/dev" of Role "reader" to User "ann"',
    );
  });

  it('names the ClusterRoleBinding that allowed a request', () => {
    const cluster = {
      clusterRoles: [clusterRole('view', reader)],
      clusterRoleBindings: [clusterRoleBinding('all', 'ClusterRole view', 'Group devs')],
    };
    expect(reason(cluster)).toBe(
      'RBAC: allowed by ClusterRoleBinding "all" of ClusterRole "view" to Group "devs"',
    );
  });

  it('names the first subject that matches the user', () => {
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

  it("includes a service account's namespace", () => {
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

  it("skips bindings that don't allow the request", () => {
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

  it('returns an empty reason for an ordinary denial', () => {
    const cluster = {
      roles: [role('dev', 'a', allow('list', 'pods'))],
      roleBindings: [roleBinding('dev', 'one', 'Role a', 'User ann')],
    };
    const decision = createReferenceAuthorizer(cluster).authorize(attributesFor(ann, get));
    expect(decision).toEqual({ allowed: false, reason: '' });
  });

  it('reports a missing role in a denial', () => {
    const local = { roleBindings: [roleBinding('dev', 'one', 'Role a', 'User ann')] };
    expect(reason(local)).toBe(`RBAC: ${notFound('role', 'a')}`);
    const global = {
      clusterRoleBindings: [clusterRoleBinding('one', 'ClusterRole a', 'User ann')],
    };
    expect(reason(global)).toBe(`RBAC: ${notFound('clusterrole', 'a')}`);
    const mixed = { clusterRoleBindings: [clusterRoleBinding('one', 'Role a', 'User ann')] };
    expect(reason(mixed), 'no Role is cluster-wide').toBe(`RBAC: ${notFound('role', 'a')}`);
  });

  it('reports an unsupported roleRef kind in a denial', () => {
    const cluster = { roleBindings: [roleBinding('dev', 'one', 'Team a', 'User ann')] };
    expect(reason(cluster)).toBe('RBAC: unsupported role reference kind: "Team"');
  });

  it('aggregates several errors without duplicates', () => {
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
    expect(reason(twice), 'a single error has no brackets').toBe(`RBAC: ${a}`);
  });

  it("ignores errors in bindings that don't apply to the request", () => {
    const cluster = {
      roleBindings: [
        roleBinding('dev', 'one', 'Role a', 'User bob'),
        roleBinding('prod', 'two', 'Role a', 'User ann'),
      ],
      clusterRoleBindings: [clusterRoleBinding('three', 'ClusterRole a', 'Group ops')],
    };
    expect(reason(cluster), 'bindings for bob, for prod and for ops').toBe('');
  });

  it('allows a request even if other bindings are broken', () => {
    const cluster = {
      clusterRoles: [clusterRole('view', reader)],
      clusterRoleBindings: [
        clusterRoleBinding('one', 'ClusterRole lost', 'User ann'),
        clusterRoleBinding('two', 'ClusterRole view', 'User ann'),
      ],
      roleBindings: [roleBinding('dev', 'three', 'Role lost', 'User ann')],
    };
    expect(createReferenceAuthorizer(cluster).authorize(attributesFor(ann, get))).toEqual({
      allowed: true,
      reason: 'RBAC: allowed by ClusterRoleBinding "two" of ClusterRole "view" to User "ann"',
    });
  });
}
