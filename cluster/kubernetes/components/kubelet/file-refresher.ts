import type { Clock, Pod, Stored } from 'course/kit';
import type { ContainerPreparer, ContainerRuntime } from '#small-cluster';
import { type NodeOptions, withAddresses } from '#small-cluster';
import { tokenVolumePrefix } from '../../apiserver/admission/accounts/mount-service-account-token.ts';

/** A real kubelet takes up to a minute. */
const everyMs = 5000;

/** Gives containers that run what has changed in their ConfigMaps and Secrets, and in the labels of their Pod. */
export class FileRefresher {
  readonly #runtime: ContainerRuntime;
  readonly #provisions: NodeOptions & { readonly preparer: ContainerPreparer };
  readonly #clock: Clock;
  /** What each run has been given, as text. */
  readonly #given = new Map<string, string>();
  #lookedAt = 0;

  constructor(
    runtime: ContainerRuntime,
    provisions: NodeOptions & { readonly preparer: ContainerPreparer },
    clock: Clock,
  ) {
    this.#runtime = runtime;
    this.#provisions = provisions;
    this.#clock = clock;
  }

  refresh(pods: readonly Stored<Pod>[]): void {
    const now = this.#clock.now();
    if (now - this.#lookedAt < everyMs) return;
    this.#lookedAt = now;
    const alive = new Set<string>();
    for (const pod of pods.filter(hasFiles)) {
      const { sandboxes, containers } = this.#runtime.podStatus(pod.metadata.uid);
      const placed = withAddresses(pod, sandboxes[0]?.ip, this.#provisions);
      for (const { id, name, state } of containers)
        if (state === 'Running') {
          alive.add(id);
          this.#refreshRun(placed, name, id);
        }
    }
    for (const id of this.#given.keys()) if (!alive.has(id)) this.#given.delete(id);
  }

  /** At its first look, it does not know what the container was given: something can have changed since then. */
  #refreshRun(pod: Pod, name: string, id: string): void {
    const { containers = [], initContainers = [] } = pod.spec ?? {};
    const container = [...containers, ...initContainers].find((each) => each.name === name);
    if (!container) return;
    const given = this.#provisions.preparer.refreshFiles(pod, container);
    const text = JSON.stringify(given);
    if (given.folders?.length && this.#given.get(id) !== text)
      this.#runtime.refreshFiles?.(id, given);
    this.#given.set(id, text);
  }
}

/** Nearly every Pod has a token, which stays. */
function hasFiles({ spec }: Stored<Pod>): boolean {
  return (spec?.volumes ?? []).some(
    ({ name, configMap, secret, projected, downwardAPI }) =>
      !name.startsWith(tokenVolumePrefix) && (configMap ?? secret ?? projected ?? downwardAPI),
  );
}
