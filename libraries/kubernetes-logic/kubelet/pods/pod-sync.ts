import type { KillReason, Pod, PodActions, Probe, ProbeResults, Stored } from 'course/kit';
import { t } from '../../../../text/messages.ts';
import { type ContainerRuntime, resizedSpecHash } from '../container-runtime.ts';
import { type KubeletEvent, kubeletEvents } from '../kubelet-event.ts';
import type { PodActionsPart } from '../kubelet-parts.ts';
import { type ContainerStarter, findContainer } from './container-starter.ts';

/**
 * Asks `computePodActions` what to stop and start in a Pod, and applies that to the runtime, like
 * SyncPod and SyncTerminatingPod in a real kubelet. It never blocks: if containers are still
 * stopping or a postStart hook is running, it saves the remaining work for a later `sync`.
 */
export class PodSync {
  readonly #runtime: ContainerRuntime;
  readonly #part: PodActionsPart;
  readonly #starter: ContainerStarter;
  /** Actions that are on hold until the containers being stopped have exited. */
  #pendingActions: PodActions | undefined;
  /** The names of the containers that are waiting for an earlier one's postStart hook. */
  #pendingStarts: readonly string[] = [];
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
   * a slow stop or a slow postStart hook delays the rest.
   */
  sync(pod: Stored<Pod>, results: ProbeResults, now: number): KubeletEvent[] {
    const { uid } = pod.metadata;
    const isNewPlan = this.#pendingActions === undefined;
    if (isNewPlan && this.#starter.isStarting(pod)) return [];
    if (this.#pendingStarts.length > 0)
      return [...this.#start(pod, this.#pendingStarts, now), ...this.sync(pod, results, now)];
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
    return [...events, ...this.#start(pod, actions.start, now)];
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

  /** Starts containers in order. Those after one with a postStart hook are saved for later. */
  #start(pod: Stored<Pod>, names: readonly string[], now: number): KubeletEvent[] {
    const events: KubeletEvent[] = [];
    this.#pendingStarts = [];
    for (const [index, name] of names.entries()) {
      events.push(...this.#starter.start(pod, name, now));
      if (findContainer(pod, name)?.lifecycle?.postStart && this.#starter.isStarting(pod)) {
        this.#pendingStarts = names.slice(index + 1);
        break;
      }
    }
    return events;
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
   * Asks all containers to stop, so that their preStop hooks and grace periods begin together. A
   * sidecar's signal waits for the regular containers and the later sidecars. Returns true while any
   * is still running.
   * Upstream: kubernetes v1.34, pkg/kubelet/kuberuntime/kuberuntime_termination_order.go.
   */
  #stopAll(pod: Stored<Pod>): boolean {
    const { containers = [], initContainers = [] } = pod.spec ?? {};
    const running = this.#running(pod);
    const earlierIds: string[] = [];
    for (const container of [...containers, ...initContainers.toReversed()]) {
      const id = running.find(({ name }) => name === container.name)?.id;
      if (id === undefined) continue;
      const isInit = initContainers.includes(container);
      const isSidecar = isInit && container.restartPolicy === 'Always';
      this.#runtime.stopContainer(id, getGracePeriodSeconds(pod), isSidecar ? [...earlierIds] : []);
      if (isSidecar || !isInit) earlierIds.push(id);
    }
    return this.isRunning(pod);
  }

  /** Asks these containers to stop. Returns true while any is still running. */
  #stop(pod: Stored<Pod>, targets: PodActions['kill']): boolean {
    for (const { id, name } of this.#running(pod)) {
      const target = targets.find((each) => each.id === id);
      if (!target) continue;
      const override = findFailedProbe(pod, name, target.reason)?.terminationGracePeriodSeconds;
      this.#runtime.stopContainer(id, override ?? getGracePeriodSeconds(pod));
    }
    return this.#running(pod).some(({ id }) => targets.some((each) => each.id === id));
  }

  #running({ metadata }: Stored<Pod>) {
    return this.#runtime
      .podStatus(metadata.uid)
      .containers.filter(({ state }) => state === 'Running' || state === 'Created');
  }
}

function findFailedProbe(pod: Pod, name: string, reason: KillReason): Probe | undefined {
  const container = findContainer(pod, name);
  if (reason === 'LivenessProbe') return container?.livenessProbe;
  return reason === 'StartupProbe' ? container?.startupProbe : undefined;
}

function getGracePeriodSeconds({ metadata, spec }: Stored<Pod>): number {
  return metadata.deletionGracePeriodSeconds ?? spec?.terminationGracePeriodSeconds ?? 30;
}
