import type { PolicyRule } from 'course/kit';
import { beforeEach, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { testAccess } from '../../../client/test-access.ts';
import { ApiFrontend } from '../../http/api-frontend.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
const apiGroup = 'rbac.authorization.k8s.io';
const apiVersion = `${apiGroup}/v1`;
const clusterUrl = `/apis/${apiVersion}`;
const namespaceUrl = `${clusterUrl}/namespaces/default`;
const guest = { kind: 'User', name: 'guest', apiGroup };

const podRule = (...verbs: string[]): PolicyRule => ({
  verbs,
  apiGroups: [''],
  resources: ['pods'],
});
const rbacRule = (verb: string, resource: string, ...resourceNames: string[]): PolicyRule => ({
  verbs: [verb],
  apiGroups: [apiGroup],
  resources: [resource],
  ...(resourceNames.length > 0 && { resourceNames }),
});
const binding = (name: string, kind: string, role: string) => {
  return { metadata: { name }, roleRef: { apiGroup, kind, name: role }, subjects: [guest] };
};
const role = (name: string, ...rules: PolicyRule[]) => ({ metadata: { name }, rules });

/** Builds the apiserver's error message for an attempt to grant these permissions. */
const escalationMessage = (objectLabel: string, ...permissions: string[]) =>
  `${objectLabel} is forbidden: user "guest" (groups=["system:authenticated"]) is attempting to grant RBAC permissions not currently held:\n${permissions.join('\n')}`;

describe('a user who can only write roles and bindings', () => {
  let test: TestCluster;
  let front: ApiFrontend;

  beforeEach(() => {
    test = new TestCluster(parts, testAccess);
    front = new ApiFrontend(test.cluster.apiserver, {});
    const resources = ['roles', 'rolebindings', 'clusterroles', 'clusterrolebindings'];
    grant('writer', { verbs: ['create', 'update', 'patch'], apiGroups: [apiGroup], resources });
  });

  /** Grants the guest user cluster-wide permissions. */
  function grant(name: string, ...rules: PolicyRule[]): void {
    test.you.create('clusterroles', { metadata: { name }, rules });
    const roleRef = { apiGroup, kind: 'ClusterRole', name };
    test.you.create('clusterrolebindings', { metadata: { name }, roleRef, subjects: [guest] });
    test.advance(1);
  }

  function send(method: string, url: string, object: object, type = 'application/json') {
    const headers = { authorization: ['Bearer guest'], 'content-type': [type] };
    const { status, body } = front.handle({ method, url, headers, body: JSON.stringify(object) });
    return { status, message: JSON.parse(body).message as string | undefined };
  }

  it('cannot bind cluster-admin to themselves, even in a single namespace', () => {
    const permissions = [
      '{APIGroups:["*"], Resources:["*"], Verbs:["*"]}',
      '{NonResourceURLs:["*"], Verbs:["*"]}',
    ];
    const manifest = binding('me', 'ClusterRole', 'cluster-admin');
    expect(send('POST', `${namespaceUrl}/rolebindings`, manifest)).toEqual({
      status: 403,
      message: escalationMessage(`rolebindings.${apiGroup} "me"`, ...permissions),
    });
    for (const url of [
      `${clusterUrl}/clusterrolebindings`,
      `${clusterUrl}/clusterrolebindings?dryRun=All`,
    ])
      expect(send('POST', url, manifest)).toEqual({
        status: 403,
        message: escalationMessage(`clusterrolebindings.${apiGroup} "me"`, ...permissions),
      });
  });

  it('cannot create, apply, update or patch a role with permissions they lack', () => {
    const manifest = role('reader', podRule('get', 'list'), rbacRule('create', 'roles'));
    const denied = {
      status: 403,
      message: escalationMessage(
        `roles.${apiGroup} "reader"`,
        '{APIGroups:[""], Resources:["pods"], Verbs:["get" "list"]}',
      ),
    };
    expect(send('POST', `${namespaceUrl}/roles`, manifest)).toEqual(denied);
    const applyUrl = `${namespaceUrl}/roles/reader?fieldManager=me`;
    expect(
      send(
        'PATCH',
        applyUrl,
        { apiVersion, kind: 'Role', ...manifest },
        'application/apply-patch+yaml',
      ),
    ).toEqual(denied);
    expect(send('POST', `${namespaceUrl}/roles`, { ...manifest, rules: [] }).status).toBe(201);
    expect(send('PUT', `${namespaceUrl}/roles/reader`, manifest)).toEqual(denied);
    const patch = { rules: manifest.rules };
    expect(
      send('PATCH', `${namespaceUrl}/roles/reader`, patch, 'application/merge-patch+json'),
    ).toEqual(denied);
  });

  it('can grant their own permissions, but only in the namespace where they have them', () => {
    test.you.create('roles', { metadata: { name: 'looks' }, rules: [podRule('get')] });
    test.you.create('rolebindings', binding('looks', 'Role', 'looks'));
    test.advance(1);
    expect(send('POST', `${namespaceUrl}/roles`, role('copy', podRule('get'))).status).toBe(201);
    expect(
      send('POST', `${namespaceUrl}/rolebindings`, binding('copy', 'Role', 'looks')).status,
    ).toBe(201);
    const clusterRole = role('copy', podRule('get'));
    expect(send('POST', `${clusterUrl}/clusterroles`, clusterRole).status).toBe(403);
  });

  it('can write any role with the escalate verb, and bind the roles that the bind verb names', () => {
    grant('binder', rbacRule('bind', 'clusterroles', 'view'));
    const bind = (name: string) =>
      send('POST', `${namespaceUrl}/rolebindings`, binding(name, 'ClusterRole', name)).status;
    expect([bind('view'), bind('edit')]).toEqual([201, 403]);
    expect(send('POST', `${namespaceUrl}/roles`, role('any', podRule('*'))).status).toBe(403);
    grant('escalator', rbacRule('escalate', 'roles'));
    expect(send('POST', `${namespaceUrl}/roles`, role('any', podRule('*'))).status).toBe(201);
  });

  it('can make no-op and garbage collection updates to a more powerful role, but cannot label it', () => {
    const stored = test.you.create('roles', {
      metadata: { name: 'strong' },
      rules: [podRule('*')],
    });
    const put = (metadata: object) =>
      send('PUT', `${namespaceUrl}/roles/strong`, {
        ...stored,
        apiVersion,
        kind: 'Role',
        metadata: { ...stored.metadata, ...metadata },
      }).status;
    expect([put({}), put({ labels: { a: 'b' } }), put({ finalizers: ['a.b/c'] })]).toEqual([
      200, 403, 200,
    ]);
  });

  it('cannot add or remove an aggregation rule without being a cluster admin', () => {
    const aggregationRule = { clusterRoleSelectors: [{ matchLabels: { a: 'b' } }] };
    const url = `${clusterUrl}/clusterroles`;
    const manifest = { ...role('all'), aggregationRule };
    expect(send('POST', url, manifest)).toEqual({
      status: 403,
      message: `clusterroles.${apiGroup} "all" is forbidden: must have cluster-admin privileges to use the aggregationRule`,
    });
    test.you.create('clusterroles', manifest);
    expect(send('PUT', `${url}/all`, role('all')).status).toBe(403);
    test.you.create('clusterrolebindings', binding('admin', 'ClusterRole', 'cluster-admin'));
    test.advance(1);
    expect(send('PUT', `${url}/all`, role('all')).status).toBe(200);
  });

  it('gets errors that name a missing role and any missing roles of their own', () => {
    expect(send('POST', `${namespaceUrl}/rolebindings`, binding('a', 'Role', 'ghost'))).toEqual({
      status: 404,
      message: `roles.${apiGroup} "ghost" not found`,
    });
    test.you.create('clusterrolebindings', binding('lost', 'ClusterRole', 'lost'));
    test.advance(1);
    expect(send('POST', `${namespaceUrl}/roles`, role('a', podRule('get'))).message).toMatch(
      /Verbs:\["get"\]\}; resolution errors: \[clusterroles\.rbac\.authorization\.k8s\.io "lost" not found\]$/,
    );
  });
});
