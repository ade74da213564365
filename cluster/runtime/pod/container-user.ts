import type { Container } from 'course/kit';
import type { Image } from '../images/image.ts';
import type { User } from '../shim/messages.ts';

/** Determines which user a supplied image's container runs as. */
export function resolveContainerUser(
  { securityContext = {} }: Container,
  { names: [name = ''], user }: Image,
): User {
  const { runAsUser: uid = user, runAsGroup: gid } = securityContext;
  return uid !== undefined && uid === user
    ? { uid, gid: gid ?? uid, name }
    : { uid: uid ?? 0, gid: gid ?? 0 };
}
