import type { PersistentVolume, PersistentVolumeClaim } from 'course/kit';
import type { Write } from '#small-cluster';

/** What a write of the controller did, as the rest of a sentence; undefined for the phase of a volume. */
export function tellWrite({ verb, resource, before, after }: Write): string | undefined {
  const name = (after ?? before)?.metadata?.name;
  if (resource === 'persistentvolumeclaims') {
    if (verb === 'updateStatus') return `sets ${name} to Bound, so Pods can now use it`;
    const { volumeName } = (after as PersistentVolumeClaim).spec ?? {};
    return `records in ${name} that its volume is ${volumeName}`;
  }
  if (verb === 'updateStatus') return undefined;
  if (verb === 'delete') return `deletes ${name}`;
  return `records in ${name} that it belongs to ${(after as PersistentVolume).spec?.claimRef?.name}`;
}
