import type { Container } from 'course/kit';
import type { Image } from '../images/image.ts';
import type { Rootfs } from '../shim/messages.ts';

/** Determines which user a supplied image's container runs as. Returns undefined for root. */
export function resolveContainerUser(
  { securityContext = {} }: Container,
  { names: [name = ''], user }: Image,
): Rootfs['user'] {
  const { runAsUser: uid = user, runAsGroup: gid } = securityContext;
  if (!uid && !gid) return undefined;
  return uid !== undefined && uid === user
    ? { uid, gid: gid ?? uid, name }
    : { uid: uid ?? 0, gid: gid ?? 0 };
}
