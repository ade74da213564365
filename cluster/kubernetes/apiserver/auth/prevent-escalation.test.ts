import type { PolicyRule } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import { testAccess } from '../../../client/fake-access.ts';
import { loadReferences } from '../../../client/load-references.ts';
import { ApiFront } from '../../http/api-front.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
const apiGroup = 'rbac.authorization.k8s.io';
const apiVersion = `${apiGroup}/v1`;
const everywhere = `/apis/${apiVersion}`;
const here = `${everywhere}/namespaces/default`;
const guest = { kind: 'User', name: 'guest', apiGroup };

const pods = (...verbs: string[]): PolicyRule => ({ verbs, apiGroups: [''], resources: ['pods'] });
const about = (verb: string, resource: string, ...resourceNames: string[]): PolicyRule => ({
  verbs: [verb],
  apiGroups: [apiGroup],
  resources: [resource],
  ...(resourceNames.length > 0 && { resourceNames }),
});
const binding = (name: string, kind: string, role: string) => {
  return { metadata: { name }, roleRef: { apiGroup, kind, name: role }, subjects: [guest] };
};
const role = (name: string, ...rules: PolicyRule[]) => ({ metadata: { name }, rules });

/** What the apiserver says to somebody who wants to give this away. */
const refusal = (what: string, ...rights: string[]) =>
  `${what} is forbidden: user "guest" (groups=["system:authenticated"]) is attempting to grant RBAC permissions not currently held:\n${rights.join('\n')}`;

