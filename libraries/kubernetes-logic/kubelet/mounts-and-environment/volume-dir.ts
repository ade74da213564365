import type { PersistentVolume, Pod, Volume } from 'course/kit';
import { findOwnerError, getVolumeClaimName } from './ephemeral-claims.ts';
import { type ContainerSources, MissingSource } from './sources.ts';

/**
 * Returns a writable volume's directory: the volume's name if it lives only as long as the Pod, or
 * else a path on the machine's disk that starts with `/`. Returns undefined for a volume of fixed
 * files. Throws MissingSource.
 */
export function findVolumeDir(
  pod: Pod,
  volume: Volume,
  sources: ContainerSources,
): string | undefined {
  const { name, emptyDir, hostPath } = volume;
  if (emptyDir) return name;
  if (hostPath) return toHostPath(hostPath.path);
  const claimName = getVolumeClaimName(pod, volume);
  if (claimName === undefined) return undefined;
  const volumeName = findVolumeName(pod, claimName, sources);
  const persistentVolume = sources.volume?.(volumeName);
  return persistentVolume ? getDiskPath(persistentVolume) : name;
}

/**
 * A Pod with an unbound claim normally isn't scheduled. With WaitForFirstConsumer, though, binding
 * happens after scheduling, so the kubelet has to wait for it.
 */
function findVolumeName(pod: Pod, claimName: string, sources: ContainerSources): string {
  const claim = sources.claim(pod.metadata?.namespace ?? 'default', claimName);
  if (!claim) throw new MissingSource(`persistentvolumeclaim "${claimName}" not found`);
  const ownerError = findOwnerError(pod, claim);
  if (ownerError) throw new MissingSource(ownerError);
  if (claim.status?.phase !== 'Bound')
    throw new MissingSource(`PVC "${claimName}" is not bound to a volume yet`);
  return claim.spec?.volumeName ?? '';
}

function getDiskPath({ metadata, spec }: PersistentVolume): string {
  const path = spec?.hostPath?.path ?? spec?.local?.path;
  return path === undefined ? `/volumes/${metadata?.name}` : toHostPath(path);
}

function toHostPath(path: string): string {
  const segments = path.split('/').filter((each) => each !== '' && each !== '.');
  if (segments.includes('..')) throw new MissingSource(`hostPath must not contain '..': ${path}`);
  return ['/host', ...segments].join('/');
}
