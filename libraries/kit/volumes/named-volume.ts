import type { PersistentVolume, PersistentVolumeClaim, Stored } from '../kubernetes.ts';
import { compareQuantities } from '../quantity/arithmetic.ts';

/** A warning event about a claim. */
export interface BindingWarning {
  readonly reason: 'FailedBinding' | 'VolumeMismatch';
  readonly message: string;
}

/**
 * Explains why a claim can't have the volume that its `volumeName` asks for. Returns undefined if it can.
 * Upstream: kubernetes v1.32, pkg/controller/volume/persistentvolume/pv_controller.go, syncUnboundClaim.
 */
export function explainUnboundClaim(
  claim: Stored<PersistentVolumeClaim>,
  volume: Stored<PersistentVolume>,
): BindingWarning | undefined {
  const { name } = volume.metadata;
  if (isTaken(volume, claim))
    return {
      reason: 'FailedBinding',
      message: `volume "${name}" already bound to a different claim.`,
    };
  const mismatch = findMismatch(volume, claim);
  if (!mismatch) return undefined;
  return {
    reason: 'VolumeMismatch',
    message: `Cannot bind to requested volume "${name}": ${mismatch}`,
  };
}

function isTaken({ spec }: PersistentVolume, { metadata }: Stored<PersistentVolumeClaim>): boolean {
  if (!spec?.claimRef) return false;
  const { namespace, name, uid } = spec.claimRef;
  if (namespace !== metadata.namespace || name !== metadata.name) return true;
  return Boolean(uid) && uid !== metadata.uid;
}

/**
 * Upstream: checkVolumeSatisfyClaim, which has the same order and messages. It only checks free volumes, but the exercise
 * also rejects a reserved volume that can't serve the claim.
 */
function findMismatch(
  { metadata, spec: offered = {} }: Stored<PersistentVolume>,
  { spec: wanted = {} }: PersistentVolumeClaim,
): string | undefined {
  if (metadata.deletionTimestamp) return `the volume is marked for deletion "${metadata.name}"`;
  const request = wanted.resources?.requests?.storage ?? '0';
  if (compareQuantities(offered.capacity?.storage ?? '0', request) < 0)
    return 'requested PV is too small';
  // A reserved volume's class doesn't matter.
  if (!offered.claimRef && (offered.storageClassName ?? '') !== (wanted.storageClassName ?? ''))
    return 'storageClassName does not match';
  if ((offered.volumeMode ?? 'Filesystem') !== (wanted.volumeMode ?? 'Filesystem'))
    return 'incompatible volumeMode';
  if (wanted.accessModes?.some((mode) => !offered.accessModes?.includes(mode)))
    return 'incompatible accessMode';
  return undefined;
}
