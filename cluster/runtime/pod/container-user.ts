import type { Container } from 'course/kit';
import type { Image } from '../images/image.ts';
import type { Rootfs } from '../shim/messages.ts';

/** Determines which user a container runs as and whether its rootfs is read-only. */
export function resolveContainerUser(
  { securityContext = {} }: Container,
  { names: [name = ''], user }: Image,
): Pick<Rootfs, 'user' | 'isReadOnly'> {
  const { runAsUser: uid = user, runAsGroup: gid, readOnlyRootFilesystem } = securityContext;
  const isRoot = !uid && !gid;
  return {
    ...(!isRoot && {
      user:
        uid !== undefined && uid === user
          ? { uid, gid: gid ?? uid, name }
          : { uid: uid ?? 0, gid: gid ?? 0 },
    }),
    ...(readOnlyRootFilesystem && { isReadOnly: true }),
  };
}
