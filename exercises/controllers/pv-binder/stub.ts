import {
  type Client,
  type Controller,
  compareQuantities,
  type EventRecorder,
  matchesLabelSelector,
  NotImplemented,
  type PersistentVolume,
  type PersistentVolumeClaim,
  referToClaim,
  type Stored,
  type SyncResult,
  VolumeControl,
} from 'course/kit';

/** What the controller is given. */
export interface VolumeBinderDependencies {
  readonly client: Client;
  readonly events: EventRecorder;
}

/** Given: the size of a volume, such as `5Gi`. */
function capacityOf({ spec }: PersistentVolume): string {
  return spec?.capacity?.storage ?? '0';
}

/** Given: the size that a claim asks for, such as `3Gi`. */
function requestOf({ spec }: PersistentVolumeClaim): string {
  return spec?.resources?.requests?.storage ?? '0';
}

/** Given: the access modes that a volume has, or that a claim wants, such as `ReadWriteOnce`. */
function modesOf({ spec }: PersistentVolume | PersistentVolumeClaim): readonly string[] {
  return spec?.accessModes ?? [];
}

/**
 * Whether a volume can do what a claim asks for. It does not matter here if the volume is free.
 *
 * Upstream: kubernetes v1.32, pkg/controller/volume/persistentvolume/pv_controller.go, checkVolumeSatisfyClaim.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/volume/persistentvolume/pv_controller.go
 */
export function canServe(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  // TODO step 1, Large enough (rules 1 to 3).
  throw new NotImplemented('step 1: canServe');
}

/**
 * Whether a volume belongs to this claim, or waits for it.
 *
 * Upstream: kubernetes v1.32, component-helpers/storage/volume/pv_helpers.go, IsVolumeBoundToClaim.
 * https://github.com/kubernetes/component-helpers/blob/v0.32.0/storage/volume/pv_helpers.go
 */
export function isReservedFor(
  volume: PersistentVolume,
  claim: Stored<PersistentVolumeClaim>,
): boolean {
  // TODO step 3, Reserved volumes (rule 7).
  throw new NotImplemented('step 3: isReservedFor');
}

/**
 * The volume that a claim gets; undefined if there is none for it. `waits` is true if no Pod uses the claim yet, and its
 * StorageClass wants to wait for one.
 *
 * Upstream: kubernetes v1.32, component-helpers/storage/volume/pv_helpers.go, FindMatchingVolume;
 * pkg/controller/volume/persistentvolume/index.go, findByClaim.
 * https://github.com/kubernetes/component-helpers/blob/v0.32.0/storage/volume/pv_helpers.go
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/volume/persistentvolume/index.go
 */
export function findVolume(
  claim: Stored<PersistentVolumeClaim>,
  volumes: readonly Stored<PersistentVolume>[],
  waits: boolean,
): Stored<PersistentVolume> | undefined {
  // TODO step 2, The best fit (rules 4 to 6).
  // TODO step 3, Reserved volumes (rules 8 to 10).
  throw new NotImplemented('step 2: findVolume');
}

/**
 * Gives each claim a volume.
 *
 * Upstream: kubernetes v1.32, pkg/controller/volume/persistentvolume/pv_controller.go, syncUnboundClaim, bind and
 * syncVolume.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/volume/persistentvolume/pv_controller.go
 */
export class VolumeBinder implements Controller {
  readonly #given: VolumeBinderDependencies;
  /** Given: goes through all objects, writes their status, and creates new volumes. */
  readonly #control: VolumeControl;

  constructor(given: VolumeBinderDependencies) {
    this.#given = given;
    this.#control = new VolumeControl(given);
  }

  /** Given: calls `#settle` for each volume, then `findVolume` and `#bind` for each claim that is not Bound. */
  sync(): SyncResult {
    return this.#control.lookAtAll({
      settle: (volume, claims) => this.#settle(volume, claims),
      find: findVolume,
      bind: (claim, volume) => this.#bind(claim, volume),
    });
  }

  /** Binds the claim and the volume to each other. */
  #bind(claim: Stored<PersistentVolumeClaim>, volume: Stored<PersistentVolume>): void {
    // TODO step 4, Two writes (rules 11 to 13).
    throw new NotImplemented('step 4: #bind');
  }

  /** Says what has become of a volume. `claims` are all claims that exist. */
  #settle(
    volume: Stored<PersistentVolume>,
    claims: readonly Stored<PersistentVolumeClaim>[],
  ): void {
    // TODO step 5, Deleted claims (rules 14 to 16).
  }
}
