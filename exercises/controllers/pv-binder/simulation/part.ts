import type { PersistentVolume, PersistentVolumeClaim, Stored } from 'course/kit';

/** The exercise's module. */
export type VolumePart = typeof import('#exercise/controllers/pv-binder');

export type Volume = Stored<PersistentVolume>;
export type Claim = Stored<PersistentVolumeClaim>;

const accessModes = ['ReadWriteOnce'];

/** Creates a volume that retains its data when its claim is deleted. */
export function createVolume(name: string, gigabytes: number): PersistentVolume {
  const capacity = { storage: `${gigabytes}Gi` };
  return {
    metadata: { name },
    spec: { capacity, accessModes, persistentVolumeReclaimPolicy: 'Retain' },
    status: { phase: 'Available' },
  };
}

export function createClaim(name: string, gigabytes: number): PersistentVolumeClaim {
  const resources = { requests: { storage: `${gigabytes}Gi` } };
  return { metadata: { name }, spec: { accessModes, resources }, status: { phase: 'Pending' } };
}

/** Checks whether a volume's `claimRef` points to the claim. */
export function refersToClaim({ spec }: Volume, { metadata }: Claim): boolean {
  return spec?.claimRef?.uid === metadata.uid;
}
