import type { RunningCluster } from '../../../cluster/index.ts';
import { quoteShellArg } from '../../../platform/index.ts';
import { needsEtcdctlApiVariable } from './etcdctl-version.ts';
import { getNoProxyVariables } from './no-proxy.ts';

export type Variables = Readonly<Record<string, string>>;

/** Helm prefers the HELM_KUBE variables with these endings to the kubeconfig, unless they're empty. */
const helmOverrides = 'APISERVER CONTEXT TOKEN CAFILE ASUSER ASGROUPS TLS_SERVER_NAME'.split(' ');

/**
 * Returns the environment variables that kubectl, etcdctl and curl use to find the cluster and
 * authenticate to it.
 */
export function getClusterEnvironment(cluster: RunningCluster): Record<string, string> {
  const { kubeconfig, etcd, etcdFiles } = cluster;
  return {
    KUBECONFIG: kubeconfig,
    // kubectl's fallback if the user deletes the kubeconfig. The default is localhost:8080, where
    // anything could be listening.
    KUBERNETES_MASTER: `https://127.0.0.1:${cluster.apiserver}`,
    CURL_HOME: cluster.curlHome,
    ...(needsEtcdctlApiVariable() && { ETCDCTL_API: '3' }),
    ETCDCTL_ENDPOINTS: etcd.join(','),
    ETCDCTL_CACERT: etcdFiles.authority,
    ETCDCTL_CERT: etcdFiles.client.certificate,
    ETCDCTL_KEY: etcdFiles.client.key,
  };
}

/** Returns the variables that connect a shell to the cluster, bypassing any proxy. */
export async function getShellVariables(cluster: RunningCluster): Promise<Record<string, string>> {
  return {
    ...getClusterEnvironment(cluster),
    ...Object.fromEntries(helmOverrides.map((name) => [`HELM_KUBE${name}`, ''])),
    HELM_NAMESPACE: '',
    ...getNoProxyVariables(process.env, await cluster.listReachable(), cluster.services),
  };
}

/** Returns a line for sh, zsh or fish for each variable. */
export function formatExports(variables: Variables): string[] {
  return Object.entries(variables).map(([name, value]) => `export ${name}=${quoteShellArg(value)}`);
}

/** Returns a line for sh, zsh or fish that puts this directory first on the PATH. */
export function prependPath(folder: string): string {
  return `export PATH=${quoteShellArg(folder)}:"$PATH"`;
}
