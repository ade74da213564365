import fc from 'fast-check';
import { expect, it } from 'vitest';
import { attachCalls, batch } from '#suite';
import { authorizer, makeQuickAuthorizer } from '../authorizer.ts';
import * as model from '../model.ts';
import {
  allow,
  allowPath,
  ann,
  bind,
  bindAll,
  by,
  clusterRole,
  request,
  role,
  Shelf,
  user,
  visit,
} from '../objects.ts';
import * as random from '../random-clusters.ts';
import { told, toldRequest } from '../sentences.ts';
import { answers } from './answers.ts';

/** Rules 13 and 14. */
export function namespaces(): void {
  const reader = allow('get list', 'pods');
  const inDev = request('get', 'pods', { namespace: 'dev' });
  const inProd = request('get', 'pods', { namespace: 'prod' });
  const everywhere = request('list', 'pods');

  it('applies a RoleBinding in its own namespace', () => {
    const world = {
      roles: [role('dev', 'reader', reader)],
      roleBindings: [bind('dev', 'read', 'Role reader', 'User ann')],
    };
    expect(answers(world, ann, inDev, inProd), 'rule 13: dev, prod').toEqual([true, false]);
    const inNextDev = request('get', 'pods', { namespace: 'dev-2' });
    const inDe = request('get', 'pods', { namespace: 'de' });
    expect(answers(world, ann, inNextDev, inDe), 'rule 13: dev-2, de').toEqual([false, false]);
  });

  it('sees a change in a namespace on the next request', () => {
    const roles = new Shelf([role('dev', 'reader', reader)]);
    const roleBindings = new Shelf([bind('dev', 'read', 'Role reader', 'User ann')]);
    const graded = authorizer({}, { roles, roleBindings });
    const may = () => graded.authorize(by(ann, inDev)).allowed;
    expect(may(), 'before').toBe(true);
    roles.hold(role('dev', 'reader', allow('list', 'pods')));
    expect(may(), 'rule 12: get was removed from the Role').toBe(false);
    roles.hold(role('dev', 'reader', reader));
    expect(may(), 'rule 12: get was added back to the Role').toBe(true);
    roles.hold();
    expect(may(), 'rule 12: the Role was deleted').toBe(false);
    roles.hold(role('dev', 'reader', reader));
    roleBindings.hold();
    expect(may(), 'rule 12: unbound').toBe(false);
  });

  it('ignores RoleBindings for a request with no namespace', () => {
    const world = {
      clusterRoles: [clusterRole('all', allow('*', '*'), allowPath('*', '*'))],
      roleBindings: ['dev', 'default'].map((at) => bind(at, 'read', 'ClusterRole all', 'User ann')),
    };
    const nodes = request('list', 'nodes');
    const dev = request('list', 'namespaces', { name: 'dev' });
    const got = answers(world, ann, everywhere, nodes, dev, visit('get', '/healthz'));
    const what = 'rule 13: all Pods, Nodes, the list of Namespaces named dev, a path';
    expect(got, what).toEqual([false, false, false, false]);
  });

  it('takes the namespace from the request, not from its resource or user', () => {
    const world = {
      roles: [role('dev', 'all', allow('*', '*'))],
      roleBindings: [bind('dev', 'ci', 'Role all', 'ServiceAccount dev/ci')],
    };
    const dev = request('get', 'namespaces', { namespace: 'dev', name: 'dev' });
    const got = answers(world, user('system:serviceaccount:dev:ci'), dev, everywhere);
    const what = 'rule 13: an account in dev gets the Namespace dev and lists all Pods';
    expect(got, what).toEqual([true, false]);
  });

  it("applies a RoleBinding's ClusterRole only in that namespace", () => {
    const world = {
      clusterRoles: [clusterRole('view', reader)],
      roleBindings: [bind('dev', 'read', 'ClusterRole view', 'User ann')],
    };
    expect(answers(world, ann, inDev, inProd), 'rule 14: dev, prod').toEqual([true, false]);
  });

  it('distinguishes a Role from a ClusterRole with the same name', () => {
    const world = {
      roles: [role('dev', 'same', reader)],
      clusterRoles: [clusterRole('same', allow('delete', 'pods'))],
      roleBindings: [bind('dev', 'one', 'ClusterRole same', 'User ann')],
    };
    const remove = request('delete', 'pods', { namespace: 'dev' });
    expect(answers(world, ann, inDev, remove), 'rule 14: get, delete').toEqual([false, true]);
    const asRole = { ...world, roleBindings: [bind('dev', 'one', 'Role same', 'User ann')] };
    expect(answers(asRole, ann, inDev, remove), 'rule 14: get, delete').toEqual([true, false]);
    const second = bind('dev', 'two', 'Role same', 'User ann');
    const both = { ...world, roleBindings: [...world.roleBindings, second] };
    expect(answers(both, ann, inDev, remove), 'rule 14: both are bound').toEqual([true, true]);
  });

  it("doesn't use a Role from another namespace", () => {
    const world = {
      roles: ['prod', 'default', 'dev2', 'de'].map((at) => role(at, 'reader', reader)),
      clusterRoles: [clusterRole('reader', reader)],
      roleBindings: [bind('dev', 'read', 'Role reader', 'User ann')],
    };
    expect(answers(world, ann, inDev, inProd), 'rule 14: dev, prod').toEqual([false, false]);
  });

  it('finds no role for a roleRef of any other kind', () => {
    const world = {
      roles: [role('dev', 'reader', reader)],
      clusterRoles: [clusterRole('reader', reader)],
      roleBindings: [bind('dev', 'read', 'Team reader', 'User ann')],
    };
    expect(answers(world, ann, inDev), 'rule 14: the kind Team').toEqual([false]);
  });

  it("doesn't let a ClusterRoleBinding grant a Role", () => {
    const world = {
      roles: ['dev', 'default'].map((at) => role(at, 'reader', reader)),
      clusterRoles: [clusterRole('reader', reader)],
      clusterRoleBindings: [bindAll('all', 'Role reader', 'User ann')],
    };
    expect(answers(world, ann, inDev, everywhere), 'rule 14').toEqual([false, false]);
  });

  it('adds namespaced permissions to cluster-wide ones', () => {
    const world = {
      roles: [role('dev', 'cleaner', allow('delete', 'pods'))],
      clusterRoles: [clusterRole('view', reader)],
      roleBindings: [bind('dev', 'ann', 'Role cleaner', 'User ann')],
      clusterRoleBindings: [bindAll('ann', 'ClusterRole view', 'Group devs')],
    };
    const remove = request('delete', 'pods', { namespace: 'dev' });
    const got = answers(world, ann, inDev, remove, inProd, { ...remove, namespace: 'prod' });
    const what = 'rules 10 and 13: get and delete in dev, get and delete in prod';
    expect(got, what).toEqual([true, true, true, false]);
  });

  it("defaults a service account's namespace to the binding's", () => {
    const world = {
      roles: [role('dev', 'reader', reader)],
      roleBindings: [bind('dev', 'read', 'Role reader', 'ServiceAccount ci')],
    };
    const account = (at: string) => user(`system:serviceaccount:${at}:ci`);
    expect(answers(world, account('dev'), inDev), 'rule 7: dev/ci').toEqual([true]);
    expect(answers(world, account('prod'), inDev), 'rule 7: prod/ci').toEqual([false]);
  });

  it('ignores a service account with no namespace in a ClusterRoleBinding', () => {
    const world = {
      clusterRoles: [clusterRole('view', reader)],
      clusterRoleBindings: [bindAll('all', 'ClusterRole view', 'ServiceAccount ci')],
    };
    expect(
      answers(world, user('system:serviceaccount:dev:ci'), inDev),
      'rule 7: dev/ci sends a request in dev',
    ).toEqual([false]);
  });

  it("defaults a service account's namespace to the binding's, even with a ClusterRole", () => {
    const world = {
      clusterRoles: [clusterRole('view', reader)],
      roleBindings: [bind('dev', 'read', 'ClusterRole view', 'ServiceAccount ci')],
    };
    expect(answers(world, user('system:serviceaccount:dev:ci'), inDev), 'rules 7 and 14').toEqual([
      true,
    ]);
  });

  it('applies a RoleBinding to each of its subjects and nobody else', () => {
    const world = {
      roles: [role('dev', 'reader', reader)],
      roleBindings: [
        bind('dev', 'lost', 'Role lost', 'User ann'),
        bind('dev', 'none', 'Role reader'),
        bind('dev', 'read', 'Role reader', 'User bob', 'Group devs'),
      ],
    };
    expect(answers(world, ann, inDev), 'rules 8 and 9: ann, in devs').toEqual([true]);
    expect(answers(world, user('eve'), inDev), 'rule 8: eve').toEqual([false]);
  });

  it('keeps same-named Roles in two namespaces separate', () => {
    const world = {
      roles: [role('prod', 'team', allow('list', 'jobs')), role('dev', 'team', reader)],
      roleBindings: ['prod', 'dev'].map((at) => bind(at, 'team', 'Role team', 'User ann')),
    };
    expect(answers(world, ann, inProd, inDev), 'rule 14: get a Pod in prod, and in dev').toEqual([
      false,
      true,
    ]);
  });

  it('names a RoleBinding in the reason', () => {
    const graded = authorizer({
      roles: [role('dev', 'reader', reader)],
      roleBindings: [bind('dev', 'read', 'Role reader', 'User ann')],
    });
    expect(graded.authorize(by(ann, inDev)).reason, 'rule 11').toBe(
      'RBAC: allowed by RoleBinding "read/dev" of Role "reader" to User "ann"',
    );
  });

  it('grants permissions to a service account from another namespace', () => {
    const world = {
      roles: [role('dev', 'reader', reader)],
      roleBindings: [bind('dev', 'read', 'Role reader', 'ServiceAccount prod/ci')],
    };
    const account = user('system:serviceaccount:prod:ci');
    expect(answers(world, account, inDev, inProd), 'rule 13: dev, prod').toEqual([true, false]);
  });

  it('includes namespaced permissions when listing them and preventing escalation', () => {
    const graded = authorizer({
      roles: [role('dev', 'reader', reader)],
      roleBindings: [bind('dev', 'read', 'Role reader', 'User ann')],
    });
    const rights = (namespace: string) =>
      model.texts(graded.rulesFor(ann, namespace).resourceRules);
    expect(rights('dev'), 'rule 13: in dev').toEqual(model.texts([reader]));
    expect(rights('prod'), 'rule 13: in prod').toEqual([]);
    const wanted = [allow('get', 'pods secrets')];
    const missing = model.texts(graded.missingRules(ann, 'dev', wanted));
    expect(missing, 'rule 13: what ann lacks in dev').toEqual(
      model.texts([allow('get', 'secrets')]),
    );
  });

  it('agrees with a full list of grants for random clusters', () => {
    const property = fc.property(random.worlds, random.questions, (world, questions) => {
      const graded = makeQuickAuthorizer(world);
      attachCalls(() => questions.map((asked) => `authorize(${toldRequest(asked)})`));
      const outcomes = batch(
        graded,
        questions.map((asked) => ['authorize', asked]),
      );
      for (const [i, asked] of questions.entries()) {
        const outcome = outcomes[i]!;
        if ('error' in outcome) throw outcome.error;
        const { allowed } = outcome.value as { allowed: boolean };
        const why = `${told(world)}\n${toldRequest(asked)}\nallowed`;
        expect(allowed, why).toBe(model.allowed(world, asked));
      }
    });
    fc.assert(property, { numRuns: 25 });
  });
}
