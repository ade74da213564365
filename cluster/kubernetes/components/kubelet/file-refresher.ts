import type { Clock, Pod, Stored } from 'course/kit';
import type { ContainerPreparer, ContainerRuntime } from '#kubernetes-logic';
import {
  MissingSource,
  type NodeOptions,
  type PodEvent,
  podEvents,
  withAddresses,
} from '#kubernetes-logic';
import { tokenVolumePrefix } from '../../apiserver/admission/accounts/mount-service-account-token.ts';

/** A real kubelet can take up to a minute. */
const refreshIntervalMs = 5000;

/**
 * Updates the mounted files of running containers when their ConfigMaps, Secrets or Pod labels
 * change.
 */
export class FileRefresher {
  readonly #runtime: ContainerRuntime;
  readonly #nodeOptions: NodeOptions & { readonly preparer: ContainerPreparer };
  readonly #clock: Clock;
  /** The files last sent to each container, as JSON, by container id. */
  readonly #lastSent = new Map<string, string>();
  /** Why a running Pod's volumes couldn't be updated last time, by uid. */
  #errors = new Map<string, string>();
  #lastRefreshAt = 0;

  constructor(
    runtime: ContainerRuntime,
    nodeOptions: NodeOptions & { readonly preparer: ContainerPreparer },
    clock: Clock,
  ) {
    this.#runtime = runtime;
    this.#nodeOptions = nodeOptions;
    this.#clock = clock;
  }

  /** Returns Events for the Pods whose volumes can no longer be updated. */
  refresh(pods: readonly Stored<Pod>[]): { pod: Stored<Pod>; events: PodEvent[] }[] {
    const now = this.#clock.now();
    if (now - this.#lastRefreshAt < refreshIntervalMs) return [];
    this.#lastRefreshAt = now;
    const runningIds = new Set<string>();
    const runningPods = new Set<Stored<Pod>>();
    for (const pod of pods.filter(hasRefreshableFiles)) {
      const { sandboxes, containers } = this.#runtime.podStatus(pod.metadata.uid);
      const podWithAddresses = withAddresses(pod, sandboxes[0]?.ip, this.#nodeOptions);
      for (const { id, name, state } of containers) {
        if (state === 'Running') {
          runningIds.add(id);
          if (!pod.metadata.deletionTimestamp) runningPods.add(pod);
          this.#refreshContainer(podWithAddresses, name, id);
        }
      }
    }
    for (const id of this.#lastSent.keys()) {
      if (!runningIds.has(id)) this.#lastSent.delete(id);
    }
    const previous = this.#errors;
    this.#errors = new Map();
    return [...runningPods].map((pod) => ({ pod, events: this.#checkVolumes(pod, previous) }));
  }

  /** Returns an Event if a volume's source is missing, unless that was reported last time. */
  #checkVolumes(pod: Stored<Pod>, previous: ReadonlyMap<string, string>): PodEvent[] {
    const { uid } = pod.metadata;
    try {
      this.#nodeOptions.preparer.checkVolumes(pod);
      return [];
    } catch (error) {
      if (!(error instanceof MissingSource)) throw error;
      this.#errors.set(uid, error.message);
      return previous.get(uid) === error.message ? [] : [podEvents.failedMount(error.message)];
    }
  }

  /**
   * Sends a container its files if they changed. The first check always sends them, since they may
   * have changed after the container started.
   */
  #refreshContainer(pod: Pod, name: string, id: string): void {
    const { containers = [], initContainers = [] } = pod.spec ?? {};
    const container = [...containers, ...initContainers].find((each) => each.name === name);
    if (!container) return;
    const files = this.#nodeOptions.preparer.refreshFiles(pod, container);
    const serialized = JSON.stringify(files);
    if (files.folders?.length && this.#lastSent.get(id) !== serialized)
      this.#runtime.refreshFiles?.(id, files);
    this.#lastSent.set(id, serialized);
  }
}

/**
 * Returns true if a Pod has volumes whose files may change. The service account token, which almost
 * every Pod has, is excluded because it doesn't.
 */
function hasRefreshableFiles({ spec }: Stored<Pod>): boolean {
  return (spec?.volumes ?? []).some(
    ({ name, configMap, secret, projected, downwardAPI }) =>
      !name.startsWith(tokenVolumePrefix) && (configMap ?? secret ?? projected ?? downwardAPI),
  );
}
