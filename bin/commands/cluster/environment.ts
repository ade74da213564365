import type { RunningCluster } from '../../../cluster/index.ts';
import { quoteWord } from '../../../platform/index.ts';
import { needsApiVersion } from './etcdctl-here.ts';

/** What kubectl, etcdctl and curl look at to find the cluster, and to enter it. */
export function clusterEnvironment(cluster: RunningCluster): Record<string, string> {
  const { kubeconfig, etcd, etcdFiles } = cluster;
  // A cluster that an older course has started, and that still runs, has no certificates for etcd.
  const asksForCertificate = etcd.every((endpoint) => endpoint.startsWith('https:'));
  return {
    KUBECONFIG: kubeconfig,
    // kubectl's default address, for the case that people remove the kubeconfig. Else it is localhost:8080, which can be anybody's.
    KUBERNETES_MASTER: `https://127.0.0.1:${cluster.apiserver}`,
    CURL_HOME: cluster.curlHome,
    ...(needsApiVersion() && { ETCDCTL_API: '3' }),
    ETCDCTL_ENDPOINTS: etcd.join(','),
    ...(asksForCertificate && {
      ETCDCTL_CACERT: etcdFiles.authority,
      ETCDCTL_CERT: etcdFiles.client.certificate,
      ETCDCTL_KEY: etcdFiles.client.key,
    }),
  };
}

/** The line with which sh, zsh and fish look for programs in this folder first. */
export function prependPath(folder: string): string {
  return `export PATH=${quoteWord(folder)}:"$PATH"`;
}
