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
import { authorizer } from './authorizer.ts';

/** The list of one's own rules. */
export function whatMayIDo(): void {
  const read = allow('get list', 'pods');
  const health = allowPath('get', '/healthz');

  /** What rulesFor lists, as texts. */
  function rulesOf({ resourceRules, nonResourceRules }: SubjectRulesReviewStatus) {
    return {
      resources: model.formatRuleSet(resourceRules),
      paths: model.formatRuleSet(nonResourceRules),
    };
  }

  it('nothing is bound: nothing is listed', () => {
    const expected = { resourceRules: [], nonResourceRules: [], incomplete: false };
    expect(authorizer({}).rulesFor(ann, 'dev')).toEqual(expected);
  });

  it('rules of the namespace and of the whole cluster are listed', () => {
    const cluster = {
      roles: [role('dev', 'a', read, allow('create', 'jobs', { apiGroups: ['batch'] }))],
      clusterRoles: [clusterRole('b', allow('get', 'nodes', { resourceNames: ['n1'] }))],
      roleBindings: [roleBinding('dev', 'one', 'Role a', 'User ann')],
      clusterRoleBindings: [clusterRoleBinding('two', 'ClusterRole b', 'Group devs')],
    };
    const graded = authorizer(cluster);
    const node = "verbs: get, apiGroups: '', resources: nodes, resourceNames: n1";
    expect(rulesOf(graded.rulesFor(ann, 'dev')), 'in dev').toEqual({
      resources: [
        'verbs: create, apiGroups: batch, resources: jobs',
        "verbs: get list, apiGroups: '', resources: pods",
        node,
      ],
      paths: [],
    });
    const inProd = rulesOf(graded.rulesFor(ann, 'prod'));
    expect(inProd, 'in prod').toEqual({ resources: [node], paths: [] });
    const nowhere = rulesOf(graded.rulesFor(ann, ''));
    expect(nowhere, "for ''").toEqual({ resources: [node], paths: [] });
    const bob = rulesOf(graded.rulesFor(user('bob'), 'dev'));
    expect(bob, 'for bob').toEqual({ resources: [], paths: [] });
  });

  it('paths have a list of their own', () => {
    const cluster = {
      clusterRoles: [clusterRole('a', health, read)],
      clusterRoleBindings: [clusterRoleBinding('one', 'ClusterRole a', 'User ann')],
    };
    expect(rulesOf(authorizer(cluster).rulesFor(ann, 'dev'))).toEqual({
      resources: ["verbs: get list, apiGroups: '', resources: pods"],
      paths: ['verbs: get, nonResourceURLs: /healthz'],
    });
  });

  it('a rule with both is in both lists, each with its own parts', () => {
    const both = { ...read, nonResourceURLs: ['/healthz'], resourceNames: [] };
    const cluster = {
      clusterRoles: [clusterRole('a', both)],
      roleBindings: [roleBinding('dev', 'one', 'ClusterRole a', 'User ann')],
    };
    expect(rulesOf(authorizer(cluster).rulesFor(ann, 'dev'))).toEqual({
      resources: ["verbs: get list, apiGroups: '', resources: pods"],
      paths: ['verbs: get list, nonResourceURLs: /healthz'],
    });
  });

  it('a rule about nothing is in neither list', () => {
    const empty = { verbs: ['get'], apiGroups: [''], resources: [], nonResourceURLs: [] };
    const cluster = {
      clusterRoles: [clusterRole('a', empty, { verbs: ['get'] })],
      clusterRoleBindings: [clusterRoleBinding('one', 'ClusterRole a', 'User ann')],
    };
    const status = authorizer(cluster).rulesFor(ann, 'dev');
    const lengths = [status.resourceRules.length, status.nonResourceRules.length];
    expect(lengths, 'resources and nonResourceURLs are empty').toEqual([0, 0]);
  });

  it('problems are told, and the rest is listed', () => {
    const cluster = {
      clusterRoles: [clusterRole('a', read)],
      clusterRoleBindings: [clusterRoleBinding('one', 'ClusterRole a', 'User ann')],
      roleBindings: [
        roleBinding('dev', 'two', 'Role lost', 'User ann'),
        roleBinding('dev', 'three', 'Role lost', 'Group devs'),
      ],
    };
    const status = authorizer(cluster).rulesFor(ann, 'dev');
    const resources = ["verbs: get list, apiGroups: '', resources: pods"];
    expect(rulesOf(status)).toEqual({ resources, paths: [] });
    expect(status.evaluationError).toBe(`role.${rbacGroup} "lost" not found`);
    expect(status.incomplete).toBe(false);
  });
}

