import { expect, it } from 'vitest';
import { createAuthorizer } from '../create-authorizer.ts';
import * as model from '../model.ts';
import {
  allow,
  allowPath,
  ann,
  attributesFor,
  clusterRole,
  clusterRoleBinding,
  FakeLister,
  pathRequest,
  request,
  role,
  roleBinding,
  user,
} from '../objects.ts';
import { allowedField, attachRequest, expectDecisions } from './expect-decisions.ts';

/**
 * Tests Roles and RoleBindings, which apply only in their namespace. `roleBinding` takes a
 * namespace, a name, a role and subjects. `expectDecisions` checks whether requests are allowed,
 * and the user `ann` is in the group `devs`. Numbers such as "rule 13" refer to the exercise's
 * brief.md.
 */
export function testNamespaces(): void {
  const reader = allow('get list', 'pods');
  const inDev = request('get', 'pods', { namespace: 'dev' });
  const inProd = request('get', 'pods', { namespace: 'prod' });
  const everywhere = request('list', 'pods');

  it('applies a RoleBinding in its own namespace', () => {
    const cluster = {
      roles: [role('dev', 'reader', reader)],
      roleBindings: [roleBinding('dev', 'read', 'Role reader', 'User ann')],
    };
    expectDecisions(
      "Rules 14 and 13: The request is in dev, so the binding applies. Its role is the Role reader in the binding's namespace, dev",
      cluster,
      ann,
      [inDev, true],
      [inProd, false, 'Rule 13: The only binding is in dev, but the request is in prod'],
    );
    const inNextDev = request('get', 'pods', { namespace: 'dev-2' });
    const inDe = request('get', 'pods', { namespace: 'de' });
    expectDecisions(
      'Rule 13: The only binding is in dev',
      cluster,
      ann,
      [inNextDev, false],
      [inDe, false],
    );
  });

  it('sees a change in a namespace on the next request', () => {
    const roles = new FakeLister([role('dev', 'reader', reader)]);
    const roleBindings = new FakeLister([roleBinding('dev', 'read', 'Role reader', 'User ann')]);
    const authorizer = createAuthorizer({}, { roles, roleBindings });
    const expectAllowed = (note: string) =>
      expect(authorizer.authorize(attributesFor(ann, inDev)).allowed, `${note}. ${allowedField}`);
    expectAllowed('Rule 13: ann is bound to a Role that lets her get Pods in dev').toBe(true);
    roles.setItems(role('dev', 'reader', allow('list', 'pods')));
    expectAllowed(
      'Rule 12: The verb get was removed from the Role after the previous request',
    ).toBe(false);
    roles.setItems(role('dev', 'reader', reader));
    expectAllowed(
      'Rule 12: The verb get was added back to the Role after the previous request',
    ).toBe(true);
    roles.setItems();
    expectAllowed('Rule 12: The Role was deleted after the previous request').toBe(false);
    roles.setItems(role('dev', 'reader', reader));
    roleBindings.setItems();
    expectAllowed('Rule 12: The binding was deleted after the previous request').toBe(false);
  });

  it('ignores RoleBindings for a request with no namespace', () => {
    const cluster = {
      clusterRoles: [clusterRole('all', allow('*', '*'), allowPath('*', '*'))],
      roleBindings: ['dev', 'default'].map((ns) =>
        roleBinding(ns, 'read', 'ClusterRole all', 'User ann'),
      ),
    };
    const nodes = request('list', 'nodes');
    const dev = request('list', 'namespaces', { name: 'dev' });
    expectDecisions(
      "Rule 13: The request's namespace is '', and ann has only RoleBindings",
      cluster,
      ann,
      [everywhere, false],
      [nodes, false],
      [dev, false],
      [pathRequest('get', '/healthz'), false],
    );
  });

  it('takes the namespace from the request, not from its resource or user', () => {
    const cluster = {
      roles: [role('dev', 'all', allow('*', '*'))],
      roleBindings: [roleBinding('dev', 'ci', 'Role all', 'ServiceAccount dev/ci')],
    };
    const dev = request('get', 'namespaces', { namespace: 'dev', name: 'dev' });
    expectDecisions(
      'Rule 13: The only binding is in dev',
      cluster,
      user('system:serviceaccount:dev:ci'),
      [dev, true, 'Rule 13: The request and the binding are both in `dev`'],
      [
        everywhere,
        false,
        "Rule 13: The only binding is in `dev`, but the request's namespace is ''",
      ],
    );
  });

  it("applies a RoleBinding's ClusterRole only in that namespace", () => {
    const cluster = {
      clusterRoles: [clusterRole('view', reader)],
      roleBindings: [roleBinding('dev', 'read', 'ClusterRole view', 'User ann')],
    };
    expectDecisions(
      'Rule 14: The request and the binding are both in `dev`, so the request must be allowed. The binding refers to the ClusterRole `view`, which has no namespace',
      cluster,
      ann,
      [inDev, true],
      [
        inProd,
        false,
        'Rules 14 and 13: The only binding is in `dev`, but the request is in `prod`',
      ],
    );
  });

  it('distinguishes a Role from a ClusterRole with the same name', () => {
    const cluster = {
      roles: [role('dev', 'same', reader)],
      clusterRoles: [clusterRole('same', allow('delete', 'pods'))],
      roleBindings: [roleBinding('dev', 'one', 'ClusterRole same', 'User ann')],
    };
    const remove = request('delete', 'pods', { namespace: 'dev' });
    expectDecisions(
      'Rule 14: The binding refers to the ClusterRole, not the Role',
      cluster,
      ann,
      [inDev, false],
      [remove, true],
    );
    const asRole = {
      ...cluster,
      roleBindings: [roleBinding('dev', 'one', 'Role same', 'User ann')],
    };
    expectDecisions(
      'Rule 14: The binding refers to the Role, not the ClusterRole',
      asRole,
      ann,
      [inDev, true],
      [remove, false],
    );
    const second = roleBinding('dev', 'two', 'Role same', 'User ann');
    const both = { ...cluster, roleBindings: [...cluster.roleBindings, second] };
    expectDecisions(
      'Rule 14: ann is bound to both the Role and the ClusterRole',
      both,
      ann,
      [inDev, true],
      [remove, true],
    );
  });

  it("doesn't use a Role from another namespace", () => {
    const cluster = {
      roles: ['prod', 'default', 'dev2', 'de'].map((ns) => role(ns, 'reader', reader)),
      clusterRoles: [clusterRole('reader', reader)],
      roleBindings: [roleBinding('dev', 'read', 'Role reader', 'User ann')],
    };
    expectDecisions(
      'Rule 14: The binding is in dev, which has no Role named reader',
      cluster,
      ann,
      [inDev, false],
      [inProd, false, 'Rule 13: The only binding is in `dev`, but the request is in `prod`'],
    );
  });

  it('finds no role for a roleRef of any other kind', () => {
    const cluster = {
      roles: [role('dev', 'reader', reader)],
      clusterRoles: [clusterRole('reader', reader)],
      roleBindings: [roleBinding('dev', 'read', 'Team reader', 'User ann')],
    };
    expectDecisions("Rule 14: The binding's roleRef.kind is Team", cluster, ann, [inDev, false]);
  });

  it("doesn't let a ClusterRoleBinding grant a Role", () => {
    const cluster = {
      roles: ['dev', 'default'].map((ns) => role(ns, 'reader', reader)),
      clusterRoles: [clusterRole('reader', reader)],
      clusterRoleBindings: [clusterRoleBinding('all', 'Role reader', 'User ann')],
    };
    expectDecisions(
      "Rule 14: The ClusterRoleBinding's roleRef.kind is Role",
      cluster,
      ann,
      [inDev, false],
      [everywhere, false],
    );
  });

  it('adds namespaced permissions to cluster-wide ones', () => {
    const cluster = {
      roles: [role('dev', 'cleaner', allow('delete', 'pods'))],
      clusterRoles: [clusterRole('view', reader)],
      roleBindings: [roleBinding('dev', 'ann', 'Role cleaner', 'User ann')],
      clusterRoleBindings: [clusterRoleBinding('ann', 'ClusterRole view', 'Group devs')],
    };
    const remove = request('delete', 'pods', { namespace: 'dev' });
    expectDecisions(
      'Rule 13: ann may get Pods everywhere, and delete them only in dev',
      cluster,
      ann,
      [inDev, true],
      [remove, true],
      [inProd, true],
      [
        {
          ...remove,
          namespace: 'prod',
        },
        false,
      ],
    );
  });

  it('applies a RoleBinding to each of its subjects and nobody else', () => {
    const cluster = {
      roles: [role('dev', 'reader', reader)],
      roleBindings: [
        roleBinding('dev', 'lost', 'Role lost', 'User ann'),
        roleBinding('dev', 'none', 'Role reader'),
        roleBinding('dev', 'read', 'Role reader', 'User bob', 'Group devs'),
      ],
    };
    expectDecisions("Rules 8 and 9: The last binding's second subject matches ann", cluster, ann, [
      inDev,
      true,
    ]);
    expectDecisions('Rule 8: No subject matches eve', cluster, user('eve'), [inDev, false]);
  });

  it('keeps same-named Roles in two namespaces separate', () => {
    const cluster = {
      roles: [role('prod', 'team', allow('list', 'jobs')), role('dev', 'team', reader)],
      roleBindings: ['prod', 'dev'].map((ns) => roleBinding(ns, 'team', 'Role team', 'User ann')),
    };
    expectDecisions(
      'Rule 14: Only the Role in dev allows getting Pods',
      cluster,
      ann,
      [inProd, false],
      [inDev, true],
    );
  });

  it('names a RoleBinding in the reason', () => {
    const cluster = {
      roles: [role('dev', 'reader', reader)],
      roleBindings: [roleBinding('dev', 'read', 'Role reader', 'User ann')],
    };
    const attributes = attributesFor(ann, inDev);
    attachRequest(cluster, attributes);
    expect(
      createAuthorizer(cluster).authorize(attributes).reason,
      'Rule 11. Compared: the reason that authorize returned',
    ).toBe('RBAC: allowed by RoleBinding "read/dev" of Role "reader" to User "ann"');
  });

  it('includes namespaced permissions when listing them and preventing escalation', () => {
    const authorizer = createAuthorizer({
      roles: [role('dev', 'reader', reader)],
      roleBindings: [roleBinding('dev', 'read', 'Role reader', 'User ann')],
    });
    const note =
      'Rule 13: ann may read Pods only in dev. This provided method calls your #grantsOf';
    const rulesIn = (namespace: string) =>
      model.formatRuleSet(authorizer.rulesFor(ann, namespace).resourceRules);
    expect(rulesIn('dev'), `${note}. Compared: the resourceRules of rulesFor`).toEqual(
      model.formatRuleSet([reader]),
    );
    expect(rulesIn('prod'), `${note}. Compared: the resourceRules of rulesFor`).toEqual([]);
    const wanted = [allow('get', 'pods secrets')];
    const missing = model.formatRuleSet(authorizer.missingRules(ann, 'dev', wanted));
    expect(missing, `${note}. Compared: the rules that missingRules returned`).toEqual(
      model.formatRuleSet([allow('get', 'secrets')]),
    );
  });
}
