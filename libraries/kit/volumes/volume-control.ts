import { ApiError } from '../api-error.ts';
import { bindMethods } from '../bind-methods.ts';
import type { Client } from '../client.ts';
import type { EventRecorder } from '../controller/event-recorder.ts';
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
  Stored,
} from '../kubernetes.ts';
import { explainUnboundClaim } from './named-volume.ts';
import { buildVolume, defaultClass, noProvisioner, waitsForPod } from './new-volume.ts';

/** The dependencies of a VolumeControl. */
export interface VolumeControlDeps {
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
  readonly #deps: VolumeControlDeps;

  constructor(deps: VolumeControlDeps) {
    bindMethods(this, VolumeControl);
    this.#deps = deps;
  }

  /**
   * Calls `settle` for each volume, then `find` for each claim that isn't Bound, and `bind` if there is a volume for it. If
   * there isn't, the claim's StorageClass may provision one. Throws the first ApiError after processing everything.
   */
  lookAtAll(decide: VolumeDecisions): undefined {
    const { client } = this.#deps;
    const errors: ApiError[] = [];
    // List volumes first, so that any claim they refer to was created before the claims are listed.
    const volumes = client.list('persistentvolumes').items;
    const claims = client.list('persistentvolumeclaims').items;
    for (const volume of volumes) collectApiError(errors, () => decide.settle(volume, claims));
    for (const claim of claims) {
      if (claim.status?.phase !== 'Bound' && !claim.metadata.deletionTimestamp)
        collectApiError(errors, () => this.#syncClaim(claim, decide));
    }
    if (errors[0]) throw errors[0];
    return undefined;
  }

  /** Writes a volume's phase if it has changed. */
  setPhase(volume: Stored<PersistentVolume>, phase: 'Available' | 'Bound' | 'Released'): void {
    if (volume.status?.phase === phase) return;
    this.#deps.client.updateStatus('persistentvolumes', { ...volume, status: { phase } });
  }

  /** Marks a claim as Bound and copies its volume's access modes and capacity into its status. Pods can then use the claim. */
  reportBound(claim: Stored<PersistentVolumeClaim>, { spec }: Stored<PersistentVolume>): void {
    const { accessModes, capacity } = spec ?? {};
    const status = {
      phase: 'Bound',
      ...(accessModes && { accessModes }),
      ...(capacity && { capacity }),
    };
    this.#deps.client.updateStatus('persistentvolumeclaims', { ...claim, status });
  }

  #syncClaim(claim: Stored<PersistentVolumeClaim>, decide: VolumeDecisions): void {
    const { client } = this.#deps;
    const classes = client.list('storageclasses').items;
    const defaulted = this.#assignDefaultClass(claim, classes);
    const storageClass = classes.find(
      ({ metadata }) => metadata.name === defaulted.spec?.storageClassName,
    );
    const waits = waitsForPod(defaulted, storageClass, () => client.list('pods').items);
    const volumes = client.list('persistentvolumes').items;
    const liveVolumes = volumes.filter(({ metadata }) => !metadata.deletionTimestamp);
    const existing = decide.find(defaulted, liveVolumes, waits);
    if (!existing && defaulted.spec?.volumeName) {
      this.#warnAboutNamedVolume(defaulted, volumes);
      return;
    }
    const volume = existing ?? this.#createVolume(defaulted, storageClass, waits);
    if (volume) decide.bind(defaulted, volume);
  }

  /** Records why a claim didn't get the volume that it names. As upstream, a missing volume gets no event. */
  #warnAboutNamedVolume(
    claim: Stored<PersistentVolumeClaim>,
    volumes: readonly Stored<PersistentVolume>[],
  ): void {
    const volume = volumes.find(({ metadata }) => metadata.name === claim.spec?.volumeName);
    const warning = volume && explainUnboundClaim(claim, volume);
    if (warning) this.#deps.events.event(claim, 'Warning', warning.reason, warning.message);
  }

  /** Assigns the default class to a claim that names none, even if the class is created after the claim. */
  #assignDefaultClass(
    claim: Stored<PersistentVolumeClaim>,
    classes: readonly Stored<StorageClass>[],
  ): Stored<PersistentVolumeClaim> {
    const fallback = classes.find(
      ({ metadata }) => metadata.annotations?.[defaultClass] === 'true',
    );
    if (claim.spec?.storageClassName !== undefined || claim.spec?.volumeName || !fallback)
      return claim;
    const spec = { ...claim.spec, storageClassName: fallback.metadata.name };
    return this.#deps.client.update('persistentvolumeclaims', { ...claim, spec });
  }

  /** Returns undefined if the claim must wait, and records an event that explains why. */
  #createVolume(
    claim: Stored<PersistentVolumeClaim>,
    storageClass: Stored<StorageClass> | undefined,
    waits: boolean,
  ): Stored<PersistentVolume> | undefined {
    const { client, events, provisioners } = this.#deps;
    const name = claim.spec?.storageClassName;
    const recordEvent = (reason: string, message: string, kind: 'Normal' | 'Warning' = 'Normal') =>
      void events.event(claim, kind, reason, message);
    const isRunning = (provisioner = '') =>
      provisioners?.includes(provisioner) ?? provisioner !== noProvisioner;
    if (waits)
      recordEvent(
        'WaitForFirstConsumer',
        'waiting for first consumer to be created before binding',
      );
    else if (storageClass && !isRunning(storageClass.provisioner))
      recordEvent(
        'ExternalProvisioning',
        `Waiting for a volume to be created either by the external provisioner '${storageClass.provisioner}' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered.`,
      );
    else if (storageClass)
      return client.create('persistentvolumes', buildVolume(claim, storageClass));
    else if (name)
      recordEvent(
        'ProvisioningFailed',
        `storageclass.storage.k8s.io "${name}" not found`,
        'Warning',
      );
    else
      recordEvent(
        'FailedBinding',
        'no persistent volumes available for this claim and no storage class is set',
      );
    return undefined;
  }
}

/** Runs `work` and collects any ApiError. Other errors indicate a bug and are rethrown. */
function collectApiError(errors: ApiError[], work: () => void): void {
  try {
    work();
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    errors.push(error);
  }
}