/** What one may hand on. */
export function granting(): void {
  /** What owned rules leave uncovered of the wanted ones, as rules in one order. */
  function left(owned: PolicyRule[], wanted: PolicyRule[]): string[] {
    return model.formatRuleSet(uncoveredRules(owned, wanted));
  }
  const piece = (verb: string, resource: string) =>
    `verbs: ${verb}, apiGroups: '', resources: ${resource}`;

  it('what one has is covered, in whatever portions', () => {
    const owned = [allow('get', 'pods jobs'), allow('list', 'pods'), allow('list', 'jobs')];
    expect(left(owned, [allow('get list', 'jobs pods')])).toEqual([]);
    expect(left([allow('get list', 'jobs pods')], owned)).toEqual([]);
    expect(left([], []), 'nothing is wanted').toEqual([]);
  });

  it('what one lacks is told in smallest pieces', () => {
    const owned = [allow('get', 'pods')];
    expect(left(owned, [allow('get list', 'pods jobs')])).toEqual([
      piece('get', 'jobs'),
      piece('list', 'jobs'),
      piece('list', 'pods'),
    ]);
    const wanted = [allow('get', 'pods', { apiGroups: ['', 'apps'] }), allowPath('get', '/a /b')];
    expect(left([], wanted), 'groups and URLs').toEqual([
      piece('get', 'pods'),
      'verbs: get, apiGroups: apps, resources: pods',
      'verbs: get, nonResourceURLs: /a',
      'verbs: get, nonResourceURLs: /b',
    ]);
  });

  it('the pieces are rules', () => {
    const named = { ...allow('get', 'pods'), resourceNames: ['web'] };
    expect(uncoveredRules([], [named]), 'with a name').toEqual([named]);
    const whole = allow('get', 'pods');
    expect(uncoveredRules([], [whole]), 'without names').toEqual([whole]);
    const path = { verbs: ['get'], nonResourceURLs: ['/a'] };
    expect(uncoveredRules([], [path]), 'without other parts').toEqual([path]);
  });

  it('a rule about nothing has no pieces', () => {
    const verbs = ['get'];
    const wanted = [{ verbs, resources: ['pods'] }, { verbs, apiGroups: [''] }, allow('', 'pods')];
    expect(left([], wanted), 'no groups, no resources, no verbs').toEqual([]);
  });

  it('a rule with both is cut into both; names belong to resources', () => {
    const wanted = { ...allow('get', 'pods', { resourceNames: ['web'] }), nonResourceURLs: ['/a'] };
    expect(left([], [wanted])).toEqual([
      `${piece('get', 'pods')}, resourceNames: web`,
      'verbs: get, nonResourceURLs: /a',
    ]);
  });

  it('a * covers all, but all do not make a *', () => {
    const star = allow('*', 'pods');
    expect(left([star], [allow('get *', 'pods')]), 'the verb *').toEqual([]);
    const verbs = 'get list watch create update patch delete deletecollection';
    expect(left([allow(verbs, 'pods')], [star]), 'many verbs').toEqual([piece('*', 'pods')]);
    const group = allow('get', '*', { apiGroups: ['*'] });
    expect(left([group], [allow('get', 'pods/log'), group]), 'group').toEqual([]);
    expect(left([allow('get', '*')], [group]), "'' and the group *").toEqual([
      'verbs: get, apiGroups: *, resources: *',
    ]);
    expect(left([allow('get', 'pods pods/log')], [allow('get', '*')])).toEqual([piece('get', '*')]);
  });

  it('*/scale covers each scale and itself', () => {
    const owned = [allow('get', '*/scale')];
    expect(left(owned, [allow('get', 'jobs/scale */scale')])).toEqual([]);
    expect(left(owned, [allow('get', 'jobs * jobs/status')])).toEqual([
      piece('get', '*'),
      piece('get', 'jobs'),
      piece('get', 'jobs/status'),
    ]);
    expect(left([allow('get', 'jobs/scale')], owned)).toEqual([piece('get', '*/scale')]);
  });

  it('any name covers some names, some names not any name', () => {
    const any = allow('get', 'pods');
    const named = allow('get', 'pods', { resourceNames: ['web', 'db'] });
    expect(left([any], [named])).toEqual([]);
    expect(left([named], [any])).toEqual([piece('get', 'pods')]);
    const other = allow('get', 'pods', { resourceNames: ['db', 'api'] });
    expect(left([named], [other])).toEqual([`${piece('get', 'pods')}, resourceNames: api`]);
  });

  it('the empty name is one name, not any name', () => {
    const any = allow('get', 'pods');
    const empty = allow('get', 'pods', { resourceNames: [''] });
    expect(left([empty], [any]), '[""] does not cover all names').toEqual([piece('get', 'pods')]);
    expect(uncoveredRules([], [empty]), '[""] is a list of names').toEqual([empty]);
    expect(left([any], [empty]), 'any name covers this one').toEqual([]);
  });

  it('URLs cover URLs as they cover paths', () => {
    const owned = [allowPath('get', '/a/*')];
    expect(left(owned, [allowPath('get', '/a/b /a/* /a/b/*')])).toEqual([]);
    expect(left(owned, [allowPath('get', '/a /a* *')])).toEqual([
      'verbs: get, nonResourceURLs: *',
      'verbs: get, nonResourceURLs: /a',
      'verbs: get, nonResourceURLs: /a*',
    ]);
    expect(left([allowPath('*', '*')], [allowPath('get *', '* /a')])).toEqual([]);
  });

  it('nobody can give away what they do not have in that namespace', () => {
    const graded = authorizer({
      roles: [role('dev', 'a', allow('get', 'pods'))],
      clusterRoles: [clusterRole('b', allow('get', 'nodes'))],
      roleBindings: [roleBinding('dev', 'one', 'Role a', 'User ann')],
      clusterRoleBindings: [clusterRoleBinding('two', 'ClusterRole b', 'User ann')],
    });
    const wanted = [allow('get', 'pods nodes secrets')];
    const missing = (namespace: string) =>
      model.formatRuleSet(graded.missingRules(ann, namespace, wanted));
    const secrets = piece('get', 'secrets');
    expect(missing('dev'), 'in dev').toEqual([secrets]);
    const pods = piece('get', 'pods');
    expect(missing('prod'), 'in prod').toEqual([pods, secrets]);
    expect(missing(''), 'for the whole cluster').toEqual([pods, secrets]);
  });

  it('system:masters may give anything', () => {
    const graded = authorizer({});
    const wanted = [allow('*', '*', { apiGroups: ['*'] })];
    expect(graded.missingRules(user('root', 'system:masters'), '', wanted)).toEqual([]);
    const named = model.formatRuleSet(graded.missingRules(user('system:masters'), '', wanted));
    expect(named, 'a user of that name is not in the group').toHaveLength(1);
  });
}
