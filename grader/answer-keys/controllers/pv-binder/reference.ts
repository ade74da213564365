import {
  type Client,
  type Controller,
  compareQuantities,
  type EventRecorder,
  matchesLabelSelector,
  type PersistentVolume,
  type PersistentVolumeClaim,
  referToClaim,
  type Stored,
  type SyncResult,
  VolumeControl,
} from 'course/kit';

/** The controller's dependencies. */
export interface VolumeBinderDependencies {
  readonly client: Client;
  readonly events: EventRecorder;
}

/** Provided: a volume's size, such as `5Gi`. */
function capacityOf({ spec }: PersistentVolume): string {
  return spec?.capacity?.storage ?? '0';
}

/** Provided: the size that a claim requests, such as `3Gi`. */
function requestOf({ spec }: PersistentVolumeClaim): string {
  return spec?.resources?.requests?.storage ?? '0';
}

/** Provided: the access modes that a volume supports or a claim requests, such as `ReadWriteOnce`. */
function modesOf({ spec }: PersistentVolume | PersistentVolumeClaim): readonly string[] {
  return spec?.accessModes ?? [];
}

/** Whether a volume meets a claim's requirements. */
export function canServe(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  const { volumeMode: form = 'Filesystem' } = volume.spec ?? {};
  const { volumeMode = 'Filesystem' } = claim.spec ?? {};
  return (
    compareQuantities(capacityOf(volume), requestOf(claim)) >= 0 &&
    modesOf(claim).every((mode) => modesOf(volume).includes(mode)) &&
    form === volumeMode
  );
}

/** Whether a volume is bound to this claim or reserved for it. */
export function isReservedFor(
  { spec }: PersistentVolume,
  { metadata }: Stored<PersistentVolumeClaim>,
): boolean {
  const { namespace, name, uid } = spec?.claimRef ?? {};
  // Users reserve a volume by name alone, because they can't know the uid of a claim that doesn't exist yet.
  return (
    name === metadata.name && namespace === metadata.namespace && (!uid || uid === metadata.uid)
  );
}

/** The volume for a claim, or undefined if there is none. */
export function findVolume(
  claim: Stored<PersistentVolumeClaim>,
  volumes: readonly Stored<PersistentVolume>[],
  waits: boolean,
): Stored<PersistentVolume> | undefined {
  const { volumeName } = claim.spec ?? {};
  const candidates = volumes.filter(
    (volume) => canServe(volume, claim) && (!volumeName || volume.metadata.name === volumeName),
  );
  // This also finds the volume when a crash has interrupted a binding.
  const reserved = candidates.find((volume) => isReservedFor(volume, claim));
  if (reserved || waits) return reserved;
  return candidates.filter((volume) => isFreeFor(volume, claim)).sort(compareFit)[0];
}

function isFreeFor(
  { metadata, spec }: Stored<PersistentVolume>,
  claim: PersistentVolumeClaim,
): boolean {
  const { storageClassName = '', selector, volumeName } = claim.spec ?? {};
  const isSelected =
    !selector || Boolean(volumeName) || matchesLabelSelector(selector, metadata.labels);
  return !spec?.claimRef && (spec?.storageClassName ?? '') === storageClassName && isSelected;
}

/** The less versatile volume comes first, because another claim may need the other one. */
function compareFit(a: PersistentVolume, b: PersistentVolume): number {
  const byModes = modesOf(a).length - modesOf(b).length;
  return byModes || compareQuantities(capacityOf(a), capacityOf(b));
}

/** Binds a volume to each claim. */
export class VolumeBinder implements Controller {
  readonly #given: VolumeBinderDependencies;
  readonly #control: VolumeControl;

  constructor(given: VolumeBinderDependencies) {
    this.#given = given;
    this.#control = new VolumeControl(given);
  }

  sync(): SyncResult {
    return this.#control.lookAtAll({
      settle: (volume, claims) => this.#settle(volume, claims),
      find: findVolume,
      bind: (claim, volume) => this.#bind(claim, volume),
    });
  }

  /** After the first write, no other claim can take the volume. If we crash then, the next sync finds it reserved. */
  #bind(claim: Stored<PersistentVolumeClaim>, volume: Stored<PersistentVolume>): void {
    const { client } = this.#given;
    const reserved = { ...volume.spec, claimRef: referToClaim(claim) };
    client.update('persistentvolumes', { ...volume, spec: reserved });
    const named = { ...claim.spec, volumeName: volume.metadata.name };
    const bound = client.update('persistentvolumeclaims', { ...claim, spec: named });
    this.#control.reportBound(bound, volume);
  }

  #settle(
    volume: Stored<PersistentVolume>,
    claims: readonly Stored<PersistentVolumeClaim>[],
  ): void {
    const { claimRef, persistentVolumeReclaimPolicy: policy } = volume.spec ?? {};
    if (!claimRef?.uid) this.#control.setPhase(volume, 'Available');
    else if (claims.some(({ metadata }) => metadata.uid === claimRef.uid))
      this.#control.setPhase(volume, 'Bound');
    else if (policy === 'Delete')
      this.#given.client.delete('persistentvolumes', '', volume.metadata.name);
    else this.#control.setPhase(volume, 'Released');
  }
}
