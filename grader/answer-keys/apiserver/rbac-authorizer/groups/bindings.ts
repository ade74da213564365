import { expect, it } from 'vitest';
import { namesLike } from '#lifelike';
import { attachCalls } from '#suite';
import { authorizer, makeQuickAuthorizer } from '../authorizer.ts';
import {
  allow,
  allowPath,
  ann,
  bindAll,
  by,
  clusterRole,
  rbacGroup,
  request,
  Shelf,
  user,
  visit,
} from '../objects.ts';
import { answers } from './answers.ts';

/** `team-0`, `team-1` and so on. */
function countUp(name: string, length: number): string[] {
  return Array.from({ length }, (_, i) => `${name}-${i}`);
}

/** Rules 8 to 12. */
export function bindings(): void {
  const reader = allow('get list', 'pods');
  const get = request('get', 'pods', { namespace: 'dev' });
  const remove = request('delete', 'pods', { namespace: 'dev' });

  it("grants a ClusterRole's rules everywhere through a ClusterRoleBinding", () => {
    const world = {
      clusterRoles: [clusterRole('view', reader)],
      clusterRoleBindings: [bindAll('all', 'ClusterRole view', 'User ann')],
    };
    const inProd = request('get', 'pods', { namespace: 'prod' });
    const got = answers(world, ann, get, inProd, request('list', 'pods'), remove);
    const what = 'rules 8 and 10: get in dev, get in prod, list all, delete';
    expect(got, what).toEqual([true, true, true, false]);
  });

  it("grants a role only to its binding's subjects", () => {
    const world = {
      clusterRoles: [clusterRole('view', reader)],
      clusterRoleBindings: [bindAll('all', 'ClusterRole view', 'User bob', 'Group ops')],
    };
    expect(answers(world, ann, get), 'rule 8: ann, in devs').toEqual([false]);
    expect(answers(world, user('bob'), get), 'rule 8: bob').toEqual([true]);
    expect(answers(world, user('eve', 'ops'), get), 'rule 8: eve, in ops').toEqual([true]);
  });

  it('allows a request if any rule in any role does', () => {
    const world = {
      clusterRoles: [
        clusterRole('a', allow('delete', 'jobs'), allow('list', 'jobs')),
        clusterRole('b', allow('get', 'secrets'), reader),
        clusterRole('c', allow('list', 'nodes')),
      ],
      clusterRoleBindings: [
        bindAll('one', 'ClusterRole a', 'User ann'),
        bindAll('two', 'ClusterRole b', 'Group devs'),
        bindAll('three', 'ClusterRole c', 'User ann'),
      ],
    };
    expect(answers(world, ann, get), 'rule 10: the last rule of the second role').toEqual([true]);
  });

  it('handles a user with a dozen roles', () => {
    const lost = countUp('lost', 12);
    const world = {
      clusterRoles: [clusterRole('view', reader)],
      clusterRoleBindings: [...lost, 'view'].map((each) =>
        bindAll(each, `ClusterRole ${each}`, 'User ann'),
      ),
    };
    expect(answers(world, ann, get), 'rule 10: the last of 13 roles').toEqual([true]);
  });

  it('checks every binding, subject, group and rule, even the last of many', () => {
    const rules = countUp('things', 30).map((each) => allow('get', each));
    const others = countUp('User user', 30);
    const world = {
      clusterRoles: [clusterRole('view', ...rules, reader)],
      clusterRoleBindings: [
        ...countUp('other', 110).map((each) => bindAll(each, 'ClusterRole view')),
        bindAll('last', 'ClusterRole view', ...others, 'Group devs'),
      ],
    };
    attachCalls(() => [
      `authorize(ann gets a Pod)
  The last of 111 ClusterRoleBindings grants the ClusterRole view to 31 subjects.
  The last subject is the Group devs, which is the last of ann's 31 groups.
  The last of view's 31 rules allows the request.`,
    ]);
    const busy = user('ann', ...countUp('team', 30), 'devs');
    expect(answers(world, busy, get), 'rules 8 and 10').toEqual([true]);
  });

  it('uses a role and a binding for as long as the listers return them', () => {
    const leaving = { deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: ['example.com/keep'] };
    const binding = bindAll('all', 'ClusterRole view', 'User ann');
    const world = {
      clusterRoles: [{ metadata: { name: 'view', ...leaving }, rules: [reader] }],
      clusterRoleBindings: [{ ...binding, metadata: { name: 'all', ...leaving } }],
    };
    expect(answers(world, ann, get), 'rules 8 and 9: both are being deleted').toEqual([true]);
  });

  it('uses the rules of an aggregated role', () => {
    const aggregationRule = { clusterRoleSelectors: [{ matchLabels: { to: 'view' } }] };
    const world = {
      clusterRoles: [{ aggregationRule, ...clusterRole('view', reader) }],
      clusterRoleBindings: [bindAll('all', 'ClusterRole view', 'User ann')],
    };
    expect(answers(world, ann, get), 'rule 10: view has an aggregationRule').toEqual([true]);
  });

  it("doesn't combine rules: a single rule must allow the whole request", () => {
    const world = {
      clusterRoles: [
        clusterRole('a', allow('delete', 'jobs'), allow('list', 'nodes'), reader),
        clusterRole('b', allow('delete', 'secrets')),
      ],
      clusterRoleBindings: [
        bindAll('one', 'ClusterRole a', 'User ann'),
        bindAll('two', 'ClusterRole b', 'User ann'),
      ],
    };
    expect(answers(world, ann, remove), 'rule 10: delete jobs, get pods').toEqual([false]);
  });

  it('grants nothing for a missing role, but still uses the other bindings', () => {
    const world = {
      clusterRoles: [clusterRole('bare'), clusterRole('view', reader)],
      clusterRoleBindings: [
        bindAll('one', 'ClusterRole lost', 'User ann'),
        bindAll('two', 'ClusterRole bare', 'User ann'),
        bindAll('three', 'ClusterRole view', 'User ann'),
      ],
    };
    expect(answers(world, ann, get, remove), 'rule 9: get, delete').toEqual([true, false]);
  });

  it("doesn't confuse roles with similar names", () => {
    const [, ...like] = namesLike('view');
    const world = {
      clusterRoles: like.map((name) => clusterRole(name, reader)),
      clusterRoleBindings: [bindAll('one', 'ClusterRole view', 'User ann')],
    };
    expect(answers(world, ann, get), `rule 9: no view, but ${like.join(', ')}`).toEqual([false]);
  });

  it('treats missing arrays as empty', () => {
    const { roleRef, metadata } = bindAll('one', 'ClusterRole view');
    const world = {
      clusterRoles: [{ metadata: { name: 'bare' } }, clusterRole('view', reader)],
      clusterRoleBindings: [{ roleRef, metadata }, bindAll('two', 'ClusterRole bare', 'User ann')],
    };
    expect(answers(world, ann, get), 'rules 8 and 9: no subjects; no rules').toEqual([false]);
  });

  it('allows non-resource paths through a ClusterRoleBinding', () => {
    const world = {
      clusterRoles: [clusterRole('health', allowPath('get', '/healthz'))],
      clusterRoleBindings: [bindAll('health', 'ClusterRole health', 'Group devs')],
    };
    const got = answers(world, ann, visit('get', '/healthz'), visit('get', '/metrics'));
    expect(got, 'rule 10: /healthz, /metrics').toEqual([true, false]);
  });

  it('gives no group special treatment, not even system:masters', () => {
    const masters = user('root', 'system:masters');
    expect(answers({}, masters, get), 'rule 10: nothing is bound').toEqual([false]);
  });

  it('gives no user or role special treatment, whatever its name', () => {
    const world = {
      clusterRoles: [clusterRole('cluster-admin', reader)],
      clusterRoleBindings: [
        bindAll('all', 'ClusterRole cluster-admin', 'Group system:unauthenticated'),
      ],
    };
    const anonymous = user('system:anonymous', 'system:unauthenticated');
    const what = 'rule 10: get and delete by system:anonymous. Here, cluster-admin can only read';
    expect(answers(world, anonymous, get, remove), what).toEqual([true, false]);
  });

  it('handles a user whose groups change between requests', () => {
    const graded = makeQuickAuthorizer({
      clusterRoles: [clusterRole('view', reader)],
      clusterRoleBindings: [bindAll('all', 'ClusterRole view', 'Group devs')],
    });
    attachCalls(() => [
      'authorize(ann, in the group devs, gets a Pod)\n  A ClusterRoleBinding allows this for the Group devs.',
      'authorize(ann, in the group ops, gets a Pod)',
    ]);
    const got = [ann, user('ann', 'ops')].map((who) => graded.authorize(by(who, get)).allowed);
    expect(got, 'rule 8: ann in devs, then ann in ops').toEqual([true, false]);
  });

  it('names the allowing binding and its first matching subject in the reason', () => {
    const graded = authorizer({
      clusterRoles: [clusterRole('a', allow('list', 'jobs')), clusterRole('view', reader)],
      clusterRoleBindings: [
        bindAll('one', 'ClusterRole a', 'User ann'),
        bindAll('two', 'ClusterRole view', 'User bob', 'Group devs', 'User ann'),
      ],
    });
    expect(graded.authorize(by(ann, get)).reason, 'rules 8 and 11').toBe(
      'RBAC: allowed by ClusterRoleBinding "two" of ClusterRole "view" to Group "devs"',
    );
  });

  it('names the missing role in the reason for a denial', () => {
    const lost = { clusterRoleBindings: [bindAll('one', 'ClusterRole lost', 'User ann')] };
    expect(authorizer(lost).authorize(by(ann, get)), 'rules 9 and 11').toEqual({
      allowed: false,
      reason: `RBAC: clusterrole.${rbacGroup} "lost" not found`,
    });
    const others = { clusterRoleBindings: [bindAll('one', 'ClusterRole lost', 'User bob')] };
    expect(authorizer(others).authorize(by(ann, get)), "rule 11: bob's binding").toEqual({
      allowed: false,
      reason: '',
    });
  });

  it('sees a changed role on the next request', () => {
    const clusterRoles = new Shelf([clusterRole('view', reader)]);
    const clusterRoleBindings = new Shelf([bindAll('all', 'ClusterRole view', 'User ann')]);
    const graded = authorizer({}, { clusterRoles, clusterRoleBindings });
    const may = () => graded.authorize(by(ann, get)).allowed;
    expect(may(), 'before').toBe(true);
    clusterRoles.hold(clusterRole('view', allow('list', 'pods')));
    expect(may(), 'rule 12: get was removed from the role').toBe(false);
    clusterRoles.hold(clusterRole('view', reader));
    expect(may(), 'rule 12: get was added back').toBe(true);
    clusterRoles.hold();
    expect(may(), 'rule 12: the role was deleted').toBe(false);
    clusterRoles.hold(clusterRole('view', reader));
    clusterRoleBindings.hold();
    expect(may(), 'rule 12: unbound').toBe(false);
  });
}
