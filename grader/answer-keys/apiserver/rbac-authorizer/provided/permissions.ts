// Tests RBAC code that learners get ready-made. `allow` and `allowPath` build rules from
// space-separated lists, and the user `ann` is in the group `devs`.
import type { PolicyRule, SubjectRulesReviewStatus } from 'course/kit';
import { expect, it } from 'vitest';
import * as model from '../model.ts';
import {
  allow,
  allowPath,
  ann,
  clusterRole,
  clusterRoleBinding,
  rbacGroup,
  role,
  roleBinding,
  user,
} from '../objects.ts';
import { uncoveredRules } from '../reference.ts';
import { createReferenceAuthorizer } from './reference-authorizer.ts';

/** Tests `rulesFor`, which lists a user's permissions. */
export function testRulesFor(): void {
  const read = allow('get list', 'pods');
  const health = allowPath('get', '/healthz');

  /** Formats the result of `rulesFor` as sorted strings. */
  function rulesOf({ resourceRules, nonResourceRules }: SubjectRulesReviewStatus) {
    return {
      resources: model.formatRuleSet(resourceRules),
      paths: model.formatRuleSet(nonResourceRules),
    };
  }

  it('lists nothing if there are no bindings', () => {
    const expected = { resourceRules: [], nonResourceRules: [], incomplete: false };
    expect(createReferenceAuthorizer({}).rulesFor(ann, 'dev')).toEqual(expected);
  });

  it('lists both namespaced and cluster-wide rules', () => {
    const cluster = {
      roles: [role('dev', 'a', read, allow('create', 'jobs', { apiGroups: ['batch'] }))],
      clusterRoles: [clusterRole('b', allow('get', 'nodes', { resourceNames: ['n1'] }))],
      roleBindings: [roleBinding('dev', 'one', 'Role a', 'User ann')],
      clusterRoleBindings: [clusterRoleBinding('two', 'ClusterRole b', 'Group devs')],
    };
    const authorizer = createReferenceAuthorizer(cluster);
    const node = "verbs: get, apiGroups: '', resources: nodes, resourceNames: n1";
    expect(rulesOf(authorizer.rulesFor(ann, 'dev')), 'in dev').toEqual({
      resources: [
        'verbs: create, apiGroups: batch, resources: jobs',
        "verbs: get list, apiGroups: '', resources: pods",
        node,
      ],
      paths: [],
    });
    const inProd = rulesOf(authorizer.rulesFor(ann, 'prod'));
    expect(inProd, 'in prod').toEqual({ resources: [node], paths: [] });
    const clusterWide = rulesOf(authorizer.rulesFor(ann, ''));
    expect(clusterWide, "for ''").toEqual({ resources: [node], paths: [] });
    const bob = rulesOf(authorizer.rulesFor(user('bob'), 'dev'));
    expect(bob, 'for bob').toEqual({ resources: [], paths: [] });
  });

  it('lists non-resource rules separately', () => {
    const cluster = {
      clusterRoles: [clusterRole('a', health, read)],
      clusterRoleBindings: [clusterRoleBinding('one', 'ClusterRole a', 'User ann')],
    };
    expect(rulesOf(createReferenceAuthorizer(cluster).rulesFor(ann, 'dev'))).toEqual({
      resources: ["verbs: get list, apiGroups: '', resources: pods"],
      paths: ['verbs: get, nonResourceURLs: /healthz'],
    });
  });

  it('splits a rule with resources and paths between the two lists', () => {
    const both = { ...read, nonResourceURLs: ['/healthz'], resourceNames: [] };
    const cluster = {
      clusterRoles: [clusterRole('a', both)],
      roleBindings: [roleBinding('dev', 'one', 'ClusterRole a', 'User ann')],
    };
    expect(rulesOf(createReferenceAuthorizer(cluster).rulesFor(ann, 'dev'))).toEqual({
      resources: ["verbs: get list, apiGroups: '', resources: pods"],
      paths: ['verbs: get list, nonResourceURLs: /healthz'],
    });
  });

  it('omits a rule that has no resources or paths', () => {
    const empty = { verbs: ['get'], apiGroups: [''], resources: [], nonResourceURLs: [] };
    const cluster = {
      clusterRoles: [clusterRole('a', empty, { verbs: ['get'] })],
      clusterRoleBindings: [clusterRoleBinding('one', 'ClusterRole a', 'User ann')],
    };
    const status = createReferenceAuthorizer(cluster).rulesFor(ann, 'dev');
    const lengths = [status.resourceRules.length, status.nonResourceRules.length];
    expect(lengths, 'resources and nonResourceURLs are empty').toEqual([0, 0]);
  });

  it('reports a missing role and still lists the other rules', () => {
    const cluster = {
      clusterRoles: [clusterRole('a', read)],
      clusterRoleBindings: [clusterRoleBinding('one', 'ClusterRole a', 'User ann')],
      roleBindings: [
        roleBinding('dev', 'two', 'Role lost', 'User ann'),
        roleBinding('dev', 'three', 'Role lost', 'Group devs'),
      ],
    };
    const status = createReferenceAuthorizer(cluster).rulesFor(ann, 'dev');
    const resources = ["verbs: get list, apiGroups: '', resources: pods"];
    expect(rulesOf(status)).toEqual({ resources, paths: [] });
    expect(status.evaluationError).toBe(`role.${rbacGroup} "lost" not found`);
    expect(status.incomplete).toBe(false);
  });
}

