import fc from 'fast-check';
import { expect, it } from 'vitest';
import { attachCalls, batch } from '#suite';
import { createAuthorizer, createFastAuthorizer } from '../create-authorizer.ts';
import { formatCluster, formatRequest } from '../format-objects.ts';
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
import * as random from '../random-clusters.ts';
import { authorizeAll } from './authorize-all.ts';

/**
 * Tests Roles and RoleBindings, which apply only in their namespace. `roleBinding` takes a
 * namespace, a name, a role and subjects. `authorizeAll` returns whether each request is allowed,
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
    expect(authorizeAll(cluster, ann, inDev, inProd), 'rule 13: dev, prod').toEqual([true, false]);
    const inNextDev = request('get', 'pods', { namespace: 'dev-2' });
    const inDe = request('get', 'pods', { namespace: 'de' });
    expect(authorizeAll(cluster, ann, inNextDev, inDe), 'rule 13: dev-2, de').toEqual([
      false,
      false,
    ]);
  });

  it('sees a change in a namespace on the next request', () => {
    const roles = new FakeLister([role('dev', 'reader', reader)]);
    const roleBindings = new FakeLister([roleBinding('dev', 'read', 'Role reader', 'User ann')]);
    const authorizer = createAuthorizer({}, { roles, roleBindings });
    const isAllowed = () => authorizer.authorize(attributesFor(ann, inDev)).allowed;
    expect(isAllowed(), 'before').toBe(true);
    roles.setItems(role('dev', 'reader', allow('list', 'pods')));
    expect(isAllowed(), 'rule 12: get was removed from the Role').toBe(false);
    roles.setItems(role('dev', 'reader', reader));
    expect(isAllowed(), 'rule 12: get was added back to the Role').toBe(true);
    roles.setItems();
    expect(isAllowed(), 'rule 12: the Role was deleted').toBe(false);
    roles.setItems(role('dev', 'reader', reader));
    roleBindings.setItems();
    expect(isAllowed(), 'rule 12: unbound').toBe(false);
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
    const decisions = authorizeAll(
      cluster,
      ann,
      everywhere,
      nodes,
      dev,
      pathRequest('get', '/healthz'),
    );
    const message = 'rule 13: all Pods, Nodes, the list of Namespaces named dev, a path';
    expect(decisions, message).toEqual([false, false, false, false]);
  });

  it('takes the namespace from the request, not from its resource or user', () => {
    const cluster = {
      roles: [role('dev', 'all', allow('*', '*'))],
      roleBindings: [roleBinding('dev', 'ci', 'Role all', 'ServiceAccount dev/ci')],
    };
    const dev = request('get', 'namespaces', { namespace: 'dev', name: 'dev' });
    const decisions = authorizeAll(cluster, user('system:serviceaccount:dev:ci'), dev, everywhere);
    const message = 'rule 13: an account in dev gets the Namespace dev and lists all Pods';
    expect(decisions, message).toEqual([true, false]);
  });

  it("applies a RoleBinding's ClusterRole only in that namespace", () => {
    const cluster = {
      clusterRoles: [clusterRole('view', reader)],
      roleBindings: [roleBinding('dev', 'read', 'ClusterRole view', 'User ann')],
    };
    expect(authorizeAll(cluster, ann, inDev, inProd), 'rule 14: dev, prod').toEqual([true, false]);
  });

  it('distinguishes a Role from a ClusterRole with the same name', () => {
    const cluster = {
      roles: [role('dev', 'same', reader)],
      clusterRoles: [clusterRole('same', allow('delete', 'pods'))],
      roleBindings: [roleBinding('dev', 'one', 'ClusterRole same', 'User ann')],
    };
    const remove = request('delete', 'pods', { namespace: 'dev' });
    expect(authorizeAll(cluster, ann, inDev, remove), 'rule 14: get, delete').toEqual([
      false,
      true,
    ]);
    const asRole = {
      ...cluster,
      roleBindings: [roleBinding('dev', 'one', 'Role same', 'User ann')],
    };
    expect(authorizeAll(asRole, ann, inDev, remove), 'rule 14: get, delete').toEqual([true, false]);
    const second = roleBinding('dev', 'two', 'Role same', 'User ann');
    const both = { ...cluster, roleBindings: [...cluster.roleBindings, second] };
    expect(authorizeAll(both, ann, inDev, remove), 'rule 14: both are bound').toEqual([true, true]);
  });

  it("doesn't use a Role from another namespace", () => {
    const cluster = {
      roles: ['prod', 'default', 'dev2', 'de'].map((ns) => role(ns, 'reader', reader)),
      clusterRoles: [clusterRole('reader', reader)],
      roleBindings: [roleBinding('dev', 'read', 'Role reader', 'User ann')],
    };
    expect(authorizeAll(cluster, ann, inDev, inProd), 'rule 14: dev, prod').toEqual([false, false]);
  });

  it('finds no role for a roleRef of any other kind', () => {
    const cluster = {
      roles: [role('dev', 'reader', reader)],
      clusterRoles: [clusterRole('reader', reader)],
      roleBindings: [roleBinding('dev', 'read', 'Team reader', 'User ann')],
    };
    expect(authorizeAll(cluster, ann, inDev), 'rule 14: the kind Team').toEqual([false]);
  });

  it("doesn't let a ClusterRoleBinding grant a Role", () => {
    const cluster = {
      roles: ['dev', 'default'].map((ns) => role(ns, 'reader', reader)),
      clusterRoles: [clusterRole('reader', reader)],
      clusterRoleBindings: [clusterRoleBinding('all', 'Role reader', 'User ann')],
    };
    expect(authorizeAll(cluster, ann, inDev, everywhere), 'rule 14').toEqual([false, false]);
  });

  it('adds namespaced permissions to cluster-wide ones', () => {
    const cluster = {
      roles: [role('dev', 'cleaner', allow('delete', 'pods'))],
      clusterRoles: [clusterRole('view', reader)],
      roleBindings: [roleBinding('dev', 'ann', 'Role cleaner', 'User ann')],
      clusterRoleBindings: [clusterRoleBinding('ann', 'ClusterRole view', 'Group devs')],
    };
    const remove = request('delete', 'pods', { namespace: 'dev' });
    const decisions = authorizeAll(cluster, ann, inDev, remove, inProd, {
      ...remove,
      namespace: 'prod',
    });
    const message = 'rules 10 and 13: get and delete in dev, get and delete in prod';
    expect(decisions, message).toEqual([true, true, true, false]);
  });

  it("defaults a service account's namespace to the binding's", () => {
    const cluster = {
      roles: [role('dev', 'reader', reader)],
      roleBindings: [roleBinding('dev', 'read', 'Role reader', 'ServiceAccount ci')],
    };
    const account = (ns: string) => user(`system:serviceaccount:${ns}:ci`);
    expect(authorizeAll(cluster, account('dev'), inDev), 'rule 7: dev/ci').toEqual([true]);
    expect(authorizeAll(cluster, account('prod'), inDev), 'rule 7: prod/ci').toEqual([false]);
  });

  it('ignores a service account with no namespace in a ClusterRoleBinding', () => {
    const cluster = {
      clusterRoles: [clusterRole('view', reader)],
      clusterRoleBindings: [clusterRoleBinding('all', 'ClusterRole view', 'ServiceAccount ci')],
    };
    expect(
      authorizeAll(cluster, user('system:serviceaccount:dev:ci'), inDev),
      'rule 7: dev/ci sends a request in dev',
    ).toEqual([false]);
  });

  it("defaults a service account's namespace to the binding's, even with a ClusterRole", () => {
    const cluster = {
      clusterRoles: [clusterRole('view', reader)],
      roleBindings: [roleBinding('dev', 'read', 'ClusterRole view', 'ServiceAccount ci')],
    };
    expect(
      authorizeAll(cluster, user('system:serviceaccount:dev:ci'), inDev),
      'rules 7 and 14',
    ).toEqual([true]);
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
    expect(authorizeAll(cluster, ann, inDev), 'rules 8 and 9: ann, in devs').toEqual([true]);
    expect(authorizeAll(cluster, user('eve'), inDev), 'rule 8: eve').toEqual([false]);
  });

  it('keeps same-named Roles in two namespaces separate', () => {
    const cluster = {
      roles: [role('prod', 'team', allow('list', 'jobs')), role('dev', 'team', reader)],
      roleBindings: ['prod', 'dev'].map((ns) => roleBinding(ns, 'team', 'Role team', 'User ann')),
    };
    expect(
      authorizeAll(cluster, ann, inProd, inDev),
      'rule 14: get a Pod in prod, and in dev',
    ).toEqual([false, true]);
  });

  it('names a RoleBinding in the reason', () => {
    const authorizer = createAuthorizer({
      roles: [role('dev', 'reader', reader)],
      roleBindings: [roleBinding('dev', 'read', 'Role reader', 'User ann')],
    });
    expect(authorizer.authorize(attributesFor(ann, inDev)).reason, 'rule 11').toBe(
      'RBAC: allowed by RoleBinding "read/dev" of Role "reader" to User "ann"',
    );
  });

  it('grants permissions to a service account from another namespace', () => {
    const cluster = {
      roles: [role('dev', 'reader', reader)],
      roleBindings: [roleBinding('dev', 'read', 'Role reader', 'ServiceAccount prod/ci')],
    };
    const account = user('system:serviceaccount:prod:ci');
    expect(authorizeAll(cluster, account, inDev, inProd), 'rule 13: dev, prod').toEqual([
      true,
      false,
    ]);
  });

  it('includes namespaced permissions when listing them and preventing escalation', () => {
    const authorizer = createAuthorizer({
      roles: [role('dev', 'reader', reader)],
      roleBindings: [roleBinding('dev', 'read', 'Role reader', 'User ann')],
    });
    const rulesIn = (namespace: string) =>
      model.formatRuleSet(authorizer.rulesFor(ann, namespace).resourceRules);
    expect(rulesIn('dev'), 'rule 13: in dev').toEqual(model.formatRuleSet([reader]));
    expect(rulesIn('prod'), 'rule 13: in prod').toEqual([]);
    const wanted = [allow('get', 'pods secrets')];
    const missing = model.formatRuleSet(authorizer.missingRules(ann, 'dev', wanted));
    expect(missing, 'rule 13: what ann lacks in dev').toEqual(
      model.formatRuleSet([allow('get', 'secrets')]),
    );
  });

  it('agrees with a full list of grants for random clusters', () => {
    const property = fc.property(random.clusters, random.requests, (cluster, requests) => {
      const authorizer = createFastAuthorizer(cluster);
      attachCalls(() => requests.map((attributes) => `authorize(${formatRequest(attributes)})`));
      const outcomes = batch(
        authorizer,
        requests.map((attributes) => ['authorize', attributes]),
      );
      for (const [i, attributes] of requests.entries()) {
        const outcome = outcomes[i]!;
        if ('error' in outcome) throw outcome.error;
        const { allowed } = outcome.value as { allowed: boolean };
        const why = `${formatCluster(cluster)}\n${formatRequest(attributes)}\nallowed`;
        expect(allowed, why).toBe(model.isAllowed(cluster, attributes));
      }
    });
    fc.assert(property, { numRuns: 25 });
  });
}