describe('a user who can only write roles and bindings', () => {
  let test: TestCluster;
  let front: ApiFront;

  beforeEach(() => {
    test = new TestCluster(parts, testAccess);
    front = new ApiFront(test.cluster.apiserver, {});
    const resources = ['roles', 'rolebindings', 'clusterroles', 'clusterrolebindings'];
    grant('writer', { verbs: ['create', 'update', 'patch'], apiGroups: [apiGroup], resources });
  });

  /** Gives the guest rights everywhere. */
  function grant(name: string, ...rules: PolicyRule[]): void {
    test.you.create('clusterroles', { metadata: { name }, rules });
    const roleRef = { apiGroup, kind: 'ClusterRole', name };
    test.you.create('clusterrolebindings', { metadata: { name }, roleRef, subjects: [guest] });
    test.pass(1);
  }

  function send(method: string, url: string, object: object, type = 'application/json') {
    const headers = { authorization: ['Bearer guest'], 'content-type': [type] };
    const { status, body } = front.answer({ method, url, headers, body: JSON.stringify(object) });
    return { status, message: JSON.parse(body).message as string | undefined };
  }

  it('cannot bind cluster-admin to themselves, not even in one namespace', () => {
    const rights = [
      '{APIGroups:["*"], Resources:["*"], Verbs:["*"]}',
      '{NonResourceURLs:["*"], Verbs:["*"]}',
    ];
    const wish = binding('me', 'ClusterRole', 'cluster-admin');
    expect(send('POST', `${here}/rolebindings`, wish)).toEqual({
      status: 403,
      message: refusal(`rolebindings.${apiGroup} "me"`, ...rights),
    });
    for (const url of [
      `${everywhere}/clusterrolebindings`,
      `${everywhere}/clusterrolebindings?dryRun=All`,
    ])
      expect(send('POST', url, wish)).toEqual({
        status: 403,
        message: refusal(`clusterrolebindings.${apiGroup} "me"`, ...rights),
      });
  });

  it('cannot write a role with more rights than their own, in whatever way', () => {
    const wish = role('reader', pods('get', 'list'), about('create', 'roles'));
    const refused = {
      status: 403,
      message: refusal(
        `roles.${apiGroup} "reader"`,
        '{APIGroups:[""], Resources:["pods"], Verbs:["get" "list"]}',
      ),
    };
    expect(send('POST', `${here}/roles`, wish)).toEqual(refused);
    const apply = `${here}/roles/reader?fieldManager=me`;
    expect(
      send('PATCH', apply, { apiVersion, kind: 'Role', ...wish }, 'application/apply-patch+yaml'),
    ).toEqual(refused);
    expect(send('POST', `${here}/roles`, { ...wish, rules: [] }).status).toBe(201);
    expect(send('PUT', `${here}/roles/reader`, wish)).toEqual(refused);
    const patch = { rules: wish.rules };
    expect(send('PATCH', `${here}/roles/reader`, patch, 'application/merge-patch+json')).toEqual(
      refused,
    );
  });

  it('can give what they have, where they have it', () => {
    test.you.create('roles', { metadata: { name: 'looks' }, rules: [pods('get')] });
    test.you.create('rolebindings', binding('looks', 'Role', 'looks'));
    test.pass(1);
    expect(send('POST', `${here}/roles`, role('copy', pods('get'))).status).toBe(201);
    expect(send('POST', `${here}/rolebindings`, binding('copy', 'Role', 'looks')).status).toBe(201);
    const wide = role('copy', pods('get'));
    expect(send('POST', `${everywhere}/clusterroles`, wide).status).toBe(403);
  });

  it('can write any role with the verb escalate, and bind those that the verb bind names', () => {
    grant('binder', about('bind', 'clusterroles', 'view'));
    const bind = (name: string) =>
      send('POST', `${here}/rolebindings`, binding(name, 'ClusterRole', name)).status;
    expect([bind('view'), bind('edit')]).toEqual([201, 403]);
    expect(send('POST', `${here}/roles`, role('any', pods('*'))).status).toBe(403);
    grant('escalator', about('escalate', 'roles'));
    expect(send('POST', `${here}/roles`, role('any', pods('*'))).status).toBe(201);
  });

  it('can leave a role with more rights as it is, and let the garbage collector at it, but not label it', () => {
    const stored = test.you.create('roles', { metadata: { name: 'strong' }, rules: [pods('*')] });
    const put = (metadata: object) =>
      send('PUT', `${here}/roles/strong`, {
        ...stored,
        apiVersion,
        kind: 'Role',
        metadata: { ...stored.metadata, ...metadata },
      }).status;
    expect([put({}), put({ labels: { a: 'b' } }), put({ finalizers: ['a.b/c'] })]).toEqual([
      200, 403, 200,
    ]);
  });

  it('cannot have a role gather the rules of others, which needs the rights of an admin', () => {
    const aggregationRule = { clusterRoleSelectors: [{ matchLabels: { a: 'b' } }] };
    const url = `${everywhere}/clusterroles`;
    const wish = { ...role('all'), aggregationRule };
    expect(send('POST', url, wish)).toEqual({
      status: 403,
      message: `clusterroles.${apiGroup} "all" is forbidden: must have cluster-admin privileges to use the aggregationRule`,
    });
    test.you.create('clusterroles', wish);
    expect(send('PUT', `${url}/all`, role('all')).status).toBe(403);
    test.you.create('clusterrolebindings', binding('admin', 'ClusterRole', 'cluster-admin'));
    test.pass(1);
    expect(send('PUT', `${url}/all`, role('all')).status).toBe(200);
  });

  it('hears which role does not exist, and which of their own roles are gone', () => {
    expect(send('POST', `${here}/rolebindings`, binding('a', 'Role', 'ghost'))).toEqual({
      status: 404,
      message: `roles.${apiGroup} "ghost" not found`,
    });
    test.you.create('clusterrolebindings', binding('lost', 'ClusterRole', 'lost'));
    test.pass(1);
    expect(send('POST', `${here}/roles`, role('a', pods('get'))).message).toMatch(
      /Verbs:\["get"\]\}; resolution errors: \[clusterroles\.rbac\.authorization\.k8s\.io "lost" not found\]$/,
    );
  });
});
