// What is valid and most likely not meant. Upstream: kubernetes pkg/api/persistentvolume and pkg/api/persistentvolumeclaim.
import { type PersistentVolume, type PersistentVolumeClaim, parseQuantity } from 'course/kit';
import { warnOfTerm } from '../pods/placement-warnings.ts';

const classAnnotation = 'volume.beta.kubernetes.io/storage-class';

/** Of what is deprecated. */
export function warnOfVolume(volume: PersistentVolume): string[] {
  const recycled =
    'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.';
  return [
    ...warnOfClassAnnotation(volume),
    ...(volume.spec?.persistentVolumeReclaimPolicy === 'Recycle' ? [recycled] : []),
    ...(volume.spec?.nodeAffinity?.required?.nodeSelectorTerms ?? []).flatMap((term, i) =>
      warnOfTerm(`spec.nodeAffinity.required.nodeSelectorTerms[${i}]`, term),
    ),
  ];
}

/** The same, and of sizes such as `100m`, which is a tenth of a byte. */
export function warnOfClaim(claim: PersistentVolumeClaim): string[] {
  const ofSizes = (['requests', 'limits'] as const).flatMap((name) => {
    const size = claim.spec?.resources?.[name]?.storage ?? '0';
    if (parseQuantity(size).nano % 10n ** 9n === 0n) return [];
    return [
      `spec.resources.${name}[storage]: fractional byte value "${size}" is invalid, must be an integer`,
    ];
  });
  return [...warnOfClassAnnotation(claim), ...ofSizes];
}

function warnOfClassAnnotation({ metadata }: PersistentVolume | PersistentVolumeClaim): string[] {
  if (metadata?.annotations?.[classAnnotation] === undefined) return [];
  return [
    `metadata.annotations[${classAnnotation}]: deprecated since v1.8; use "storageClassName" attribute instead`,
  ];
}
