import type { PersistentVolume, PersistentVolumeClaim } from 'course/kit';
import { t } from '#simulation';
import type { Write } from '#small-cluster';

/** Describes a write by the numbered controller. Returns undefined for a volume's phase. */
export function describeWrite(
  { verb, resource, before, after }: Write,
  number: number,
): string | undefined {
  const name = (after ?? before)?.metadata?.name ?? '';
  if (resource === 'persistentvolumeclaims') {
    if (verb === 'updateStatus')
      return t('Controller {number} sets {name} to Bound, so Pods can now use it.', {
        number,
        name,
      });
    const volume = (after as PersistentVolumeClaim).spec?.volumeName ?? '';
    return t('Controller {number} records in {name} that its volume is {volume}.', {
      number,
      name,
      volume,
    });
  }
  if (verb === 'updateStatus') return undefined;
  if (verb === 'delete') return t('Controller {number} deletes {name}.', { number, name });
  const claim = (after as PersistentVolume).spec?.claimRef?.name ?? '';
  return t('Controller {number} records in {name} that it belongs to {claim}.', {
    number,
    name,
    claim,
  });
}
