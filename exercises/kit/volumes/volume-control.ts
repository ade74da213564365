import { ApiError } from '../api-error.ts';
import type { Client } from '../client.ts';
import type { EventRecorder } from '../controller/event-recorder.ts';
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
  Stored,
} from '../kubernetes.ts';
import { defaultClass, makeVolume, noProvisioner, waitsForPod } from './new-volume.ts';

/** What a VolumeControl needs. */
export interface VolumeControlParts {
  readonly client: Client;
  readonly events: EventRecorder;
  /** The provisioners that run in the cluster. A claim for another one waits. Absent: all of them run. */
  readonly provisioners?: readonly string[];
}

/** Decides about volumes and claims. */
export interface VolumeDecisions {
  /** Writes what has become of a volume. `claims` are all claims of the cluster. */
  settle(volume: Stored<PersistentVolume>, claims: readonly Stored<PersistentVolumeClaim>[]): void;
  /** Finds a volume that exists. `waits`: the claim wants no free volume before a Pod uses it. */
  find(
    claim: Stored<PersistentVolumeClaim>,
    volumes: readonly Stored<PersistentVolume>[],
    waits: boolean,
  ): Stored<PersistentVolume> | undefined;
  bind(claim: Stored<PersistentVolumeClaim>, volume: Stored<PersistentVolume>): void;
}

/**
 * The hands of a VolumeBinder: it goes through all volumes and claims, creates new volumes, and tells people why a claim
 * has none. Settled by kubernetes v1.32, pkg/controller/volume/persistentvolume/pv_controller.go.
 */
export class VolumeControl {
  readonly #parts: VolumeControlParts;

  constructor(parts: VolumeControlParts) {
    this.#parts = parts;
  }

  /**
   * Calls `settle` for each volume. Then calls `find` for each claim that is not Bound, and `bind` if there is a volume. If
   * there is none, the StorageClass of the claim can create one. Throws the first refusal, after all had their turn.
   */
  lookAtAll(decide: VolumeDecisions): undefined {
    const { client } = this.#parts;
    const refusals: ApiError[] = [];
    // Volumes first: a claim that is made after this list cannot be missing for one of them.
    const volumes = client.list('persistentvolumes').items;
    const claims = client.list('persistentvolumeclaims').items;
    for (const volume of volumes) collect(refusals, () => decide.settle(volume, claims));
    for (const claim of claims)
      if (claim.status?.phase !== 'Bound' && !claim.metadata.deletionTimestamp)
        collect(refusals, () => this.#serve(claim, decide));
    if (refusals[0]) throw refusals[0];
    return undefined;
  }

  /** Writes the phase of a volume, if it has another one. */
  setPhase(volume: Stored<PersistentVolume>, phase: 'Available' | 'Bound' | 'Released'): void {
    if (volume.status?.phase === phase) return;
    this.#parts.client.updateStatus('persistentvolumes', { ...volume, status: { phase } });
  }

  /** Writes into the status of a claim that it is Bound, and what its volume can do. From now on, Pods can use the claim. */
  reportBound(claim: Stored<PersistentVolumeClaim>, { spec }: Stored<PersistentVolume>): void {
    const { accessModes, capacity } = spec ?? {};
    const status = {
      phase: 'Bound',
      ...(accessModes && { accessModes }),
      ...(capacity && { capacity }),
    };
    this.#parts.client.updateStatus('persistentvolumeclaims', { ...claim, status });
  }

  #serve(claim: Stored<PersistentVolumeClaim>, decide: VolumeDecisions): void {
    const { client } = this.#parts;
    const classes = client.list('storageclasses').items;
    const chosen = this.#chooseClass(claim, classes);
    const type = classes.find(({ metadata }) => metadata.name === chosen.spec?.storageClassName);
    const waits = waitsForPod(chosen, type, () => client.list('pods').items);
    const volumes = client.list('persistentvolumes').items;
    const lasting = volumes.filter(({ metadata }) => !metadata.deletionTimestamp);
    const found = decide.find(chosen, lasting, waits);
    const volume = found ?? this.#createVolume(chosen, type, waits);
    if (volume) decide.bind(chosen, volume);
  }

  /** A claim that names no class gets the one for such claims, also if that comes later. */
  #chooseClass(
    claim: Stored<PersistentVolumeClaim>,
    classes: readonly Stored<StorageClass>[],
  ): Stored<PersistentVolumeClaim> {
    const found = classes.find(({ metadata }) => metadata.annotations?.[defaultClass] === 'true');
    if (claim.spec?.storageClassName !== undefined || claim.spec?.volumeName || !found)
      return claim;
    const spec = { ...claim.spec, storageClassName: found.metadata.name };
    return this.#parts.client.update('persistentvolumeclaims', { ...claim, spec });
  }

  /** Undefined if the claim must wait. Then an event says why. */
  #createVolume(
    claim: Stored<PersistentVolumeClaim>,
    type: Stored<StorageClass> | undefined,
    waits: boolean,
  ): Stored<PersistentVolume> | undefined {
    const { client, events, provisioners } = this.#parts;
    const { storageClassName: name, volumeName } = claim.spec ?? {};
    // It wants a certain volume, and no new one.
    if (volumeName) return undefined;
    const tell = (reason: string, message: string, kind: 'Normal' | 'Warning' = 'Normal') =>
      void events.event(claim, kind, reason, message);
    const runs = (provisioner = '') =>
      provisioners?.includes(provisioner) ?? provisioner !== noProvisioner;
    if (waits)
      tell('WaitForFirstConsumer', 'waiting for first consumer to be created before binding');
    else if (type && !runs(type.provisioner))
      tell(
        'ExternalProvisioning',
        `Waiting for a volume to be created either by the external provisioner '${type.provisioner}' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.`,
      );
    else if (type) return client.create('persistentvolumes', makeVolume(claim, type));
    else if (name)
      tell('ProvisioningFailed', `storageclass.storage.k8s.io "${name}" not found`, 'Warning');
    else
      tell(
        'FailedBinding',
        'no persistent volumes available for this claim and no storage class is set',
      );
    return undefined;
  }
}

/** Does something that the apiserver can refuse. Any other error is a mistake in the code. */
function collect(refusals: ApiError[], work: () => void): void {
  try {
    work();
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    refusals.push(error);
  }
}
