import { makeNamespace, named, podSpec } from './objects.ts';
import type { Step } from './story.ts';

/** The requests about tokens and reviews, in a namespace and with a node of this name. */
export function tokenStory(space: string): Step[] {
  const core = `/api/v1/namespaces/${space}`;
  const token = (title: string, spec: object, more: object = {}): Step => ({
    title,
    request: `POST ${core}/serviceaccounts/default/token`,
    body: { spec: { audiences: ['one', 'two'], ...spec }, ...more },
    shows: [
      'spec.audiences',
      'spec.expirationSeconds',
      'spec.boundObjectRef',
      'metadata.name',
      'metadata.namespace',
      'metadata.creationTimestamp',
    ],
  });
  const bind = (title: string, kind: string, name: string, more: object = {}) =>
    token(title, { boundObjectRef: { apiVersion: 'v1', kind, name, ...more } });
  const review = (title: string, spec: object = {}): Step => ({
    title,
    request: 'POST /apis/authentication.k8s.io/v1/tokenreviews',
    body: { spec: { token: '$token', audiences: ['two', 'three'], ...spec } },
    shows: ['status.authenticated', 'status.user', 'status.audiences'],
  });
  // The real apiserver remembers a good token for ten seconds.
  const remove = (path: string): Step => ({ request: `DELETE ${path}`, settles: 11 });
  const access = (title: string, path: string, spec: object): Step => ({
    title,
    request: `POST /apis/authorization.k8s.io/v1/${path}`,
    body: { spec },
    shows: ['spec', 'status', 'metadata.namespace'],
  });
  const [any, own] = ['subjectaccessreviews', 'selfsubjectaccessreviews'];
  const local = `namespaces/${space}/localsubjectaccessreviews`;
  const user = 'nobody';
  const resourceAttributes = { verb: 'get', resource: 'pods', namespace: space };
  const nonResourceAttributes = { verb: 'get', path: '/nothing' };
  const pod = (name: string, spec: object) => ({
    request: `POST ${core}/pods`,
    body: named(name, { spec: podSpec(spec) }),
  });
  return [
    ...makeNamespace(space),
    { request: `POST ${core}/serviceaccounts`, body: named('other') },
    { request: `POST ${core}/secrets`, body: named('key') },
    { request: 'POST /api/v1/nodes', body: named(space), settles: 1 },
    pod('own', { nodeName: space }),
    pod('foreign', { serviceAccountName: 'other' }),
    token('too short', { expirationSeconds: 599 }),
    token('too long', { expirationSeconds: 2 ** 32 + 1 }),
    token('another name', {}, named('other')),
    token('another namespace', {}, { metadata: { namespace: 'other' } }),
    token('another uid of the account', {}, { metadata: { uid: 'other' } }),
    bind('a Pod of another account', 'Pod', 'foreign'),
    bind('a missing Pod', 'Pod', 'missing'),
    bind('a missing Secret', 'Secret', 'missing'),
    bind('a missing Node', 'Node', 'missing'),
    bind('another uid', 'Secret', 'key', { uid: 'other' }),
    bind('another kind', 'ConfigMap', 'key'),
    bind('another group', 'Pod', 'own', { apiVersion: 'apps/v1' }),
    bind('a Pod', 'Pod', 'own'),
    review('review with a Pod'),
    review('review for another audience', { audiences: ['three'] }),
    review('review without a token', { token: '' }),
    review('review of nonsense', { token: 'nonsense' }),
    bind('a Secret', 'Secret', 'key'),
    review('review with a Secret'),
    remove(`${core}/secrets/key`),
    review('review after the Secret is gone'),
    bind('a Node', 'Node', space),
    review('review with a Node'),
    remove(`/api/v1/nodes/${space}`),
    review('review after the Node is gone'),
    access('access', any, { user, resourceAttributes }),
    access('access of nobody', any, { resourceAttributes }),
    access('access to nothing', any, { user }),
    access('access of nobody to nothing', any, {}),
    access('access to both', any, { user, resourceAttributes, nonResourceAttributes }),
    access('own access to nothing', own, {}),
    access('own access to both', own, { resourceAttributes, nonResourceAttributes }),
    access('local access', local, { user, resourceAttributes }),
    access('local access elsewhere', local, { user, resourceAttributes: { namespace: 'other' } }),
    access('local access to a path', local, { user, nonResourceAttributes }),
    access('rules without a namespace', 'selfsubjectrulesreviews', {}),
  ];
}
