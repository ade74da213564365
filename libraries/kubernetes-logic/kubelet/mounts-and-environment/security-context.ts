import type { Container, Pod, SecurityContext } from 'course/kit';
import { imageName } from '../image-name.ts';
import { MissingSource } from './sources.ts';

/** The uids of the images that don't run as root. All other images do. */
const imageUsers: Readonly<Record<string, number>> = {
  apache: 1001,
  'nginx-unprivileged': 101,
  pause: 65535,
};

/**
 * Returns the uid that all of a Pod's containers run as, if they specify the same one.
 * Upstream: kubernetes pkg/volume/util/util.go, FsUserFrom.
 */
export function findCommonUser({ spec }: Pod): number | undefined {
  const containers = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
  const users = containers.map(
    ({ securityContext }) => securityContext?.runAsUser ?? spec?.securityContext?.runAsUser,
  );
  return users.every((user) => user === users[0]) ? users[0] : undefined;
}

/**
 * Resolves the user that a container runs as. The container's settings override the Pod's, which
 * override the image's. Throws MissingSource if it would run as root despite `runAsNonRoot`. A
 * container has only one group here, so that defaults to the Pod's `fsGroup`.
 * Upstream: kubernetes pkg/kubelet/kuberuntime/security_context.go, verifyRunAsNonRoot.
 */
export function resolveSecurityContext(
  pod: Pod,
  container: Container,
): SecurityContext | undefined {
  const { runAsUser, runAsGroup, runAsNonRoot, fsGroup } = pod.spec?.securityContext ?? {};
  const podSettings = Object.entries({ runAsUser, runAsGroup, runAsNonRoot });
  const resolved: SecurityContext = {
    ...Object.fromEntries(podSettings.filter(([, value]) => value !== undefined)),
    ...container.securityContext,
  };
  const imageUser = imageUsers[imageName(container.image ?? '')];
  if (imageUser !== undefined) resolved.runAsUser ??= imageUser;
  if (resolved.runAsNonRoot && !resolved.runAsUser) {
    const { name, namespace, uid } = pod.metadata ?? {};
    const location = `(pod: "${name}_${namespace}(${uid})", container: ${container.name})`;
    throw new MissingSource(
      resolved.runAsUser === 0
        ? `container's runAsUser breaks non-root policy ${location}`
        : `container has runAsNonRoot and image will run as root ${location}`,
    );
  }
  if (resolved.runAsUser && fsGroup !== undefined) resolved.runAsGroup ??= fsGroup;
  return Object.keys(resolved).length > 0 ? resolved : undefined;
}
