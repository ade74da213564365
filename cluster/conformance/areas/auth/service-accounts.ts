import { verifyApiOperations } from '../../api-operations.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { agnhost, busybox, makePod, pause, runPod, startPod } from '../../pods.ts';

const suspect = 'apiserver/authentication';
const tokenMountPath = '/var/run/secrets/kubernetes.io/serviceaccount';
const rootCaConfigMap = 'kube-root-ca.crt';

/**
 * Each case has the Pod's `automountServiceAccountToken`, its ServiceAccount, and whether a token
 * is mounted.
 */
const automountCases: readonly (readonly [
  pod: boolean | undefined,
  account: string,
  isMounted: boolean,
])[] = [
  [undefined, 'default', true],
  [undefined, 'mounted', true],
  [undefined, 'unmounted', false],
  [true, 'default', true],
  [true, 'mounted', true],
  [true, 'unmounted', true],
  [false, 'default', false],
  [false, 'mounted', false],
  [false, 'unmounted', false],
];

/** Upstream: test/e2e/auth/service_accounts.go. */
export const serviceAccountChecks: readonly ConformanceCheck[] = [
  {
    name: 'ServiceAccounts should mount an API token into pods',
    needs: ['isolation'],
    suspect,
    async run(cluster) {
      await cluster.create('serviceaccounts', { metadata: { name: 'shop' } });
      const container = { image: busybox, command: ['sleep', '1000'] };
      const spec = { serviceAccountName: 'shop', terminationGracePeriodSeconds: 0 };
      const pod = await startPod(cluster, makePod('web', container, spec));
      const read = async (file: string) =>
        (await cluster.exec('web', ['cat', `${tokenMountPath}/${file}`])).stdout;
      const { data } = await cluster.get(cluster.url('configmaps', rootCaConfigMap));
      cluster.expect(await read('ca.crt'), data['ca.crt']);
      cluster.expect(await read('namespace'), cluster.namespace);
      const { user } = await reviewToken(cluster, await read('token'));
      cluster.expect(user.username, `system:serviceaccount:${cluster.namespace}:shop`);
      const groups = ['system:serviceaccounts', `system:serviceaccounts:${cluster.namespace}`];
      cluster.expect([...user.groups].sort(), ['system:authenticated', ...groups]);
      const extra = (name: string) => user.extra[`authentication.kubernetes.io/${name}`];
      cluster.expect(extra('pod-name'), ['web']);
      cluster.expect(extra('pod-uid'), [pod.metadata!.uid]);
      cluster.expect(extra('node-name'), [pod.spec!.nodeName]);
      const node = await cluster.get(cluster.url('nodes', pod.spec!.nodeName));
      cluster.expect(extra('node-uid'), [node.metadata.uid]);
      cluster.expect(extra('credential-id').join().startsWith('JTI='), true);
    },
  },
  {
    name: 'ServiceAccounts should allow opting out of API token automount',
    async run(cluster) {
      for (const [name, automountServiceAccountToken] of [
        ['mounted', true],
        ['unmounted', false],
      ] as const)
        await cluster.create('serviceaccounts', {
          metadata: { name },
          automountServiceAccountToken,
        });
      for (const [
        i,
        [automountServiceAccountToken, serviceAccountName, isMounted],
      ] of automountCases.entries()) {
        const podSpec = { automountServiceAccountToken, serviceAccountName };
        const created = await cluster.create(
          'pods',
          makePod(`pod-${i}`, { image: pause }, podSpec),
        );
        const { volumeMounts = [] } = created.spec.containers[0];
        const paths = volumeMounts.map(({ mountPath }: { mountPath: string }) => mountPath);
        cluster.expect(paths, isMounted ? [tokenMountPath] : []);
      }
    },
  },
  {
    name: 'ServiceAccounts should mount projected service account token',
    needs: ['isolation'],
    suspect: 'kubelet/compute-pod-actions',
    async run(cluster) {
      const sources = [{ serviceAccountToken: { path: 'token', expirationSeconds: 3600 } }];
      const volumes = [{ name: 'own', projected: { sources } }];
      const volumeMounts = [{ name: 'own', mountPath: '/own', readOnly: true }];
      const args = ['mounttest', '--file_content=/own/token'];
      const pod = makePod('reader', { image: agnhost, args, volumeMounts }, { volumes });
      const log = await runPod(cluster, pod);
      cluster.expect(/^content of file "\/own\/token": [\w-]+\.[\w-]+\.[\w-]+$/m.test(log), true);
    },
  },
  {
    name: 'ServiceAccounts ServiceAccountIssuerDiscovery should support OIDC discovery of service account issuer',
    needs: ['isolation'],
    suspect,
    async run(cluster) {
      const audience = 'checked';
      const serviceAccountToken = { path: 'token', expirationSeconds: 600, audience };
      const volumes = [{ name: 'own', projected: { sources: [{ serviceAccountToken }] } }];
      const volumeMounts = [{ name: 'own', mountPath: '/own' }];
      const flags = ['--token-path', '/own/token', '--audience', audience];
      const args = ['test-service-account-issuer-discovery', ...flags];
      await runPod(cluster, makePod('reader', { image: agnhost, args, volumeMounts }, { volumes }));
    },
  },
  {
    name: 'ServiceAccounts should run through the lifecycle of a ServiceAccount',
    suspect: 'apiserver/registry',
    run: (cluster) =>
      verifyApiOperations(cluster, {
        url: cluster.url('serviceaccounts'),
        build: () => ({ automountServiceAccountToken: false }),
      }),
  },
  {
    name: 'ServiceAccounts should guarantee kube-root-ca.crt exist in any namespace',
    async run(cluster) {
      const url = cluster.url('configmaps', rootCaConfigMap);
      const read = async () => (await cluster.send('GET', url)).body.data?.['ca.crt'];
      const exists = async () => Boolean(await read());
      await cluster.eventually(exists, true);
      const certificate = await read();
      await cluster.request('DELETE', url, { gracePeriodSeconds: 0 });
      await cluster.eventually(read, certificate);
      await cluster.request('PUT', url, {
        metadata: { name: rootCaConfigMap },
        data: { 'ca.crt': '' },
      });
      await cluster.eventually(read, certificate);
    },
  },
  {
    name: 'ServiceAccounts should update a ServiceAccount',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const metadata = { name: 'shop' };
      const created = await cluster.create('serviceaccounts', {
        metadata,
        automountServiceAccountToken: false,
      });
      cluster.expect(created.automountServiceAccountToken, false);
      const changed = { ...created, automountServiceAccountToken: true };
      const url = cluster.url('serviceaccounts', 'shop');
      cluster.expect(
        (await cluster.request('PUT', url, changed)).automountServiceAccountToken,
        true,
      );
    },
  },
  {
    name: 'ServiceAccounts should create a serviceAccountToken and ensure a successful TokenReview',
    suspect,
    async run(cluster) {
      await cluster.create('serviceaccounts', { metadata: { name: 'shop' } });
      const url = `${cluster.url('serviceaccounts', 'shop')}/token`;
      const { status } = await cluster.request('POST', url, {});
      const { authenticated, error } = await reviewToken(cluster, status.token);
      cluster.expect([authenticated, error], [true, undefined]);
    },
  },
];

async function reviewToken(cluster: ConformanceClient, token: string) {
  const url = '/apis/authentication.k8s.io/v1/tokenreviews';
  return (await cluster.request('POST', url, { spec: { token } })).status;
}
