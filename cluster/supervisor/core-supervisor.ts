// The core is the sandboxed process that runs a live cluster's Kubernetes components. It only runs
// during an exchange, in which it receives a batch of work and returns the output. A batch holds
// client requests, events from the machines that run containers, and turns. A turn lets one
// component run once.
import { setTimeout as sleep } from 'node:timers/promises';
import type { MachineEvent } from '#kubernetes-logic';
import type { ExternalCall } from '../kubernetes/apiserver/admission/external-calls.ts';
import type { CoreInput, CoreOutput, Interference } from '../kubernetes/live/exchange.ts';
import { formatCoreRequest, getTargetComponent } from '../kubernetes/live/format-core-request.ts';
import type { ComponentParts } from '../kubernetes/live/live-cluster.ts';
import type { UsageReport } from '../kubernetes/node/metrics/metrics-server.ts';
import { Batcher, type Work } from './batcher.ts';
import { findBlamedParts, flowControlTurn, newRequestsTurn, watchesTurn } from './blamed-parts.ts';
import type { CoreBundle } from './core-bundle.ts';
import { CoreLost, type CoreProcess } from './core-process.ts';
import { CoreStarter, type CoreStarterOptions } from './core-starter.ts';
import { type CallExternal, sendWithExternalCalls } from './external-calls.ts';
import { FailureIsolator } from './failure-isolator.ts';
import { type NewRequest, RequestQueue, type StreamedResponse } from './request-queue.ts';
import { clusterNow } from './steady-clock.ts';
import type { RuntimeStateFile } from './store/runtime-state-file.ts';

export interface CoreSupervisorOptions extends CoreStarterOptions {
  readonly runtimeStateFile: RuntimeStateFile;
  /** Calls servers outside the core, such as webhooks. If absent, none are reachable. */
  readonly callExternal?: CallExternal;
  /** Returns the same array until the images change. If absent, there are none. */
  readonly listLoadedImages?: () => CoreInput['loadedImages'];
}

/** Receives the core's output. */
export interface CoreListener {
  onCommands(commands: CoreOutput['commands']): void;
  onWrites(writes: CoreOutput['writes']): void;
  onCallCounts?(counts: NonNullable<CoreOutput['callCounts']>): void;
  onFailures(failures: CoreOutput['failures']): void;
}

// The interval between rounds of turns, for a busy and for an idle cluster.
const busyIntervalMs = 10;
const idleIntervalMs = 500;
/** How long components pause after a disk write fails. */
const diskRetryMs = 5000;
/** The delay before retrying a failed start. */
const retryMs = 1000;

/**
 * Some turns don't belong to a component. This maps each to the component that its failures are
 * reported under.
 */
const failureOwners: Readonly<Record<string, string>> = {
  [watchesTurn]: 'etcd',
  [newRequestsTurn]: 'apiserver',
  [flowControlTurn]: 'apiserver',
};

/** The input for one exchange. */
interface Batch extends Work {
  readonly machineEvents: Record<string, readonly MachineEvent[]>;
}

/**
 * Keeps a live cluster's core running. It feeds the core time, requests and machine events, and
 * saves every write to disk before anyone sees it. If the core's process dies, a new one resumes
 * from the saved state.
 */
export class CoreSupervisor {
  readonly #options: CoreSupervisorOptions;
  readonly #listener: CoreListener;
  readonly #requests = new RequestQueue(() => this.#wake?.());
  readonly #isolator = new FailureIsolator();
  readonly #batcher = new Batcher(this.#requests, this.#isolator);
  readonly #runtimeStates: Record<string, string>;
  readonly #starter: CoreStarter;
  /**
   * The latest injected fault or repair for each component, etcd member and node. They're replayed
   * to every new core.
   */
  readonly #interferences = new Map<string, Interference>();
  #machineEvents: Record<string, readonly MachineEvent[]> = {};
  #usage: readonly UsageReport[] = [];
  /** The loaded images as the current process knows them. */
  #loadedImages: CoreInput['loadedImages'];
  #process!: CoreProcess;
  #nextTurnAt = 0;
  #turnsLeft: string[] = [];
  #wake: (() => void) | undefined;
  #pendingSwap:
    | { readonly learnerIds: readonly string[]; readonly settle: (error?: Error) => void }
    | undefined;
  #isClosing = false;
  #loop: Promise<void> = Promise.resolve();

