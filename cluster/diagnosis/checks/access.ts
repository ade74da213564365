import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import { type List, podsUrl } from '../objects.ts';

const configMapsUrl = '/api/v1/namespaces/default/configmaps';
const serviceAccountsUrl = '/api/v1/namespaces/default/serviceaccounts';
const rbacUrl = '/apis/rbac.authorization.k8s.io/v1/namespaces';
const wildcardRule = { apiGroups: ['*'], resources: ['*'], verbs: ['*'] };

/**
 * Checks request parsing, authentication and authorization in a simulated cluster that runs the
 * learner's code. `suspect` is the exercise most likely at fault if a check fails.
 */
export const accessChecks: readonly DiagnosisCheck[] = [
  {
    name: 'The apiserver parses every request correctly.',
    suspect: 'apiserver/request-info',
    async run(cluster) {
      const kindOf = async (url: string) => (await cluster.get<{ kind: string }>(url)).kind;
      cluster.expect(await kindOf('/api/v1/namespaces/default'), 'Namespace');
      cluster.expect(await kindOf('/api/v1/namespaces/default/status'), 'Namespace');
      cluster.expect(await kindOf(`${podsUrl}?watch=0`), 'PodList');
      const labels = { tour: 'requests' };
      for (const name of ['first', 'second'])
        await cluster.request('POST', configMapsUrl, { metadata: { name, labels } });
      const selectedUrl = `${configMapsUrl}?labelSelector=tour%3Drequests`;
      await cluster.request('DELETE', selectedUrl);
      cluster.expect((await cluster.get<List<object>>(selectedUrl)).items.length, 0);
      const { body } = await cluster.send('GET', '/api/v1/po/web');
      const { message = '' } = body as { message?: string };
      cluster.expect(/Did you mean (.*)\?$/.exec(message)?.[1], '/api/v1/pods/web');
    },
  },
  {
    name: 'The apiserver identifies who sent a request.',
    suspect: 'apiserver/authentication',
    async run(cluster) {
      cluster.expect(await getListPodsStatus(cluster, 'nobody-has-this-token'), 401);
      cluster.expect(await getListPodsStatus(cluster, null), 403);
      await cluster.request('POST', serviceAccountsUrl, { metadata: { name: 'guest' } });
      const token = await requestToken(cluster, 'guest');
      cluster.expect(await identify(cluster, { token }), {
        username: 'system:serviceaccount:default:guest',
        groups: [
          'system:authenticated',
          'system:serviceaccounts',
          'system:serviceaccounts:default',
        ],
      });
      cluster.expect(await identify(cluster, { as: 'ada' }), {
        username: 'ada',
        groups: ['system:authenticated'],
      });
      await cluster.request('DELETE', `${serviceAccountsUrl}/guest`);
      cluster.expect(await getListPodsStatus(cluster, token), 401);
    },
  },
  {
    name: 'Roles determine what a user may do.',
    suspect: 'apiserver/rbac-authorizer',
    async run(cluster) {
      await cluster.request('POST', serviceAccountsUrl, { metadata: { name: 'reader' } });
      const token = await requestToken(cluster, 'reader');
      cluster.expect(await getListPodsStatus(cluster, token), 403);
      await cluster.request('POST', `${rbacUrl}/kube-system/roles`, {
        metadata: { name: 'reader' },
        rules: [wildcardRule],
      });
      await cluster.request('POST', `${rbacUrl}/default/roles`, {
        metadata: { name: 'reader' },
        rules: [
          { apiGroups: [''], resources: ['pods'], verbs: ['get', 'list'] },
          { ...wildcardRule, resources: ['configmaps'], resourceNames: ['open'] },
        ],
      });
      await cluster.request('POST', `${rbacUrl}/default/rolebindings`, {
        metadata: { name: 'reader' },
        roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'reader' },
        subjects: [{ kind: 'ServiceAccount', name: 'reader', namespace: 'default' }],
      });
      await cluster.eventually(() => getListPodsStatus(cluster, token), 200);
      const forbiddenRequests = [
        ['GET', '/api/v1/namespaces/kube-system/pods'],
        ['GET', configMapsUrl],
        ['GET', `${configMapsUrl}/closed`],
        ['GET', '/api/v1/watch/namespaces/default/configmaps?fieldSelector=metadata.name%3Dopen'],
        ['GET', `${podsUrl}/some/log`],
        ['DELETE', `${podsUrl}/some`],
      ] as const;
      for (const [method, url] of forbiddenRequests)
        cluster.expect((await cluster.send(method, url, { token })).status, 403);
      cluster.expect((await cluster.send('GET', `${configMapsUrl}/open`, { token })).status, 404);
      await cluster.request('DELETE', `${rbacUrl}/default/rolebindings/reader`);
      await cluster.eventually(() => getListPodsStatus(cluster, token), 403);
    },
  },
];

async function getListPodsStatus(cluster: DiagnosisCluster, token: string | null): Promise<number> {
  return (await cluster.send('GET', podsUrl, { token })).status;
}

async function requestToken(cluster: DiagnosisCluster, account: string): Promise<string> {
  const kind = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest' };
  const url = `${serviceAccountsUrl}/${account}/token`;
  const { status } = await cluster.request<{ status: { token: string } }>('POST', url, {
    ...kind,
    spec: {},
  });
  return status.token;
}

/** Returns the user name and groups that the apiserver assigns to these credentials. */
async function identify(cluster: DiagnosisCluster, credentials: { token?: string; as?: string }) {
  const kind = { apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' };
  const url = '/apis/authentication.k8s.io/v1/selfsubjectreviews';
  const { status } = await cluster.request<{
    status: { userInfo: { username: string; groups?: string[] } };
  }>('POST', url, kind, credentials);
  const { username, groups = [] } = status.userInfo;
  return { username, groups: [...groups].sort() };
}
