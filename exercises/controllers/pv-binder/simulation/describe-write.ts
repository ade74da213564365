import type { PersistentVolume, PersistentVolumeClaim } from 'course/kit';
import type { Write } from '#small-cluster';

/**
 * Describes one of the controller's writes as a phrase without a subject. Returns undefined for an
 * update to a volume's phase.
 */
export function describeWrite({ verb, resource, before, after }: Write): string | undefined {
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
