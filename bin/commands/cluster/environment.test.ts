import { expect, it } from 'vitest';
import type { RunningCluster } from '../../../cluster/index.ts';
import { getClusterEnvironment, getShellVariables } from './environment.ts';

const client = { certificate: '/w/etcd/client.crt', key: '/w/etcd/client.key' };
const cluster = { kubeconfig: '/w/kubeconfig', etcdFiles: { authority: '/w/etcd/ca.crt', client } };

it('points etcdctl at the client certificate that etcd requires', () => {
  const etcd = ['https://127.0.0.1:1', 'https://127.0.0.1:2'];
  expect(getClusterEnvironment({ ...cluster, etcd } as unknown as RunningCluster)).toMatchObject({
    ETCDCTL_ENDPOINTS: 'https://127.0.0.1:1,https://127.0.0.1:2',
    ETCDCTL_CACERT: '/w/etcd/ca.crt',
    ETCDCTL_CERT: '/w/etcd/client.crt',
    ETCDCTL_KEY: '/w/etcd/client.key',
  });
});

it('clears the variables that would send Helm to another cluster', async () => {
  const running = { ...cluster, etcd: [], services: '', listReachable: async () => [] };
  expect(await getShellVariables(running as unknown as RunningCluster)).toMatchObject({
    HELM_KUBEAPISERVER: '',
    HELM_KUBECONTEXT: '',
  });
});

it("makes the cluster kubectl's default server if the kubeconfig is missing", () => {
  const running = { ...cluster, apiserver: 7443, etcd: [] } as unknown as RunningCluster;
  expect(getClusterEnvironment(running).KUBERNETES_MASTER).toBe('https://127.0.0.1:7443');
});
