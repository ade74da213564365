import {
  type Clock,
  type Container,
  hashContainer,
  type Pod,
  type ProbeType,
  type Random,
  type RuntimeContainer,
  type RuntimeSandbox,
  type Stored,
} from 'course/kit';
import type {
  ContainerFiles,
  ContainerRuntime,
  DetailedPodStatus,
  MachineCommand,
  MachineEvent,
  Mounts,
} from '#small-cluster';
import { NotAnsweredYet, type ProbeResponse } from '#small-cluster';
import { nextAddress } from './address-pool.ts';
import { beginHook, graceAfter, onlyWaits } from './hooks.ts';
import {
  closeSandboxes,
  endRun,
  hasVariableSources,
  isAlive,
  lacksVolume,
  type Run,
  type RunningHook,
  rebootRoom,
  refuseRun,
  requestImage,
} from './pod-record.ts';
import { ProbeQuestions } from './probe-questions.ts';
import { RuntimeState } from './runtime-state.ts';
import { readWishes } from './sandbox-wishes.ts';

/** Of what an OrderingRuntime is made. */
export interface OrderingRuntimeSettings {
  readonly clock: Clock;
  /** Ids come from it. It has to differ from one start to the next. */
  readonly random: Random;
  /** The first three numbers of its Pods' addresses: `127.244.1`. No other node has them. */
  readonly network: string;
  /** What `save` gave before the kubelet was started again. */
  readonly saved?: string;
}

/**
 * The container runtime of a node whose containers are real and run elsewhere. It keeps the books: what has to be done it gives
 * as orders, and what became of it it hears as news. A container is `Created` until the news of its start.
 */
export class OrderingRuntime implements ContainerRuntime {
  readonly #settings: OrderingRuntimeSettings;
  readonly #books: RuntimeState;
  readonly #questions = new ProbeQuestions();
  #orders: MachineCommand[] = [];

  constructor(settings: OrderingRuntimeSettings) {
    this.#settings = settings;
    this.#books = new RuntimeState(settings.saved);
  }

  /** For the kubelet's ImageManager, which notes the node's images in them. */
  get books(): RuntimeState {
    return this.#books;
  }

  /** What the machine has to do, in this order. Each order is given once. */
  takeOrders(): MachineCommand[] {
    this.#endLateHooks();
    const orders = this.#orders;
    this.#orders = [];
    return orders;
  }

