/** No program can listen at port 0. */
const nowhere = '127.0.0.1:0/';

/**
 * The text of a kubeconfig that leads nowhere. Without a file, kubectl and Helm would call a default address, where anybody's server
 * can listen. They refuse a server that has a path but no scheme, and quote it, so `why` reaches the person. Upstream: client-go,
 * rest/url_utils.go.
 */
export function writeDeadEnd(why: string): string {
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
    server: ${JSON.stringify(`${nowhere} ${why}`)}
`;
}

/** Also after `kubectl config` has written the file again. */
export function isDeadEnd(kubeconfig: string): boolean {
  return kubeconfig.includes(nowhere);
}