/** Tests the checks that stop users from granting permissions they don't have. */
export function testEscalation(): void {
  /** Returns the wanted permissions that `owned` doesn't cover, as sorted strings. */
  function uncovered(owned: PolicyRule[], wanted: PolicyRule[]): string[] {
    return model.formatRuleSet(uncoveredRules(owned, wanted));
  }
  const permission = (verb: string, resource: string) =>
    `verbs: ${verb}, apiGroups: '', resources: ${resource}`;

  it('covers owned permissions however they are split into rules', () => {
    const owned = [allow('get', 'pods jobs'), allow('list', 'pods'), allow('list', 'jobs')];
    expect(uncovered(owned, [allow('get list', 'jobs pods')])).toEqual([]);
    expect(uncovered([allow('get list', 'jobs pods')], owned)).toEqual([]);
    expect(uncovered([], []), 'nothing is wanted').toEqual([]);
  });

  it('reports each missing permission separately', () => {
    const owned = [allow('get', 'pods')];
    expect(uncovered(owned, [allow('get list', 'pods jobs')])).toEqual([
      permission('get', 'jobs'),
      permission('list', 'jobs'),
      permission('list', 'pods'),
    ]);
    const wanted = [allow('get', 'pods', { apiGroups: ['', 'apps'] }), allowPath('get', '/a /b')];
    expect(uncovered([], wanted), 'groups and URLs').toEqual([
      permission('get', 'pods'),
      'verbs: get, apiGroups: apps, resources: pods',
      'verbs: get, nonResourceURLs: /a',
      'verbs: get, nonResourceURLs: /b',
    ]);
  });

  it('returns the missing permissions as PolicyRules', () => {
    const named = { ...allow('get', 'pods'), resourceNames: ['web'] };
    expect(uncoveredRules([], [named]), 'with a name').toEqual([named]);
    const unnamed = allow('get', 'pods');
    expect(uncoveredRules([], [unnamed]), 'without names').toEqual([unnamed]);
    const path = { verbs: ['get'], nonResourceURLs: ['/a'] };
    expect(uncoveredRules([], [path]), 'without other fields').toEqual([path]);
  });

  it('ignores a rule that grants nothing', () => {
    const verbs = ['get'];
    const wanted = [{ verbs, resources: ['pods'] }, { verbs, apiGroups: [''] }, allow('', 'pods')];
    expect(uncovered([], wanted), 'no groups, no resources, no verbs').toEqual([]);
  });

  it('splits resources from paths, keeping resourceNames only for resources', () => {
    const wanted = { ...allow('get', 'pods', { resourceNames: ['web'] }), nonResourceURLs: ['/a'] };
    expect(uncovered([], [wanted])).toEqual([
      `${permission('get', 'pods')}, resourceNames: web`,
      'verbs: get, nonResourceURLs: /a',
    ]);
  });

  it('covers any value with *, but * only with *', () => {
    const star = allow('*', 'pods');
    expect(uncovered([star], [allow('get *', 'pods')]), 'the verb *').toEqual([]);
    const verbs = 'get list watch create update patch delete deletecollection';
    expect(uncovered([allow(verbs, 'pods')], [star]), 'many verbs').toEqual([
      permission('*', 'pods'),
    ]);
    const group = allow('get', '*', { apiGroups: ['*'] });
    expect(uncovered([group], [allow('get', 'pods/log'), group]), 'group').toEqual([]);
    expect(uncovered([allow('get', '*')], [group]), "'' and the group *").toEqual([
      'verbs: get, apiGroups: *, resources: *',
    ]);
    expect(uncovered([allow('get', 'pods pods/log')], [allow('get', '*')])).toEqual([
      permission('get', '*'),
    ]);
  });

  it('covers every scale subresource and */scale with */scale', () => {
    const owned = [allow('get', '*/scale')];
    expect(uncovered(owned, [allow('get', 'jobs/scale */scale')])).toEqual([]);
    expect(uncovered(owned, [allow('get', 'jobs * jobs/status')])).toEqual([
      permission('get', '*'),
      permission('get', 'jobs'),
      permission('get', 'jobs/status'),
    ]);
    expect(uncovered([allow('get', 'jobs/scale')], owned)).toEqual([permission('get', '*/scale')]);
  });

  it('covers a rule with resourceNames by one without, but not vice versa', () => {
    const any = allow('get', 'pods');
    const named = allow('get', 'pods', { resourceNames: ['web', 'db'] });
    expect(uncovered([any], [named])).toEqual([]);
    expect(uncovered([named], [any])).toEqual([permission('get', 'pods')]);
    const other = allow('get', 'pods', { resourceNames: ['db', 'api'] });
    expect(uncovered([named], [other])).toEqual([
      `${permission('get', 'pods')}, resourceNames: api`,
    ]);
  });

  it('treats the empty string as a name, not a wildcard', () => {
    const any = allow('get', 'pods');
    const empty = allow('get', 'pods', { resourceNames: [''] });
    expect(uncovered([empty], [any]), '[""] does not cover all names').toEqual([
      permission('get', 'pods'),
    ]);
    expect(uncoveredRules([], [empty]), '[""] is a list of names').toEqual([empty]);
    expect(uncovered([any], [empty]), 'any name covers this one').toEqual([]);
  });

  it('covers URLs the same way that it matches request paths', () => {
    const owned = [allowPath('get', '/a/*')];
    expect(uncovered(owned, [allowPath('get', '/a/b /a/* /a/b/*')])).toEqual([]);
    expect(uncovered(owned, [allowPath('get', '/a /a* *')])).toEqual([
      'verbs: get, nonResourceURLs: *',
      'verbs: get, nonResourceURLs: /a',
      'verbs: get, nonResourceURLs: /a*',
    ]);
    expect(uncovered([allowPath('*', '*')], [allowPath('get *', '* /a')])).toEqual([]);
  });

  it('reports the permissions that a user lacks in the given namespace', () => {
    const authorizer = createReferenceAuthorizer({
      roles: [role('dev', 'a', allow('get', 'pods'))],
      clusterRoles: [clusterRole('b', allow('get', 'nodes'))],
      roleBindings: [roleBinding('dev', 'one', 'Role a', 'User ann')],
      clusterRoleBindings: [clusterRoleBinding('two', 'ClusterRole b', 'User ann')],
    });
    const wanted = [allow('get', 'pods nodes secrets')];
    const missing = (namespace: string) =>
      model.formatRuleSet(authorizer.missingRules(ann, namespace, wanted));
    const secrets = permission('get', 'secrets');
    expect(missing('dev'), 'in dev').toEqual([secrets]);
    const pods = permission('get', 'pods');
    expect(missing('prod'), 'in prod').toEqual([pods, secrets]);
    expect(missing(''), 'for the whole cluster').toEqual([pods, secrets]);
  });

  it('lets members of system:masters grant anything', () => {
    const authorizer = createReferenceAuthorizer({});
    const wanted = [allow('*', '*', { apiGroups: ['*'] })];
    expect(authorizer.missingRules(user('root', 'system:masters'), '', wanted)).toEqual([]);
    const named = model.formatRuleSet(authorizer.missingRules(user('system:masters'), '', wanted));
    expect(named, 'a user of that name is not in the group').toHaveLength(1);
  });
}
