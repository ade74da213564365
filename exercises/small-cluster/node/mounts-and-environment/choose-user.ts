import type { Container, Pod, SecurityContext } from 'course/kit';
import { imageName } from '../image-name.ts';
import { MissingSource } from './sources.ts';

/** Images whose programs are not root's. All others are. */
const imageUsers: Readonly<Record<string, number>> = {
  apache: 1001,
  'nginx-unprivileged': 101,
  pause: 65535,
};

/** The user as whom all containers of a Pod run, if they say so. Upstream: kubernetes pkg/volume/util/util.go, FsUserFrom. */
export function findOnlyUser({ spec }: Pod): number | undefined {
  const containers = [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
  const users = containers.map(
    ({ securityContext }) => securityContext?.runAsUser ?? spec?.securityContext?.runAsUser,
  );
  return users.every((user) => user === users[0]) ? users[0] : undefined;
}

/**
 * As whom a container runs: what it says itself wins over what its Pod says, and that over what its image says. Throws MissingSource
 * if it must not be root and would be. A container has one group only, so without its own it has that of the Pod's volumes.
 * Upstream: kubernetes pkg/kubelet/kuberuntime/security_context.go, verifyRunAsNonRoot.
 */
export function chooseUser(pod: Pod, container: Container): SecurityContext | undefined {
  const { runAsUser, runAsGroup, runAsNonRoot, fsGroup } = pod.spec?.securityContext ?? {};
  const ofPod = Object.entries({ runAsUser, runAsGroup, runAsNonRoot });
  const chosen: SecurityContext = {
    ...Object.fromEntries(ofPod.filter(([, value]) => value !== undefined)),
    ...container.securityContext,
  };
  const ofImage = imageUsers[imageName(container.image ?? '')];
  if (ofImage !== undefined) chosen.runAsUser ??= ofImage;
  if (chosen.runAsNonRoot && !chosen.runAsUser) {
    const { name, namespace, uid } = pod.metadata ?? {};
    const who = `(pod: "${name}_${namespace}(${uid})", container: ${container.name})`;
    throw new MissingSource(
      chosen.runAsUser === 0
        ? `container's runAsUser breaks non-root policy ${who}`
        : `container has runAsNonRoot and image will run as root ${who}`,
    );
  }
  if (chosen.runAsUser && fsGroup !== undefined) chosen.runAsGroup ??= fsGroup;
  return Object.keys(chosen).length > 0 ? chosen : undefined;
}
