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

/** The dependencies of a VolumeControl. */
export interface VolumeControlParts {
  readonly client: Client;
  readonly events: EventRecorder;
  /** The running provisioners (by default, all). A claim for any other one waits. */
  readonly provisioners?: readonly string[];
}

/** Decides what happens to volumes and claims. */
export interface VolumeDecisions {
  /** Writes a volume's current state. `claims` holds all the claims in the cluster. */
  settle(volume: Stored<PersistentVolume>, claims: readonly Stored<PersistentVolumeClaim>[]): void;
  /** Finds an existing volume. If `waits`, the claim takes no free volume until a Pod uses it. */
  find(
    claim: Stored<PersistentVolumeClaim>,
    volumes: readonly Stored<PersistentVolume>[],
    waits: boolean,
  ): Stored<PersistentVolume> | undefined;
  bind(claim: Stored<PersistentVolumeClaim>, volume: Stored<PersistentVolume>): void;
}

/**
 * Supports a VolumeBinder by iterating over volumes and claims, creating volumes, and reporting why a claim has none.
 * Upstream: kubernetes v1.32, pkg/controller/volume/persistentvolume/pv_controller.go.
 */
export class VolumeControl {
  readonly #parts: VolumeControlParts;

  constructor(parts: VolumeControlParts) {
    this.#parts = parts;
  }

  /**
   * Calls `settle` for each volume, then `find` for each claim that isn't Bound, and `bind` if there is a volume for it. If
   * there isn't, the claim's StorageClass may provision one. Throws the first ApiError after processing everything.
   */
  lookAtAll(decide: VolumeDecisions): undefined {
    const { client } = this.#parts;
    const refusals: ApiError[] = [];
    // List volumes first, so that any claim they refer to was created before the claims are listed.
    const volumes = client.list('persistentvolumes').items;
    const claims = client.list('persistentvolumeclaims').items;
    for (const volume of volumes) collect(refusals, () => decide.settle(volume, claims));
    for (const claim of claims)
      if (claim.status?.phase !== 'Bound' && !claim.metadata.deletionTimestamp)
        collect(refusals, () => this.#serve(claim, decide));
    if (refusals[0]) throw refusals[0];
    return undefined;
  }

  /** Writes a volume's phase if it has changed. */
  setPhase(volume: Stored<PersistentVolume>, phase: 'Available' | 'Bound' | 'Released'): void {
    if (volume.status?.phase === phase) return;
    this.#parts.client.updateStatus('persistentvolumes', { ...volume, status: { phase } });
  }

  /** Marks a claim as Bound and copies its volume's access modes and capacity into its status. Pods can then use the claim. */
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

  /** Assigns the default class to a claim that names none, even if the class is created after the claim. */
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

  /** Returns undefined if the claim must wait, and records an event that explains why. */
  #createVolume(
    claim: Stored<PersistentVolumeClaim>,
    type: Stored<StorageClass> | undefined,
    waits: boolean,
  ): Stored<PersistentVolume> | undefined {
    const { client, events, provisioners } = this.#parts;
    const { storageClassName: name, volumeName } = claim.spec ?? {};
    // The claim asks for a specific volume, so don't create one.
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

/** Runs `work` and collects any ApiError. Other errors indicate a bug and are rethrown. */
function collect(refusals: ApiError[], work: () => void): void {
  try {
    work();
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    refusals.push(error);
  }
}
