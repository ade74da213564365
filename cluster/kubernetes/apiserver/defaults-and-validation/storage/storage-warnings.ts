// Warnings for volumes and claims that are valid but probably not what the user meant.
// Upstream: kubernetes pkg/api/persistentvolume and pkg/api/persistentvolumeclaim.
import { type PersistentVolume, type PersistentVolumeClaim, parseQuantity } from 'course/kit';
import { getNodeSelectorTermWarnings } from '../pods/placement-warnings.ts';

const classAnnotation = 'volume.beta.kubernetes.io/storage-class';

/** Returns warnings for the deprecated features that a PersistentVolume uses. */
export function getPersistentVolumeWarnings(volume: PersistentVolume): string[] {
  const recycleWarning =
    'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.';
  return [
    ...getClassAnnotationWarnings(volume),
    ...(volume.spec?.persistentVolumeReclaimPolicy === 'Recycle' ? [recycleWarning] : []),
    ...(volume.spec?.nodeAffinity?.required?.nodeSelectorTerms ?? []).flatMap((term, i) =>
      getNodeSelectorTermWarnings(`spec.nodeAffinity.required.nodeSelectorTerms[${i}]`, term),
    ),
  ];
}

/**
 * Returns warnings for a claim's deprecated class annotation and for fractional sizes such as
 * `100m`, which is a tenth of a byte.
 */
export function getClaimWarnings(claim: PersistentVolumeClaim): string[] {
  const sizeWarnings = (['requests', 'limits'] as const).flatMap((name) => {
    const size = claim.spec?.resources?.[name]?.storage ?? '0';
    if (parseQuantity(size).nano % 10n ** 9n === 0n) return [];
    return [
      `spec.resources.${name}[storage]: fractional byte value "${size}" is invalid, must be an integer`,
    ];
  });
  return [...getClassAnnotationWarnings(claim), ...sizeWarnings];
}

function getClassAnnotationWarnings({
  metadata,
}: PersistentVolume | PersistentVolumeClaim): string[] {
  if (metadata?.annotations?.[classAnnotation] === undefined) return [];
  return [
    `metadata.annotations[${classAnnotation}]: deprecated since v1.8; use "storageClassName" attribute instead`,
  ];
}