  /** What the machine has done, and what happened to it. The same news twice change nothing. */
  hear(news: readonly MachineEvent[]): void {
    for (const each of news)
      if (each.news !== 'answered') this.#hearOfRun(each);
      else if (!this.#hearOfHook(each)) this.#questions.hear(each);
  }

  /** The books as text. They belong to the orders that were taken before: whoever keeps one has to keep the other. */
  save(): string {
    return this.#books.save();
  }

  /** The machine was switched off and on: nothing of what was there runs any more. */
  reboot(): void {
    const now = this.#settings.clock.now();
    for (const room of this.#books.pods) this.#books.write(rebootRoom(room, now));
  }

  pods(): string[] {
    return this.#books.pods.map(({ pod }) => pod.uid);
  }

  podStatus(uid: string): DetailedPodStatus {
    const { sandboxes = [], runs = [] } = this.#books.find(uid) ?? {};
    return { sandboxes, containers: runs.filter(({ isGuest }) => !isGuest) };
  }

  ephemeralContainers(uid: string): DetailedPodStatus['containers'] {
    return this.#books.find(uid)?.runs.filter(({ isGuest }) => isGuest) ?? [];
  }

  runSandbox(pod: Stored<Pod>, attempt: number): RuntimeSandbox {
    const room = this.#books.getOrEmpty(pod);
    const inits = (pod.spec?.initContainers ?? []).map(({ name }) => name);
    const ip = pod.spec?.hostNetwork ? '' : this.#takeAddress();
    const sandbox: RuntimeSandbox = { id: this.#newId(), attempt, state: 'Ready', ip };
    // Sandboxes before the last one tell nobody anything.
    const sandboxes = [sandbox, ...room.sandboxes.slice(0, 1)];
    const runs = room.runs.filter(({ name }) => !inits.includes(name));
    this.#books.write({ ...room, sandboxes, runs, refusals: {} });
    const wishes = readWishes(pod);
    this.#orders.push({ do: 'run-sandbox', sandbox: sandbox.id, pod: room.pod, ip, ...wishes });
    return sandbox;
  }

  startContainer(
    pod: Stored<Pod>,
    container: Container,
    outfit: Mounts = { files: [], shared: {} },
  ): RuntimeContainer {
    const room = this.#books.getOrEmpty(pod);
    const { name, lifecycle, ports } = container;
    const before = room.runs.find((run) => run.name === name);
    const restartCount = before ? before.restartCount + 1 : 0;
    const run: Run = {
      id: `containerd://${this.#newId()}`,
      name,
      state: 'Created',
      reason: '',
      createdAt: this.#settings.clock.now(),
      specHash: hashContainer(container),
      restartCount,
      request: requestImage(container),
      ...(hasVariableSources(pod, name) && { env: container.env }),
      ...(lifecycle && { wishes: { lifecycle, ports } }),
      ...(pod.spec?.ephemeralContainers?.some((each) => each.name === name) && { isGuest: true }),
    };
    const others = room.runs.filter((each) => each.name !== name);
    const { [name]: _, ...refusals } = room.refusals;
    const runs = [run, ...(before ? [before] : []), ...others];
    this.#books.write({ ...room, runs, refusals });
    this.#orders.push({
      do: 'start-container',
      id: run.id,
      sandbox: room.sandboxes[0]!.id,
      pod: room.pod,
      container,
      restartCount,
      ...outfit,
    });
    return run;
  }

  refreshFiles(id: string, files: ContainerFiles): void {
    this.#orders.push({ do: 'refresh-files', id, ...files });
  }

  startFailure(id: string): string | undefined {
    const refusals = this.#books.pods.flatMap((room) => Object.values(room.refusals));
    return refusals.find((each) => each.id === id)?.message;
  }

  stopContainer(id: string, gracePeriodSeconds: number): void {
    const run = this.#books.findRun((each) => each.id === id)?.run;
    if (!run || !isAlive(run)) return;
    const isTold = run.graceSeconds !== undefined;
    // Told again, it can only be hurried.
    if (isTold && run.graceSeconds <= gracePeriodSeconds) return;
    this.#books.updateRun(id, { graceSeconds: gracePeriodSeconds, hook: undefined });
    const mayHook = !isTold && run.state === 'Running';
    if (!mayHook || !this.#beginHook(run, 'preStop', gracePeriodSeconds))
      this.#orders.push({ do: 'stop-container', id, gracePeriodSeconds });
  }

  stopSandboxes(uid: string): void {
    const room = this.#books.find(uid);
    if (!room) return;
    for (const { id, state } of room.sandboxes)
      if (state === 'Ready') this.#orders.push({ do: 'stop-sandbox', sandbox: id });
    this.#books.write({ ...room, sandboxes: closeSandboxes(room) });
  }

  removePod(uid: string): void {
    if (this.#books.delete(uid)) this.#orders.push({ do: 'remove-pod', uid });
  }

  /** How a container answers a probe. Throws NotAnsweredYet until the machine has asked it; then the answer counts once. */
  readonly answers = (pod: Stored<Pod>, container: Container, type: ProbeType): ProbeResponse => {
    const run = this.#books.getOrEmpty(pod).runs.find(({ name }) => name === container.name);
    if (run?.state !== 'Running') throw new NotAnsweredYet(container.name);
    const said = this.#questions.ask(run.id, container, type, () => this.#newId());
    if (said && 'do' in said) this.#orders.push(said);
    if (!said || 'do' in said) throw new NotAnsweredYet(container.name);
    return said.result === 'success' ? 'success' : { failure: said.message };
  };

  #hearOfRun(news: Exclude<MachineEvent, { news: 'answered' }>): void {
    const found = this.#books.findRun(({ id }) => id === news.id);
    if (!found || !isAlive(found.run)) return;
    const { record, run } = found;
    if (news.news === 'no-image' || (news.news === 'ended' && lacksVolume(news)))
      this.#books.write(refuseRun(record, run, news.message ?? ''));
    else if (news.news === 'ended') {
      this.#books.updateRun(run.id, endRun(run, news));
      this.#questions.forget(run.id);
    } else if (run.startedAt === undefined) {
      this.#books.updateRun(run.id, { startedAt: news.at });
      const isStopped = run.graceSeconds !== undefined;
      if (isStopped || !this.#beginHook(run, 'postStart'))
        this.#books.updateRun(run.id, { state: 'Running' });
    }
  }

  #beginHook(run: Run, type: RunningHook['type'], seconds?: number): boolean {
    const begun = beginHook(run, type, this.#settings.clock.now(), this.#newId(), seconds);
    if (!begun) return false;
    this.#books.updateRun(run.id, { hook: begun.hook });
    if (begun.order) this.#orders.push(begun.order);
    return true;
  }

  /** False when the answer is not that of a hook. */
  #hearOfHook({ question, result, message }: Extract<MachineEvent, { news: 'answered' }>): boolean {
    const run = this.#books.findRun(({ hook }) => hook?.question === question)?.run;
    if (run?.hook) this.#endHook(run, run.hook, result === 'success' ? undefined : message);
    return run !== undefined;
  }

  #endLateHooks(): void {
    const now = this.#settings.clock.now();
    for (const run of this.#books.pods.flatMap(({ runs }) => runs)) {
      if (!run.hook || run.hook.until > now) continue;
      this.#endHook(run, run.hook, onlyWaits(run, run.hook) ? undefined : 'it timed out');
    }
  }

  /** A container whose postStart hook fails has to end. One that is to end does so whatever became of its preStop hook. */
  #endHook(run: Run, hook: RunningHook, failure: string | undefined): void {
    const { id, graceSeconds = 30 } = run;
    this.#books.updateRun(id, { hook: undefined, state: 'Running' });
    if (hook.type === 'preStop') {
      const gracePeriodSeconds = graceAfter(hook, graceSeconds, this.#settings.clock.now());
      this.#orders.push({ do: 'stop-container', id, gracePeriodSeconds });
    } else if (failure !== undefined) {
      this.#books.updateRun(id, { message: `PostStartHook failed: ${failure}` });
      this.stopContainer(id, graceSeconds);
    }
  }

  #takeAddress(): string {
    const taken = new Set(this.#books.readySandboxes.map(({ ip }) => ip));
    this.#books.address = nextAddress(this.#settings.network, taken, this.#books.address);
    return this.#books.address;
  }

  /** 64 hexadecimal digits, as containerd's. */
  #newId(): string {
    const digits = () =>
      this.#settings.random
        .intn(2 ** 32)
        .toString(16)
        .padStart(8, '0');
    return Array.from({ length: 8 }, digits).join('');
  }
}
