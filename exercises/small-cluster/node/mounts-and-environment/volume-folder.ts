import type { PersistentVolume, Pod, Volume } from 'course/kit';
import { MissingSource, type Sources } from './sources.ts';

/**
 * The folder that containers fill: the volume's name for one that goes with the Pod, or `/` and a path on the machine's disk.
 * Undefined for a volume whose files are given. Throws MissingSource.
 */
export function findFolder(pod: Pod, volume: Volume, sources: Sources): string | undefined {
  const { name, emptyDir, hostPath, persistentVolumeClaim } = volume;
  if (emptyDir) return name;
  if (hostPath) return onHost(hostPath.path);
  if (!persistentVolumeClaim) return undefined;
  const bound = findVolumeName(pod, persistentVolumeClaim.claimName, sources);
  const found = sources.volume?.(bound);
  return found ? placeOnDisk(found) : name;
}

/** A Pod whose claim has no volume gets no node. But with WaitForFirstConsumer, the claim waits for the node, so the kubelet waits, too. */
function findVolumeName({ metadata }: Pod, claimName: string, sources: Sources): string {
  const claim = sources.claim(metadata?.namespace ?? 'default', claimName);
  if (!claim) throw new MissingSource(`persistentvolumeclaim "${claimName}" not found`);
  if (claim.status?.phase !== 'Bound')
    throw new MissingSource(`PVC "${claimName}" is not bound to a volume yet`);
  return claim.spec?.volumeName ?? '';
}

function placeOnDisk({ metadata, spec }: PersistentVolume): string {
  const path = spec?.hostPath?.path ?? spec?.local?.path;
  return path === undefined ? `/volumes/${metadata?.name}` : onHost(path);
}

function onHost(path: string): string {
  const names = path.split('/').filter((each) => each !== '' && each !== '.');
  if (names.includes('..')) throw new MissingSource(`hostPath must not contain '..': ${path}`);
  return ['/host', ...names].join('/');
}
