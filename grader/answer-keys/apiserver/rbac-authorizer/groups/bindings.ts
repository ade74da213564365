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
  request,
  user,
} from '../objects.ts';
import { allowedField, expectDecisions } from './expect-decisions.ts';

/** Returns numbered names: `team-0`, `team-1` and so on. */
function numberedNames(name: string, length: number): string[] {
  return Array.from({ length }, (_, i) => `${name}-${i}`);
}

/**
 * Tests ClusterRoleBindings and the reasons for decisions. `clusterRoleBinding` takes a name, a
 * role and subjects. `expectDecisions` checks whether requests are allowed, and the user `ann` is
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
    expectDecisions(
      "Rules 8 to 10: ann's role lets her get and list Pods everywhere, and nothing else",
      cluster,
      ann,
      [get, true],
      [inProd, true],
      [request('list', 'pods'), true],
      [remove, false],
    );
  });

  it("grants a role only to its binding's subjects", () => {
    const cluster = {
      clusterRoles: [clusterRole('view', reader)],
      clusterRoleBindings: [clusterRoleBinding('all', 'ClusterRole view', 'User bob', 'Group ops')],
    };
    expectDecisions('Rule 8: Neither subject matches ann', cluster, ann, [get, false]);
    expectDecisions('Rule 8: The first subject matches bob', cluster, user('bob'), [get, true]);
    expectDecisions('Rule 8: The second subject matches eve', cluster, user('eve', 'ops'), [
      get,
      true,
    ]);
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
    expectDecisions(
      "Rule 10: All three bindings apply to ann, and b's last rule allows the request",
      cluster,
      ann,
      [get, true],
    );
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
    const { allowed } = createAuthorizer(cluster).authorize(attributesFor(userWithManyGroups, get));
    expect(allowed, `Rules 8 and 10. ${allowedField}`).toBe(true);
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
    expectDecisions(
      'Rules 8 and 9: The role and the binding have a deletionTimestamp, but still exist',
      cluster,
      ann,
      [get, true],
    );
  });

  it('uses the rules of an aggregated role', () => {
    const aggregationRule = { clusterRoleSelectors: [{ matchLabels: { to: 'view' } }] };
    const cluster = {
      clusterRoles: [{ aggregationRule, ...clusterRole('view', reader) }],
      clusterRoleBindings: [clusterRoleBinding('all', 'ClusterRole view', 'User ann')],
    };
    expectDecisions('Rule 10: view has an aggregationRule as well as its rules', cluster, ann, [
      get,
      true,
    ]);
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
    expectDecisions(
      'Rule 10: No rule has both the verb delete and the resource pods',
      cluster,
      ann,
      [remove, false],
    );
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
    expectDecisions(
      "Rule 9: The role lost doesn't exist and bare has no rules, so only view's rule counts",
      cluster,
      ann,
      [get, true],
      [remove, false],
    );
  });

  it('handles a user with a dozen roles', () => {
    const missing = numberedNames('lost', 12);
    const cluster = {
      clusterRoles: [clusterRole('view', reader)],
      clusterRoleBindings: [...missing, 'view'].map((each) =>
        clusterRoleBinding(each, `ClusterRole ${each}`, 'User ann'),
      ),
    };
    expectDecisions(
      "Rules 10 and 9: ann has 13 bindings. Only the last one's role exists, and it allows the request",
      cluster,
      ann,
      [get, true],
    );
  });

  it("doesn't confuse roles with similar names", () => {
    const [, ...similarNames] = namesLike('view');
    const cluster = {
      clusterRoles: similarNames.map((name) => clusterRole(name, reader)),
      clusterRoleBindings: [clusterRoleBinding('one', 'ClusterRole view', 'User ann')],
    };
    expectDecisions('Rule 9: No role is named exactly view', cluster, ann, [get, false]);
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
    expectDecisions(
      'Rules 8 and 9: The first binding has no subjects field, and bare has no rules field',
      cluster,
      ann,
      [get, false],
    );
  });

  it('allows non-resource paths through a ClusterRoleBinding', () => {
    const cluster = {
      clusterRoles: [clusterRole('health', allowPath('get', '/healthz'))],
      clusterRoleBindings: [clusterRoleBinding('health', 'ClusterRole health', 'Group devs')],
    };
    expectDecisions(
      "Rule 10: ann's role allows /healthz and no other path",
      cluster,
      ann,
      [pathRequest('get', '/healthz'), true],
      [pathRequest('get', '/metrics'), false],
    );
  });

  it('gives no group special treatment, not even system:masters', () => {
    const masters = user('root', 'system:masters');
    expectDecisions('Rule 10: There are no roles or bindings', {}, masters, [get, false]);
  });

  it('gives no user or role special treatment, whatever its name', () => {
    const cluster = {
      clusterRoles: [clusterRole('cluster-admin', reader)],
      clusterRoleBindings: [
        clusterRoleBinding('all', 'ClusterRole cluster-admin', 'Group system:unauthenticated'),
      ],
    };
    const anonymous = user('system:anonymous', 'system:unauthenticated');
    expectDecisions(
      'Rule 10: The binding applies, and here cluster-admin can only get and list Pods',
      cluster,
      anonymous,
      [get, true],
      [remove, false],
    );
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
    expect(
      allowed,
      'Rule 8: The binding is for the group devs, and ann is in it only for the first request. Compared: whether each of the two requests was allowed',
    ).toEqual([true, false]);
  });

  it('sees a changed role on the next request', () => {
    const clusterRoles = new FakeLister([clusterRole('view', reader)]);
    const clusterRoleBindings = new FakeLister([
      clusterRoleBinding('all', 'ClusterRole view', 'User ann'),
    ]);
    const authorizer = createAuthorizer({}, { clusterRoles, clusterRoleBindings });
    const expectAllowed = (note: string) =>
      expect(authorizer.authorize(attributesFor(ann, get)).allowed, `${note}. ${allowedField}`);
    expectAllowed('Rule 10: ann is bound to a role that lets her get Pods').toBe(true);
    clusterRoles.setItems(clusterRole('view', allow('list', 'pods')));
    expectAllowed(
      'Rule 12: The verb get was removed from the role after the previous request',
    ).toBe(false);
    clusterRoles.setItems(clusterRole('view', reader));
    expectAllowed('Rule 12: The verb get was added back after the previous request').toBe(true);
    clusterRoles.setItems();
    expectAllowed('Rule 12: The role was deleted after the previous request').toBe(false);
    clusterRoles.setItems(clusterRole('view', reader));
    clusterRoleBindings.setItems();
    expectAllowed('Rule 12: The binding was deleted after the previous request').toBe(false);
  });
}
