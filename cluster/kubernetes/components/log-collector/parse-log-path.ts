import type { LogOwner } from './request.ts';

/**
 * Parses the owner from a log path: either
 * `/var/log/pods/NAMESPACE_POD_UID/CONTAINER/0.log`, or its symlink `/var/log/containers/POD_NAMESPACE_CONTAINER-ID.log`, which has no uid. Names can't contain `_`.
 *
 * Upstream: kubernetes pkg/kubelet/kuberuntime/helpers.go (BuildPodLogsDirectory) and legacy.go
 * (logSymlink).
 */
export function parseLogPath(path: string): LogOwner | undefined {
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
