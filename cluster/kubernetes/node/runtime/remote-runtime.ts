import {
  type Clock,
  type Container,
  hashContainer,
  type Pod,
  type ProbeType,
  type Random,
  type ResourceRequirements,
  type RuntimeContainer,
  type RuntimeSandbox,
  type Stored,
} from 'course/kit';
import type {
  ContainerFiles,
  ContainerRuntime,
  DetailedPodStatus,
  LoadedImageInfo,
  MachineCommand,
  MachineEvent,
  Mounts,
} from '#kubernetes-logic';
import { NotAnsweredYet, type PodEvent, type ProbeResponse, podEvents } from '#kubernetes-logic';
import { nextAddress } from './address-pool.ts';
import { findDueSignal, isSleepHook, startHook } from './hooks.ts';
import { PendingProbes } from './pending-probes.ts';
import {
  afterReboot,
  closeSandboxes,
  createId,
  getExitFields,
  getResizeFields,
  hasVariableSources,
  isAlive,
  isMountFailure,
  type Run,
  type RunningHook,
  recordStartFailure,
  toImageRequest,
} from './pod-record.ts';
import { RuntimeState } from './runtime-state.ts';
import { getSandboxConfig } from './sandbox-config.ts';

export interface RemoteRuntimeOptions {
  readonly clock: Clock;
  /** The source of ids. It must be seeded differently on every start. */
  readonly random: Random;
  /** The first three octets of the node's Pod IPs, such as `127.244.1`. Unique to the node. */
  readonly network: string;
  /** The result of `save` from before the kubelet restarted. */
  readonly saved?: string;
}

/**
 * The container runtime for a node whose containers run in another process, the machine. It tracks
 * their state, queues commands for the machine and applies the events that come back. A container
 * stays `Created` until the machine reports that it started.
 *
 * Each start of a container is a `Run` in its Pod's record. Lifecycle hooks are sent to the machine
 * as probes, so their results come back as probe results.
 */
export class RemoteRuntime implements ContainerRuntime {
  readonly #options: RemoteRuntimeOptions;
  readonly #state: RuntimeState;
  readonly #probes = new PendingProbes();
  readonly #newId = (): string => createId(this.#options.random);
  /** The Events that the kubelet hasn't taken yet, by Pod uid. */
  readonly #events = new Map<string, PodEvent[]>();
  #commands: MachineCommand[] = [];

  constructor(options: RemoteRuntimeOptions) {
    this.#options = options;
    this.#state = new RuntimeState(options.saved);
  }

  /** Exposed for the kubelet's ImageManager and AllocationManager. */
  get state(): RuntimeState {
    return this.#state;
  }

  /** Returns and clears the commands for the machine, in execution order. */
  takeCommands(): MachineCommand[] {
    this.#finishExpiredHooks();
    this.#sendDueSignals();
    const commands = this.#commands;
    this.#commands = [];
    return commands;
  }

