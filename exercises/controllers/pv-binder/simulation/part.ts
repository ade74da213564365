import type {
  Client,
  Controller,
  EventRecorder,
  PersistentVolume,
  PersistentVolumeClaim,
  Stored,
} from 'course/kit';

/** The exports of the exercise's module that this simulation uses. */
export interface VolumePart {
  readonly VolumeBinder: new (options: { client: Client; events: EventRecorder }) => Controller;
}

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
