import { named, namespaceSteps, podSpec } from './objects.ts';
import type { Step } from './run-scenario.ts';

/**
 * Returns the requests that exercise tokens and access reviews. The steps have no assertions:
 * `runScenario` collects the responses by title, for comparison with a real apiserver's, and
 * replaces `$token` with the most recently issued token. The namespace and the Node share one name.
 */
export function tokenScenario(namespace: string): Step[] {
  const baseUrl = `/api/v1/namespaces/${namespace}`;
  const token = (title: string, spec: object, fields: object = {}): Step => ({
    title,
    request: `POST ${baseUrl}/serviceaccounts/default/token`,
    body: { spec: { audiences: ['one', 'two'], ...spec }, ...fields },
    comparedFields: [
      'spec.audiences',
      'spec.expirationSeconds',
      'spec.boundObjectRef',
      'metadata.name',
      'metadata.namespace',
      'metadata.creationTimestamp',
    ],
  });
  const boundToken = (title: string, kind: string, name: string, fields: object = {}) =>
    token(title, { boundObjectRef: { apiVersion: 'v1', kind, name, ...fields } });
  const review = (title: string, spec: object = {}): Step => ({
    title,
    request: 'POST /apis/authentication.k8s.io/v1/tokenreviews',
    body: { spec: { token: '$token', audiences: ['two', 'three'], ...spec } },
    comparedFields: ['status.authenticated', 'status.user', 'status.audiences'],
  });
  // The real apiserver caches a valid token for ten seconds.
  const remove = (path: string): Step => ({ request: `DELETE ${path}`, waitSeconds: 11 });
  const access = (title: string, path: string, spec: object): Step => ({
    title,
    request: `POST /apis/authorization.k8s.io/v1/${path}`,
    body: { spec },
    comparedFields: ['spec', 'status', 'metadata.namespace'],
  });
  const reviews = 'subjectaccessreviews';
  const selfReviews = 'selfsubjectaccessreviews';
  const localReviews = `namespaces/${namespace}/localsubjectaccessreviews`;
  const user = 'nobody';
  const resourceAttributes = { verb: 'get', resource: 'pods', namespace };
  const nonResourceAttributes = { verb: 'get', path: '/nothing' };
  const pod = (name: string, spec: object) => ({
    request: `POST ${baseUrl}/pods`,
    body: named(name, { spec: podSpec(spec) }),
  });
  return [
    ...namespaceSteps(namespace),
    { request: `POST ${baseUrl}/serviceaccounts`, body: named('other') },
    { request: `POST ${baseUrl}/secrets`, body: named('key') },
    { request: 'POST /api/v1/nodes', body: named(namespace), waitSeconds: 1 },
    pod('own', { nodeName: namespace }),
    pod('foreign', { serviceAccountName: 'other' }),
    token('too short', { expirationSeconds: 599 }),
    token('too long', { expirationSeconds: 2 ** 32 + 1 }),
    token('another name', {}, named('other')),
    token('another namespace', {}, { metadata: { namespace: 'other' } }),
    token('another uid of the account', {}, { metadata: { uid: 'other' } }),
    boundToken('a Pod of another account', 'Pod', 'foreign'),
    boundToken('a missing Pod', 'Pod', 'missing'),
    boundToken('a missing Secret', 'Secret', 'missing'),
    boundToken('a missing Node', 'Node', 'missing'),
    boundToken('another uid', 'Secret', 'key', { uid: 'other' }),
    boundToken('another kind', 'ConfigMap', 'key'),
    boundToken('another group', 'Pod', 'own', { apiVersion: 'apps/v1' }),
    boundToken('a Pod', 'Pod', 'own'),
    review('review with a Pod'),
    review('review for another audience', { audiences: ['three'] }),
    review('review without a token', { token: '' }),
    review('review of nonsense', { token: 'nonsense' }),
    boundToken('a Secret', 'Secret', 'key'),
    review('review with a Secret'),
    remove(`${baseUrl}/secrets/key`),
    review('review after the Secret is gone'),
    boundToken('a Node', 'Node', namespace),
    review('review with a Node'),
    remove(`/api/v1/nodes/${namespace}`),
    review('review after the Node is gone'),
    access('access', reviews, { user, resourceAttributes }),
    access('access of nobody', reviews, { resourceAttributes }),
    access('access to nothing', reviews, { user }),
    access('access of nobody to nothing', reviews, {}),
    access('access to both', reviews, { user, resourceAttributes, nonResourceAttributes }),
    access('own access to nothing', selfReviews, {}),
    access('own access to both', selfReviews, { resourceAttributes, nonResourceAttributes }),
    access('local access', localReviews, { user, resourceAttributes }),
    access('local access elsewhere', localReviews, {
      user,
      resourceAttributes: { namespace: 'other' },
    }),
    access('local access to a path', localReviews, { user, nonResourceAttributes }),
    access('rules without a namespace', 'selfsubjectrulesreviews', {}),
  ];
}
