/** Nothing can listen on port 0. */
const unreachableServer = '127.0.0.1:0/';

/**
 * Builds a kubeconfig that can't connect to anything. Without a file, kubectl and Helm would try a
 * default address where any server might be listening. They reject a server that has a path but no
 * scheme, and quote it in the error, so the user sees `reason`. Upstream: client-go,
 * rest/url_utils.go.
 */
export function createDeadEndKubeconfig(reason: string): string {
  return `apiVersion: v1
kind: Config
current-context: no-cluster
contexts:
- name: no-cluster
  context:
    cluster: no-cluster
clusters:
- name: no-cluster
  cluster:
    server: ${JSON.stringify(`${unreachableServer} ${reason}`)}
`;
}

/** Recognizes a dead-end kubeconfig, even after `kubectl config` has rewritten it. */
export function isDeadEnd(kubeconfig: string): boolean {
  return kubeconfig.includes(unreachableServer);
}
