import type { Pod, PodActions, ProbeResults, Stored } from 'course/kit';
import { t } from '../../../../text/messages.ts';
import { type ContainerRuntime, resizedSpecHash } from '../container-runtime.ts';
import { type KubeletEvent, kubeletEvents } from '../kubelet-event.ts';
import type { PodActionsPart } from '../kubelet-parts.ts';
import type { ContainerStarter } from './container-starter.ts';

/**
 * Asks `computePodActions` what to stop and start in a Pod, and applies that to the runtime, like
 * SyncPod and SyncTerminatingPod in a real kubelet. It never blocks: if containers are still
 * stopping, it saves the actions and resumes them in a later `sync`.
 */
export class PodSync {
  readonly #runtime: ContainerRuntime;
  readonly #part: PodActionsPart;
  readonly #starter: ContainerStarter;
  /** Actions that are on hold until the containers being stopped have exited. */
  #pendingActions: PodActions | undefined;
  #isTerminating = false;
  /** The IDs of the containers already known to have exited. */
  #exitedIds: ReadonlySet<string> | undefined;

  constructor(runtime: ContainerRuntime, part: PodActionsPart, starter: ContainerStarter) {
    this.#runtime = runtime;
    this.#part = part;
    this.#starter = starter;
  }

  /** Reports whether any of the Pod's containers is running. */
  isRunning(pod: Stored<Pod>): boolean {
    return this.#running(pod).length > 0;
  }

  /**
   * Returns events for the containers that exited since the last call. The first call ignores
   * earlier exits.
   */
  takeExitEvents({ metadata }: Stored<Pod>): KubeletEvent[] {
    const { containers } = this.#runtime.podStatus(metadata.uid);
    const exited = containers.filter(({ state }) => state === 'Exited');
    const ids = new Set(exited.map(({ id }) => id));
    const previousIds = this.#exitedIds ?? ids;
    this.#exitedIds = ids;
    return exited
      .filter(({ id }) => !previousIds.has(id))
      .map(({ name, exitCode = 0 }) => kubeletEvents.exited(name, exitCode));
  }

  /**
   * Stops containers, creates a sandbox and starts containers, in that order. As in a real kubelet,
   * a slow stop delays the rest.
   */
  sync(pod: Stored<Pod>, results: ProbeResults, now: number): KubeletEvent[] {
    const { uid } = pod.metadata;
    const isNewPlan = this.#pendingActions === undefined;
    if (isNewPlan && this.#starter.isStarting(pod)) return [];
    const actions =
      this.#pendingActions ??
      this.#part.computePodActions(pod, this.#runtime.podStatus(uid), results);
    const events: KubeletEvent[] = [];
    if (isNewPlan && actions.start.length > 0 && this.#starter.isBlocked(pod, now, events))
      return events;
    if (isNewPlan) events.push(...this.#stopEvents(pod, actions));
    const isStopping = actions.killPod ? this.#stopAll(pod) : this.#stop(pod, actions.kill);
    events.push(...this.takeExitEvents(pod));
    this.#pendingActions = isStopping ? actions : undefined;
    if (isStopping) return events;
    if (actions.killPod) this.#runtime.stopSandboxes(uid);
    if (actions.createSandbox) {
      const { attempt, ip } = this.#runtime.runSandbox(pod, actions.attempt);
      events.push(kubeletEvents.sandboxCreated(attempt, ip));
    }
    return [...events, ...actions.start.flatMap((name) => this.#starter.start(pod, name, now))];
  }

  /** Stops all running containers, and then the sandbox. */
  terminate(pod: Stored<Pod>, cause: string): KubeletEvent[] {
    const names = this.#running(pod).map(({ name }) => name);
    const events =
      names.length > 0 && !this.#isTerminating ? [kubeletEvents.podStopped(cause, names)] : [];
    this.#isTerminating = true;
    if (!this.#stopAll(pod)) this.#runtime.stopSandboxes(pod.metadata.uid);
    return [...events, ...this.takeExitEvents(pod)];
  }

  /** Returns events for what is about to be stopped, and why. */
  #stopEvents(pod: Stored<Pod>, { killPod, createSandbox, kill }: PodActions): KubeletEvent[] {
    const running = this.#running(pod);
    if (!killPod)
      return running.flatMap(({ id, name, specHash }) =>
        kill
          .filter((each) => each.id === id)
          .map(({ reason }) =>
            specHash === resizedSpecHash
              ? kubeletEvents.resizing(name)
              : kubeletEvents.killing(name, reason),
          ),
      );
    const { sandboxes } = this.#runtime.podStatus(pod.metadata.uid);
    if (createSandbox) return sandboxes.length > 0 ? [kubeletEvents.sandboxChanged()] : [];
    const names = running.map(({ name }) => name);
    return names.length > 0
      ? [kubeletEvents.podStopped(t('the Pod has nothing left to do'), names)]
      : [];
  }

  /**
   * Stops the regular containers, then the sidecars in reverse order. Returns true while any is
   * still running.
   */
  #stopAll(pod: Stored<Pod>): boolean {
    const { containers = [], initContainers = [] } = pod.spec ?? {};
    const groups = [containers, ...initContainers.toReversed().map((each) => [each])];
    return groups.some((group) => {
      const names = group.map(({ name }) => name);
      return this.#stop(
        pod,
        this.#running(pod).filter(({ name }) => names.includes(name)),
      );
    });
  }

  /** Asks these containers to stop. Returns true while any is still running. */
  #stop(pod: Stored<Pod>, targets: readonly { readonly id: string }[]): boolean {
    for (const { id } of targets) this.#runtime.stopContainer(id, getGracePeriodSeconds(pod));
    return this.#running(pod).some(({ id }) => targets.some((each) => each.id === id));
  }

  #running({ metadata }: Stored<Pod>) {
    return this.#runtime
      .podStatus(metadata.uid)
      .containers.filter(({ state }) => state === 'Running' || state === 'Created');
  }
}

function getGracePeriodSeconds({ metadata, spec }: Stored<Pod>): number {
  return metadata.deletionGracePeriodSeconds ?? spec?.terminationGracePeriodSeconds ?? 30;
}
