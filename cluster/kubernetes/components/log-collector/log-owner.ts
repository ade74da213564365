import type { LogOwner } from './question.ts';

/**
 * Reads whose log a path is: `/var/log/pods/NAMESPACE_POD_UID/CONTAINER/0.log`, or the link to it,
 * `/var/log/containers/POD_NAMESPACE_CONTAINER-ID.log`, which has no uid. Names cannot contain `_`.
 *
 * Upstream: kubernetes pkg/kubelet/kuberuntime/helpers.go (BuildPodLogsDirectory) and legacy.go (logSymlink).
 */
export function readLogPath(path: string): LogOwner | undefined {
  const file = /([^/_]+)_([^/_]+)_([^/_]+)\/([^/]+)\/\d+\.log[^/]*$/.exec(path);
  if (file) {
    const [, namespace, pod, uid, container] = file;
    return { namespace: namespace!, pod: pod!, uid: uid!, container: container! };
  }
  const link = /([^/_]+)_([^/_]+)_([^/_]+)-[0-9a-f]+\.log$/.exec(path);
  if (!link) return undefined;
  const [, pod, namespace, container] = link;
  return { namespace: namespace!, pod: pod!, uid: '', container: container! };
}