  /** Applies events from the machine. Duplicate events have no effect. */
  handleEvents(events: readonly MachineEvent[]): void {
    for (const event of events) {
      if (event.type === 'evicted') this.#handleEviction(event);
      else if (event.type !== 'probe-result') this.#handleRunEvent(event);
      else if (!this.#handleHookResult(event)) this.#probes.recordResult(event);
    }
  }

  /**
   * Serializes the state. It assumes that the commands taken so far will be executed, so the caller
   * must keep both or neither.
   */
  save(): string {
    return this.#state.save();
  }

  /** Records that the machine was restarted, so nothing is running anymore. */
  reboot(): void {
    const now = this.#options.clock.now();
    for (const record of this.#state.pods) this.#state.write(afterReboot(record, now));
  }

  pods(): string[] {
    return this.#state.pods.map(({ pod }) => pod.uid);
  }

  podStatus(uid: string): DetailedPodStatus {
    const { sandboxes = [], runs = [], eviction } = this.#state.find(uid) ?? {};
    const containers = runs.filter(({ isGuest }) => !isGuest);
    return { sandboxes, containers, ...(eviction && { eviction }) };
  }

  ephemeralContainers(uid: string): DetailedPodStatus['containers'] {
    return this.#state.find(uid)?.runs.filter(({ isGuest }) => isGuest) ?? [];
  }

  runSandbox(pod: Stored<Pod>, attempt: number): RuntimeSandbox {
    const record = this.#state.getOrEmpty(pod);
    const initNames = (pod.spec?.initContainers ?? []).map(({ name }) => name);
    const ip = pod.spec?.hostNetwork ? '' : this.#allocateAddress();
    const sandbox: RuntimeSandbox = { id: this.#newId(), attempt, state: 'Ready', ip };
    // Keep only the previous sandbox, because older ones are never used.
    const sandboxes = [sandbox, ...record.sandboxes.slice(0, 1)];
    const runs = record.runs.filter(({ name }) => !initNames.includes(name));
    const restartCounts = { ...record.restartCounts };
    for (const { name, restartCount } of record.runs.toReversed())
      restartCounts[name] = restartCount;
    this.#state.write({ ...record, sandboxes, runs, refusals: {}, restartCounts });
    const config = getSandboxConfig(pod);
    this.#commands.push({
      type: 'run-sandbox',
      sandbox: sandbox.id,
      pod: record.pod,
      ip,
      ...config,
    });
    return sandbox;
  }

  startContainer(
    pod: Stored<Pod>,
    container: Container,
    mounts: Mounts = { files: [], shared: {} },
    loadedImage?: LoadedImageInfo,
  ): RuntimeContainer {
    const record = this.#state.getOrEmpty(pod);
    const { name, lifecycle, ports } = container;
    const graceSeconds = pod.spec?.terminationGracePeriodSeconds;
    const previous = record.runs.find((run) => run.name === name);
    const lastCount = previous?.restartCount ?? record.restartCounts?.[name];
    const restartCount = typeof lastCount === 'number' ? lastCount + 1 : 0;
    const run: Run = {
      id: `containerd://${this.#newId()}`,
      name,
      state: 'Created',
      reason: '',
      createdAt: this.#options.clock.now(),
      specHash: hashContainer(container),
      restartCount,
      request: toImageRequest(container),
      ...(loadedImage && { loadedImage }),
      resources: container.resources ?? {},
      ...(hasVariableSources(pod, name) && { env: container.env }),
      ...(lifecycle && { wishes: { lifecycle, ports, graceSeconds } }),
      ...(pod.spec?.ephemeralContainers?.some((each) => each.name === name) && { isGuest: true }),
    };
    const others = record.runs.filter((each) => each.name !== name);
    const { [name]: _, ...refusals } = record.refusals;
    const runs = [run, ...(previous ? [previous] : []), ...others];
    this.#state.write({ ...record, runs, refusals });
    this.#commands.push({
      type: 'start-container',
      id: run.id,
      sandbox: record.sandboxes[0]!.id,
      pod: record.pod,
      container,
      ...(loadedImage && { loadedImage: loadedImage.id }),
      restartCount,
      ...mounts,
    });
    return run;
  }

  refreshFiles(id: string, files: ContainerFiles): void {
    this.#commands.push({ type: 'refresh-files', id, ...files });
  }

  updateResources(id: string, resources: ResourceRequirements): void {
    this.#commands.push({ type: 'resize-container', id, resources });
  }

  takeEvents(uid: string): PodEvent[] {
    const events = this.#events.get(uid) ?? [];
    this.#events.delete(uid);
    return events;
  }

  startFailure(id: string): string | undefined {
    const failures = this.#state.pods.flatMap((record) => Object.values(record.refusals));
    return failures.find((each) => each.id === id)?.message;
  }

  stopContainer(id: string, gracePeriodSeconds: number, after: readonly string[] = []): void {
    const run = this.#state.findRun((each) => each.id === id)?.run;
    if (!run || !isAlive(run)) return;
    const isStopping = run.graceSeconds !== undefined;
    if (isStopping && run.graceSeconds <= gracePeriodSeconds) return;
    const pendingSignal = { since: this.#options.clock.now(), after };
    this.#state.updateRun(id, { graceSeconds: gracePeriodSeconds, pendingSignal });
    if (isStopping || run.startedAt === undefined) return;
    // Abandon any postStart hook, so that one that hangs can't keep the Pod from being deleted.
    this.#state.updateRun(id, { hook: undefined });
    this.#startHook(run, 'preStop', gracePeriodSeconds);
  }

  stopSandboxes(uid: string): void {
    const record = this.#state.find(uid);
    if (!record) return;
    for (const { id, state } of record.sandboxes) {
      if (state === 'Ready') this.#commands.push({ type: 'stop-sandbox', sandbox: id });
    }
    this.#state.write({ ...record, sandboxes: closeSandboxes(record) });
  }

  removePod(uid: string): void {
    this.#events.delete(uid);
    if (this.#state.delete(uid)) this.#commands.push({ type: 'remove-pod', uid });
  }

  /**
   * Returns a probe's result. Throws NotAnsweredYet until the machine has run the probe. Each
   * result is returned only once.
   */
  readonly runProbe = (pod: Stored<Pod>, container: Container, type: ProbeType): ProbeResponse => {
    const run = this.#state.getOrEmpty(pod).runs.find(({ name }) => name === container.name);
    if (run?.state !== 'Running') throw new NotAnsweredYet(container.name);
    const outcome = this.#probes.poll(run.id, container, type, () => this.#newId());
    if (outcome?.type === 'probe') this.#commands.push(outcome);
    if (outcome?.type !== 'probe-result') throw new NotAnsweredYet(container.name);
    if (outcome.result === 'failure') return { failure: outcome.message };
    if (outcome.message) this.#addEvents(run, [podEvents.probeWarning(type, outcome.message)]);
    return 'success';
  };

  #addEvents({ id }: Run, events: readonly PodEvent[]): void {
    const { uid } = this.#state.findRun((run) => run.id === id)!.record.pod;
    this.#events.set(uid, [...this.takeEvents(uid), ...events]);
  }

  #handleEviction({ uid, eviction }: Extract<MachineEvent, { type: 'evicted' }>): void {
    const record = this.#state.find(uid);
    if (!record || record.eviction) return;
    this.#state.write({ ...record, eviction });
    this.#events.set(uid, [...this.takeEvents(uid), podEvents.evicted(eviction.message)]);
  }

  #handleRunEvent(event: Extract<MachineEvent, { id: string }>): void {
    const found = this.#state.findRun(({ id }) => id === event.id);
    if (!found || !isAlive(found.run)) return;
    const { record, run } = found;
    if (event.type === 'no-image' || (event.type === 'ended' && isMountFailure(event)))
      this.#state.write(recordStartFailure(record, run, event.message ?? ''));
    else if (event.type === 'resized') this.#state.updateRun(run.id, getResizeFields(event));
    else if (event.type === 'ended') {
      this.#state.updateRun(run.id, getExitFields(run, event));
      this.#probes.forget(run.id);
    } else if (run.startedAt === undefined) {
      this.#state.updateRun(run.id, { startedAt: event.at });
      if (event.notice) this.#addEvents(run, [podEvents.imageUser(event.notice)]);
      const isStopping = run.graceSeconds !== undefined;
      if (isStopping || !this.#startHook(run, 'postStart'))
        this.#state.updateRun(run.id, { state: 'Running' });
    }
  }

  #startHook(run: Run, type: RunningHook['type'], seconds?: number): boolean {
    const started = startHook(run, type, this.#options.clock.now(), this.#newId(), seconds);
    if (!started) return false;
    this.#state.updateRun(run.id, { hook: started.hook });
    if (started.command) this.#commands.push(started.command);
    return true;
  }

  /** Returns false if the result doesn't belong to a hook. */
  #handleHookResult({
    probeId,
    result,
    message,
  }: Extract<MachineEvent, { type: 'probe-result' }>): boolean {
    const run = this.#state.findRun(({ hook }) => hook?.question === probeId)?.run;
    if (run?.hook) this.#finishHook(run, run.hook, result === 'success' ? undefined : message);
    return run !== undefined;
  }

  #finishExpiredHooks(): void {
    const now = this.#options.clock.now();
    for (const run of this.#state.pods.flatMap(({ runs }) => runs)) {
      if (!run.hook || run.hook.until > now) continue;
      this.#finishHook(run, run.hook, isSleepHook(run, run.hook) ? undefined : 'it timed out');
    }
  }

  #sendDueSignals(): void {
    for (const { runs } of this.#state.pods) {
      for (const run of runs) {
        const command = findDueSignal(run, runs, this.#options.clock.now());
        if (!command) continue;
        this.#state.updateRun(run.id, { hook: undefined, pendingSignal: undefined });
        this.#commands.push(command);
      }
    }
  }

  /**
   * Finishes a hook. A failed postStart hook stops the container, which never counts as running.
   * After a preStop hook, the container is stopped regardless of the result.
   */
  #finishHook(run: Run, hook: RunningHook, failure: string | undefined): void {
    const { id, wishes } = run;
    this.#state.updateRun(id, { hook: undefined });
    if (failure !== undefined) this.#addEvents(run, podEvents.hookFailed(hook.type));
    if (hook.type === 'preStop') return;
    if (failure === undefined) this.#state.updateRun(id, { state: 'Running' });
    else {
      this.#state.updateRun(id, { message: `PostStartHook failed: ${failure}` });
      this.stopContainer(id, wishes?.graceSeconds ?? 30);
    }
  }

  #allocateAddress(): string {
    const taken = new Set(this.#state.readySandboxes.map(({ ip }) => ip));
    this.#state.address = nextAddress(this.#options.network, taken, this.#state.address);
    return this.#state.address;
  }
}
