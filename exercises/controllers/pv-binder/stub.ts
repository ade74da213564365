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

/**
 * Whether a volume meets a claim's requirements, regardless of whether it's free.
 *
 * Upstream: kubernetes v1.32, pkg/controller/volume/persistentvolume/pv_controller.go, checkVolumeSatisfyClaim.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/volume/persistentvolume/pv_controller.go
 */
export function canServe(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  // TODO step 1, Claim requirements (rules 1 to 3).
  throw new NotImplemented('step 1: canServe');
}

/**
 * Whether a volume is bound to this claim or reserved for it.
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
 * The volume for a claim, or undefined if there is none. `waits` is true if no Pod uses the claim yet and its
 * StorageClass waits for one.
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
 * Binds a volume to each claim.
 *
 * Upstream: kubernetes v1.32, pkg/controller/volume/persistentvolume/pv_controller.go, syncUnboundClaim, bind and
 * syncVolume.
 * https://github.com/kubernetes/kubernetes/blob/v1.32.0/pkg/controller/volume/persistentvolume/pv_controller.go
 */
export class VolumeBinder implements Controller {
  readonly #given: VolumeBinderDependencies;
  /** Provided: loops over all objects, writes their status and provisions new volumes. */
  readonly #control: VolumeControl;

  constructor(given: VolumeBinderDependencies) {
    this.#given = given;
    this.#control = new VolumeControl(given);
  }

  /** Provided: calls `#settle` for each volume, then `findVolume` and `#bind` for each claim that isn't Bound. */
  sync(): SyncResult {
    return this.#control.lookAtAll({
      settle: (volume, claims) => this.#settle(volume, claims),
      find: findVolume,
      bind: (claim, volume) => this.#bind(claim, volume),
    });
  }

  /** Binds the claim and the volume to each other. */
  #bind(claim: Stored<PersistentVolumeClaim>, volume: Stored<PersistentVolume>): void {
    // TODO step 4, Binding (rules 11 to 13).
    throw new NotImplemented('step 4: #bind');
  }

  /** Updates a volume's phase, or deletes the volume. `claims` holds all existing claims. */
  #settle(
    volume: Stored<PersistentVolume>,
    claims: readonly Stored<PersistentVolumeClaim>[],
  ): void {
    // TODO step 5, Deleted claims (rules 14 to 16).
  }
}
