import { expect, it } from 'vitest';
import { namesLike } from '#lifelike';
import { attachCalls } from '#suite';
import { createAuthorizer, createFastAuthorizer } from '../create-authorizer.ts';
import {
  allow,
  allowPath,
  ann,
  attributesFor,
  clusterRole,
  clusterRoleBinding,
  FakeLister,
  pathRequest,
  rbacGroup,
  request,
  user,
} from '../objects.ts';
import { authorizeAll } from './authorize-all.ts';

/** Returns numbered names: `team-0`, `team-1` and so on. */
function numberedNames(name: string, length: number): string[] {
  return Array.from({ length }, (_, i) => `${name}-${i}`);
}

/**
 * Tests ClusterRoleBindings and the reasons for decisions. `clusterRoleBinding` takes a name, a
 * role and subjects. `authorizeAll` returns whether each request is allowed, and the user `ann` is
 * in the group `devs`. Numbers such as "rule 8" refer to the exercise's brief.md.
 */
export function testBindings(): void {
  const reader = allow('get list', 'pods');
  const get = request('get', 'pods', { namespace: 'dev' });
  const remove = request('delete', 'pods', { namespace: 'dev' });

  it("grants a ClusterRole's rules everywhere through a ClusterRoleBinding", () => {
    const cluster = {
      clusterRoles: [clusterRole('view', reader)],
      clusterRoleBindings: [clusterRoleBinding('all', 'ClusterRole view', 'User ann')],
    };
    const inProd = request('get', 'pods', { namespace: 'prod' });
    const allowed = authorizeAll(cluster, ann, get, inProd, request('list', 'pods'), remove);
    const message = 'rules 8 and 10: get in dev, get in prod, list all, delete';
    expect(allowed, message).toEqual([true, true, true, false]);
  });

  it("grants a role only to its binding's subjects", () => {
    const cluster = {
      clusterRoles: [clusterRole('view', reader)],
      clusterRoleBindings: [clusterRoleBinding('all', 'ClusterRole view', 'User bob', 'Group ops')],
    };
    expect(authorizeAll(cluster, ann, get), 'rule 8: ann, in devs').toEqual([false]);
    expect(authorizeAll(cluster, user('bob'), get), 'rule 8: bob').toEqual([true]);
    expect(authorizeAll(cluster, user('eve', 'ops'), get), 'rule 8: eve, in ops').toEqual([true]);
  });

  it('allows a request if any rule in any role does', () => {
    const cluster = {
      clusterRoles: [
        clusterRole('a', allow('delete', 'jobs'), allow('list', 'jobs')),
        clusterRole('b', allow('get', 'secrets'), reader),
        clusterRole('c', allow('list', 'nodes')),
      ],
      clusterRoleBindings: [
        clusterRoleBinding('one', 'ClusterRole a', 'User ann'),
        clusterRoleBinding('two', 'ClusterRole b', 'Group devs'),
        clusterRoleBinding('three', 'ClusterRole c', 'User ann'),
      ],
    };
    expect(authorizeAll(cluster, ann, get), 'rule 10: the last rule of the second role').toEqual([
      true,
    ]);
  });

  it('handles a user with a dozen roles', () => {
    const missing = numberedNames('lost', 12);
    const cluster = {
      clusterRoles: [clusterRole('view', reader)],
      clusterRoleBindings: [...missing, 'view'].map((each) =>
        clusterRoleBinding(each, `ClusterRole ${each}`, 'User ann'),
      ),
    };
    expect(authorizeAll(cluster, ann, get), 'rule 10: the last of 13 roles').toEqual([true]);
  });

  it('checks every binding, subject, group and rule, even the last of many', () => {
    const rules = numberedNames('things', 30).map((each) => allow('get', each));
    const others = numberedNames('User user', 30);
    const cluster = {
      clusterRoles: [clusterRole('view', ...rules, reader)],
      clusterRoleBindings: [
        ...numberedNames('other', 110).map((each) => clusterRoleBinding(each, 'ClusterRole view')),
        clusterRoleBinding('last', 'ClusterRole view', ...others, 'Group devs'),
      ],
    };
    attachCalls(() => [
      `authorize(ann gets a Pod)
  The last of 111 ClusterRoleBindings grants the ClusterRole view to 31 subjects.
  The last subject is the Group devs, which is the last of ann's 31 groups.
  The last of view's 31 rules allows the request.`,
    ]);
    const userWithManyGroups = user('ann', ...numberedNames('team', 30), 'devs');
    expect(authorizeAll(cluster, userWithManyGroups, get), 'rules 8 and 10').toEqual([true]);
  });

  it('uses a role and a binding for as long as the listers return them', () => {
    const terminating = {
      deletionTimestamp: '2026-01-01T00:00:00Z',
      finalizers: ['example.com/keep'],
    };
    const binding = clusterRoleBinding('all', 'ClusterRole view', 'User ann');
    const cluster = {
      clusterRoles: [{ metadata: { name: 'view', ...terminating }, rules: [reader] }],
      clusterRoleBindings: [{ ...binding, metadata: { name: 'all', ...terminating } }],
    };
    expect(authorizeAll(cluster, ann, get), 'rules 8 and 9: both are being deleted').toEqual([
      true,
    ]);
  });

  it('uses the rules of an aggregated role', () => {
    const aggregationRule = { clusterRoleSelectors: [{ matchLabels: { to: 'view' } }] };
    const cluster = {
      clusterRoles: [{ aggregationRule, ...clusterRole('view', reader) }],
      clusterRoleBindings: [clusterRoleBinding('all', 'ClusterRole view', 'User ann')],
    };
    expect(authorizeAll(cluster, ann, get), 'rule 10: view has an aggregationRule').toEqual([true]);
  });

  it("doesn't combine rules: a single rule must allow the whole request", () => {
    const cluster = {
      clusterRoles: [
        clusterRole('a', allow('delete', 'jobs'), allow('list', 'nodes'), reader),
        clusterRole('b', allow('delete', 'secrets')),
      ],
      clusterRoleBindings: [
        clusterRoleBinding('one', 'ClusterRole a', 'User ann'),
        clusterRoleBinding('two', 'ClusterRole b', 'User ann'),
      ],
    };
    expect(authorizeAll(cluster, ann, remove), 'rule 10: delete jobs, get pods').toEqual([false]);
  });

  it('grants nothing for a missing role, but still uses the other bindings', () => {
    const cluster = {
      clusterRoles: [clusterRole('bare'), clusterRole('view', reader)],
      clusterRoleBindings: [
        clusterRoleBinding('one', 'ClusterRole lost', 'User ann'),
        clusterRoleBinding('two', 'ClusterRole bare', 'User ann'),
        clusterRoleBinding('three', 'ClusterRole view', 'User ann'),
      ],
    };
    expect(authorizeAll(cluster, ann, get, remove), 'rule 9: get, delete').toEqual([true, false]);
  });

  it("doesn't confuse roles with similar names", () => {
    const [, ...similarNames] = namesLike('view');
    const cluster = {
      clusterRoles: similarNames.map((name) => clusterRole(name, reader)),
      clusterRoleBindings: [clusterRoleBinding('one', 'ClusterRole view', 'User ann')],
    };
    expect(
      authorizeAll(cluster, ann, get),
      `rule 9: no view, but ${similarNames.join(', ')}`,
    ).toEqual([false]);
  });

  it('treats missing arrays as empty', () => {
    const { roleRef, metadata } = clusterRoleBinding('one', 'ClusterRole view');
    const cluster = {
      clusterRoles: [{ metadata: { name: 'bare' } }, clusterRole('view', reader)],
      clusterRoleBindings: [
        { roleRef, metadata },
        clusterRoleBinding('two', 'ClusterRole bare', 'User ann'),
      ],
    };
    expect(authorizeAll(cluster, ann, get), 'rules 8 and 9: no subjects; no rules').toEqual([
      false,
    ]);
  });

  it('allows non-resource paths through a ClusterRoleBinding', () => {
    const cluster = {
      clusterRoles: [clusterRole('health', allowPath('get', '/healthz'))],
      clusterRoleBindings: [clusterRoleBinding('health', 'ClusterRole health', 'Group devs')],
    };
    const allowed = authorizeAll(
      cluster,
      ann,
      pathRequest('get', '/healthz'),
      pathRequest('get', '/metrics'),
    );
    expect(allowed, 'rule 10: /healthz, /metrics').toEqual([true, false]);
  });

  it('gives no group special treatment, not even system:masters', () => {
    const masters = user('root', 'system:masters');
    expect(authorizeAll({}, masters, get), 'rule 10: nothing is bound').toEqual([false]);
  });

  it('gives no user or role special treatment, whatever its name', () => {
    const cluster = {
      clusterRoles: [clusterRole('cluster-admin', reader)],
      clusterRoleBindings: [
        clusterRoleBinding('all', 'ClusterRole cluster-admin', 'Group system:unauthenticated'),
      ],
    };
    const anonymous = user('system:anonymous', 'system:unauthenticated');
    const message =
      'rule 10: get and delete by system:anonymous. Here, cluster-admin can only read';
    expect(authorizeAll(cluster, anonymous, get, remove), message).toEqual([true, false]);
  });

  it('handles a user whose groups change between requests', () => {
    const authorizer = createFastAuthorizer({
      clusterRoles: [clusterRole('view', reader)],
      clusterRoleBindings: [clusterRoleBinding('all', 'ClusterRole view', 'Group devs')],
    });
    attachCalls(() => [
      'authorize(ann, in the group devs, gets a Pod)\n  A ClusterRoleBinding allows this for the Group devs.',
      'authorize(ann, in the group ops, gets a Pod)',
    ]);
    const allowed = [ann, user('ann', 'ops')].map(
      (caller) => authorizer.authorize(attributesFor(caller, get)).allowed,
    );
    expect(allowed, 'rule 8: ann in devs, then ann in ops').toEqual([true, false]);
  });

  it('names the allowing binding and its first matching subject in the reason', () => {
    const authorizer = createAuthorizer({
      clusterRoles: [clusterRole('a', allow('list', 'jobs')), clusterRole('view', reader)],
      clusterRoleBindings: [
        clusterRoleBinding('one', 'ClusterRole a', 'User ann'),
        clusterRoleBinding('two', 'ClusterRole view', 'User bob', 'Group devs', 'User ann'),
      ],
    });
    expect(authorizer.authorize(attributesFor(ann, get)).reason, 'rules 8 and 11').toBe(
      'RBAC: allowed by ClusterRoleBinding "two" of ClusterRole "view" to Group "devs"',
    );
  });

  it('names the missing role in the reason for a denial', () => {
    const missing = {
      clusterRoleBindings: [clusterRoleBinding('one', 'ClusterRole lost', 'User ann')],
    };
    expect(createAuthorizer(missing).authorize(attributesFor(ann, get)), 'rules 9 and 11').toEqual({
      allowed: false,
      reason: `RBAC: clusterrole.${rbacGroup} "lost" not found`,
    });
    const others = {
      clusterRoleBindings: [clusterRoleBinding('one', 'ClusterRole lost', 'User bob')],
    };
    expect(
      createAuthorizer(others).authorize(attributesFor(ann, get)),
      "rule 11: bob's binding",
    ).toEqual({
      allowed: false,
      reason: '',
    });
  });

  it('sees a changed role on the next request', () => {
    const clusterRoles = new FakeLister([clusterRole('view', reader)]);
    const clusterRoleBindings = new FakeLister([
      clusterRoleBinding('all', 'ClusterRole view', 'User ann'),
    ]);
    const authorizer = createAuthorizer({}, { clusterRoles, clusterRoleBindings });
    const isAllowed = () => authorizer.authorize(attributesFor(ann, get)).allowed;
    expect(isAllowed(), 'before').toBe(true);
    clusterRoles.setItems(clusterRole('view', allow('list', 'pods')));
    expect(isAllowed(), 'rule 12: get was removed from the role').toBe(false);
    clusterRoles.setItems(clusterRole('view', reader));
    expect(isAllowed(), 'rule 12: get was added back').toBe(true);
    clusterRoles.setItems();
    expect(isAllowed(), 'rule 12: the role was deleted').toBe(false);
    clusterRoles.setItems(clusterRole('view', reader));
    clusterRoleBindings.setItems();
    expect(isAllowed(), 'rule 12: unbound').toBe(false);
  });
}