  private constructor(options: CoreSupervisorOptions, listener: CoreListener) {
    this.#options = options;
    this.#listener = listener;
    this.#runtimeStates = options.runtimeStateFile.read();
    this.#starter = new CoreStarter(options, this.#runtimeStates, (component, error) =>
      this.#reportFailure(component, error),
    );
  }

  /** Starts the core from the state on disk, and resolves when it's ready for requests. */
  static async start(
    options: CoreSupervisorOptions,
    listener: CoreListener,
  ): Promise<CoreSupervisor> {
    const core = new CoreSupervisor(options, listener);
    core.#adopt(await core.#starter.start());
    core.#loop = core.#runLoop();
    return core;
  }

  /** The exercises that currently use the learner's file. */
  get learnerIds(): readonly string[] {
    return this.#starter.learnerIds;
  }

  /** Exercises whose files stopped the whole cluster. Their reference solutions run instead. */
  get excluded(): ReadonlySet<string> {
    return this.#starter.excluded;
  }

  get pid(): number | undefined {
    return this.#process.pid;
  }

  get components(): readonly ComponentParts[] {
    return this.#process.components;
  }

  /** What has been stopped, disconnected or restarted. */
  get interferences(): readonly Interference[] {
    return [...this.#interferences.values()];
  }

  /**
   * Stops, disconnects or restarts something in the cluster. The effect lasts as long as the
   * cluster runs.
   */
  async interfere(interference: Interference): Promise<void> {
    const { do: _, ...target } = interference;
    this.#interferences.set(JSON.stringify(target), interference);
    await this.#requests.send({ deed: interference });
  }

  waitingUntil(component: string): number | undefined {
    return this.#isolator.waitingUntil(component);
  }

  /** Maps a stack trace to a line in the learner's files. */
  locate(stack: string): ReturnType<CoreBundle['locate']> {
    return this.#process.bundle.locate(stack);
  }

  send(request: NewRequest): ReturnType<RequestQueue['send']> {
    const { callExternal } = this.#options;
    return sendWithExternalCalls(request, callExternal, async (attempt) => {
      const response = await this.#requests.send(attempt);
      return { response, result: response };
    });
  }

  sendStreaming(request: NewRequest): Promise<StreamedResponse> {
    const { callExternal } = this.#options;
    return sendWithExternalCalls(request, callExternal, async (attempt) => {
      const result = await this.#requests.sendStreaming(attempt);
      return { response: result.response, result };
    });
  }

  addMachineEvents(node: string, machineEvents: readonly MachineEvent[]): void {
    this.#machineEvents[node] = [...(this.#machineEvents[node] ?? []), ...machineEvents];
    this.#nextTurnAt = 0;
    this.#wake?.();
  }

  /** Stores the containers' resource usage for the next exchange. */
  setUsage(usage: readonly UsageReport[]): void {
    this.#usage = usage;
  }

  /**
   * Restarts the core with a new set of learner's files. If they fail to start, rejects and keeps
   * the old core.
   */
  swapParts(learnerIds: readonly string[]): Promise<void> {
    return new Promise((resolve, reject) => {
      const settle = (error?: Error) => (error ? reject(error) : resolve());
      this.#pendingSwap = { learnerIds, settle };
      this.#wake?.();
    });
  }

  async close(): Promise<void> {
    this.#isClosing = true;
    this.#wake?.();
    await this.#loop;
    this.#requests.close('the cluster is shutting down');
    this.#process.kill();
    await this.#process.exited;
    this.#options.files.close();
    this.#options.runtimeStateFile.flush();
  }

  #adopt(process: CoreProcess): void {
    this.#process = process;
    this.#loadedImages = undefined;
    process.acceptDebuggers();
    for (const interference of this.interferences) void this.#requests.send({ deed: interference });
  }

  async #runLoop(): Promise<void> {
    while (!this.#isClosing) {
      await this.#awaitWork();
      if (this.#pendingSwap) await this.#performSwap();
      const batch = this.#nextBatch();
      try {
        const { timeoutFactor } = this.#starter.state;
        const output = await this.#process.exchange(this.#toInput(batch), timeoutFactor);
        this.#isolator.recordCpuTime(this.#process.lastExchangeCpuMs);
        if (await this.#persist(batch, output)) this.#deliver(batch, output);
      } catch (error) {
        await this.#recover(batch, error as Error);
      }
    }
  }

  #awaitWork(): Promise<void> | undefined {
    const ms = this.#nextTurnAt - clusterNow();
    // Flow control only needs exchanges of its own while a failure is being isolated.
    const { hasUnsent, isHolding } = this.#requests;
    const hasWork = hasUnsent || (isHolding && this.#isolator.isIsolating);
    if (ms <= 0 || hasWork || this.#pendingSwap || this.#isClosing) return undefined;
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, ms);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }

  #nextBatch(): Batch {
    const names = this.components.map(({ name }) => name);
    if (this.#turnsLeft.length === 0 && clusterNow() >= this.#nextTurnAt)
      // Flow control is never backed off, because no lease can be renewed without it.
      this.#turnsLeft = [...this.#isolator.allowed([watchesTurn, ...names]), flowControlTurn];
    const machineEvents = this.#machineEvents;
    this.#machineEvents = {};
    return { ...this.#batcher.next(this.#turnsLeft), machineEvents };
  }

  #toInput({ waiting, announced = [], machineEvents, turns, extraTurn }: Batch): CoreInput {
    const requests = waiting.map(({ request }) => request);
    const snapshot = this.#starter.state.isSnapshotDue;
    const usage = this.#usage;
    this.#usage = [];
    const knownImages = this.#loadedImages;
    const loadedImages = this.#options.listLoadedImages?.();
    this.#loadedImages = loadedImages;
    const hasTurn = (name: string) =>
      !this.#isolator.isIsolating || name === extraTurn || turns.includes(name);
    const others = { streams: hasTurn(watchesTurn), dispatches: hasTurn(flowControlTurn) };
    return {
      now: clusterNow(),
      requests,
      announced,
      machineEvents,
      ...(loadedImages && loadedImages !== knownImages && { loadedImages }),
      usage,
      turns,
      ...others,
      snapshot,
    };
  }

  /**
   * Saves the output before any response is sent. If the write fails, restarts the core from the
   * state on disk and returns false.
   */
  async #persist({ waiting, machineEvents }: Batch, output: CoreOutput): Promise<boolean> {
    try {
      this.#starter.state.save(output);
      return true;
    } catch (error) {
      this.#reportFailure('disk', error as Error);
      const failed = `the cluster can't write to disk: ${(error as Error).message}`;
      for (const attempt of waiting) attempt.settle({ id: attempt.request.id, failed });
      this.#requeueEvents(machineEvents);
      await this.#restart();
      this.#nextTurnAt = clusterNow() + diskRetryMs;
      return false;
    }
  }

  #deliver({ waiting, turns }: Batch, output: CoreOutput): void {
    if (Object.keys(output.runtimeStates).length > 0)
      this.#options.runtimeStateFile.save(Object.assign(this.#runtimeStates, output.runtimeStates));
    this.#requests.deliver(waiting, output);
    this.#listener.onCommands(output.commands);
    for (const call of output.calls ?? []) void this.#makeExternalCall(call);
    this.#listener.onWrites(output.writes);
    if (output.callCounts) this.#listener.onCallCounts?.(output.callCounts);
    this.#listener.onFailures(output.failures);
    if (this.#turnsLeft.length > 0) return;
    if (output.busy) this.#nextTurnAt = Math.min(this.#nextTurnAt, clusterNow() + busyIntervalMs);
    else if (turns.length > 0) this.#nextTurnAt = clusterNow() + idleIntervalMs;
  }

  /** Makes an external call for a component, which does its own retries. */
  async #makeExternalCall(call: ExternalCall): Promise<void> {
    const externalResponse = await this.#options.callExternal?.(call);
    if (externalResponse) await this.#requests.send({ externalResponse });
  }

  /**
   * Restarts the core after a crash. If the crash can be pinned on one request, that request fails.
   * If it's pinned on a component's turn or a query, the learner's files behind it are replaced
   * with reference solutions. Other unanswered requests are retried, because none of their effects
   * reached the disk.
   */
  async #recover(batch: Batch, error: Error): Promise<void> {
    const { waiting, extraTurn, machineEvents } = batch;
    const turns = extraTurn ? [extraTurn] : batch.turns;
    const requests = waiting.map(({ request }) => formatCoreRequest(request));
    const wasKilled = error instanceof CoreLost && error.reason === 'killed';
    const culprit = wasKilled ? undefined : this.#isolator.recordCrash({ requests, turns });
    const request = requests[0] === culprit ? culprit : undefined;
    const target = request ? getTargetComponent(waiting[0]!.request) : undefined;
    const component = target ?? (culprit && (failureOwners[culprit] ?? culprit)) ?? 'cluster';
    this.#reportFailure(component, error, request);
    this.#requeueEvents(machineEvents);
    if (request) {
      const failed = `a cluster component failed to finish this request: ${error.message}`;
      for (const attempt of waiting) attempt.settle({ id: attempt.request.id, failed });
    } else this.#requests.requeue(waiting);
    // A query such as a DNS lookup will be repeated, and would crash the core every time.
    const isQuery = request !== undefined && 'question' in waiting[0]!.request;
    if (isQuery || turns[0] === culprit)
      this.#starter.exclude(findBlamedParts(target ?? culprit, this.components, this.learnerIds));
    await this.#restart();
  }

  /** Requeues machine events that the core didn't finish processing. */
  #requeueEvents(machineEvents: Batch['machineEvents']): void {
    for (const [node, old] of Object.entries(machineEvents))
      this.#machineEvents[node] = [...old, ...(this.#machineEvents[node] ?? [])];
  }

  async #restart(): Promise<void> {
    this.#turnsLeft = [];
    this.#nextTurnAt = 0;
    // The process may still be alive, if a part threw an uncaught error or the disk is full.
    this.#process.kill();
    while (!this.#isClosing) {
      try {
        this.#adopt(await this.#starter.start());
        break;
      } catch (error) {
        // A busy host may be too slow to start it. Clients wait, as they would for a real cluster.
        this.#reportFailure('cluster', error as Error);
        await sleep(retryMs);
      }
    }
    this.#requests.resume();
  }

  async #performSwap(): Promise<void> {
    const { learnerIds, settle } = this.#pendingSwap!;
    this.#pendingSwap = undefined;
    const previous = this.#process;
    try {
      this.#adopt(await this.#starter.startWith(learnerIds));
      previous.kill();
      this.#requests.resume();
      settle();
    } catch (error) {
      settle(error as Error);
    }
  }

  #reportFailure(component: string, error: Error, request?: string): void {
    const details = error.stack ?? error.message;
    this.#listener.onFailures([
      { at: clusterNow(), component, error: details, ...(request && { request }) },
    ]);
  }
}
