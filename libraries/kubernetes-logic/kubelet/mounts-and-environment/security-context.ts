import type { Container, Pod, SecurityContext } from 'course/kit';
import { imageName, imagePublisher } from '../image-name.ts';
import { MissingSource } from './sources.ts';

/** The uids of the supplied images that don't run as root. All other images do. */
const imageUsers: Readonly<Record<string, number>> = {
  apache: 1001,
  'bitnami/nginx': 1001,
  'chainguard/nginx': 65532,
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
 * override the image's. Throws MissingSource if `runAsUser` contradicts `runAsNonRoot`. A
 * container has only one group here, so that defaults to the Pod's `fsGroup`. `loadedUser` is the
 * `USER` of a loaded image, which the machine looks up in the image's files.
 * Upstream: kubernetes pkg/kubelet/kuberuntime/security_context.go, verifyRunAsNonRoot.
 */
export function resolveSecurityContext(
  pod: Pod,
  container: Container,
  loadedUser?: string,
): SecurityContext | undefined {
  const { runAsUser, runAsGroup, runAsNonRoot, fsGroup } = pod.spec?.securityContext ?? {};
  const podSettings = Object.entries({ runAsUser, runAsGroup, runAsNonRoot });
  const resolved: SecurityContext = {
    ...Object.fromEntries(podSettings.filter(([, value]) => value !== undefined)),
    ...container.securityContext,
  };
  const { image = '' } = container;
  const imageUser =
    imageUsers[`${imagePublisher(image)}/${imageName(image)}`] ?? imageUsers[imageName(image)];
  if (loadedUser === undefined && imageUser !== undefined) resolved.runAsUser ??= imageUser;
  if (loadedUser !== undefined && wouldRunAsRoot({ ...container, securityContext: resolved }))
    verifyImageUser(pod, container, loadedUser);
  if (resolved.runAsNonRoot && resolved.runAsUser === 0)
    throw new MissingSource(
      `container's runAsUser breaks non-root policy ${locate(pod, container)}`,
    );
  if (resolved.runAsUser && fsGroup !== undefined) resolved.runAsGroup ??= fsGroup;
  return Object.keys(resolved).length > 0 ? resolved : undefined;
}

/**
 * Returns whether root keeps a capability that it has by default.
 * Upstream: containerd internal/cri/opts/spec_linux_opts.go, WithCapabilities.
 */
export function keepsCapability(
  { capabilities, privileged }: SecurityContext,
  name: string,
): boolean {
  const { add = [], drop = [] } = (!privileged && capabilities) || {};
  const has = (names: readonly string[], wanted: string) =>
    names.some((each) => each.toUpperCase() === wanted);
  return !has(drop, name) && (!has(drop, 'ALL') || has(add, name));
}

function verifyImageUser(pod: Pod, container: Container, imageUser: string): void {
  const [user = ''] = imageUser.split(':');
  if (Number(user) === 0) throw new MissingSource(describeRootImage(pod, container));
  if (!/^\d+$/.test(user))
    throw new MissingSource(
      `container has runAsNonRoot and image has non-numeric user (${user}), cannot verify user is non-root ${locate(pod, container)}`,
    );
}

/** A machine's reply when it has the image of a container that `wouldRunAsRoot`. */
export const rootImageMessage = 'container has runAsNonRoot and image will run as root';

/**
 * Returns whether a prepared container must not start because of its image's user. Only the machine
 * can reject it, because a missing image has no user and is reported as missing.
 */
export function wouldRunAsRoot({ securityContext }: Container): boolean {
  return securityContext?.runAsNonRoot === true && securityContext.runAsUser === undefined;
}

export function describeRootImage(pod: Pod, container: Container): string {
  return `${rootImageMessage} ${locate(pod, container)}`;
}

function locate({ metadata: { name, namespace, uid } = {} }: Pod, container: Container): string {
  return `(pod: "${name}_${namespace}(${uid})", container: ${container.name})`;
}
