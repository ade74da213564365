import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import { type List, podsUrl } from '../objects.ts';

const maps = '/api/v1/namespaces/default/configmaps';
const accounts = '/api/v1/namespaces/default/serviceaccounts';
const rbac = '/apis/rbac.authorization.k8s.io/v1/namespaces';
const everything = { apiGroups: ['*'], resources: ['*'], verbs: ['*'] };

/** What is asked, who comes in, and what they can do. */
export const accessChecks: readonly DiagnosisCheck[] = [
  {
    name: 'The apiserver parses every request correctly.',
    suspect: 'apiserver/request-info',
    async look(cluster) {
      const kindOf = async (url: string) => (await cluster.get<{ kind: string }>(url)).kind;
      cluster.expect(await kindOf('/api/v1/namespaces/default'), 'Namespace');
      cluster.expect(await kindOf('/api/v1/namespaces/default/status'), 'Namespace');
      cluster.expect(await kindOf(`${podsUrl}?watch=0`), 'PodList');
      const labels = { tour: 'requests' };
      for (const name of ['first', 'second'])
        await cluster.do('POST', maps, { metadata: { name, labels } });
      const ours = `${maps}?labelSelector=tour%3Drequests`;
      await cluster.do('DELETE', ours);
      cluster.expect((await cluster.get<List<object>>(ours)).items.length, 0);
      const { body } = await cluster.ask('GET', '/api/v1/po/web');
      const { message = '' } = body as { message?: string };
      cluster.expect(/Did you mean (.*)\?$/.exec(message)?.[1], '/api/v1/pods/web');
    },
  },
  {
    name: 'The apiserver identifies who sent a request.',
    suspect: 'apiserver/authentication',
    async look(cluster) {
      cluster.expect(await statusFor(cluster, 'nobody-has-this-token'), 401);
      cluster.expect(await statusFor(cluster, null), 403);
      await cluster.do('POST', accounts, { metadata: { name: 'guest' } });
      const token = await tokenOf(cluster, 'guest');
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
      await cluster.do('DELETE', `${accounts}/guest`);
      cluster.expect(await statusFor(cluster, token), 401);
    },
  },
  {
    name: 'Roles determine what a user may do.',
    suspect: 'apiserver/rbac-authorizer',
    async look(cluster) {
      await cluster.do('POST', accounts, { metadata: { name: 'reader' } });
      const token = await tokenOf(cluster, 'reader');
      cluster.expect(await statusFor(cluster, token), 403);
      await cluster.do('POST', `${rbac}/kube-system/roles`, {
        metadata: { name: 'reader' },
        rules: [everything],
      });
      await cluster.do('POST', `${rbac}/default/roles`, {
        metadata: { name: 'reader' },
        rules: [
          { apiGroups: [''], resources: ['pods'], verbs: ['get', 'list'] },
          { ...everything, resources: ['configmaps'], resourceNames: ['open'] },
        ],
      });
      await cluster.do('POST', `${rbac}/default/rolebindings`, {
        metadata: { name: 'reader' },
        roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'reader' },
        subjects: [{ kind: 'ServiceAccount', name: 'reader', namespace: 'default' }],
      });
      await cluster.await(() => statusFor(cluster, token), 200);
      const others = [
        ['GET', '/api/v1/namespaces/kube-system/pods'],
        ['GET', maps],
        ['GET', `${maps}/closed`],
        ['GET', '/api/v1/watch/namespaces/default/configmaps?fieldSelector=metadata.name%3Dopen'],
        ['GET', `${podsUrl}/some/log`],
        ['DELETE', `${podsUrl}/some`],
      ] as const;
      for (const [method, url] of others)
        cluster.expect((await cluster.ask(method, url, { token })).status, 403);
      cluster.expect((await cluster.ask('GET', `${maps}/open`, { token })).status, 404);
      await cluster.do('DELETE', `${rbac}/default/rolebindings/reader`);
      await cluster.await(() => statusFor(cluster, token), 403);
    },
  },
];

async function statusFor(cluster: DiagnosisCluster, token: string | null): Promise<number> {
  return (await cluster.ask('GET', podsUrl, { token })).status;
}

async function tokenOf(cluster: DiagnosisCluster, account: string): Promise<string> {
  const kind = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest' };
  const url = `${accounts}/${account}/token`;
  const { status } = await cluster.do<{ status: { token: string } }>('POST', url, {
    ...kind,
    spec: {},
  });
  return status.token;
}

/** What the apiserver says who somebody is. */
async function identify(cluster: DiagnosisCluster, who: { token?: string; as?: string }) {
  const kind = { apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' };
  const url = '/apis/authentication.k8s.io/v1/selfsubjectreviews';
  const { status } = await cluster.do<{
    status: { userInfo: { username: string; groups?: string[] } };
  }>('POST', url, kind, who);
  const { username, groups = [] } = status.userInfo;
  return { username, groups: [...groups].sort() };
}
