import { setTimeout as sleep } from 'node:timers/promises';
import type { MachineEvent } from '#small-cluster';
import type { ExternalCall } from '../kubernetes/apiserver/admission/external-calls.ts';
import type { CoreInput, CoreOutput, Interference } from '../kubernetes/live/exchange.ts';
import { formatCoreRequest, getTargetComponent } from '../kubernetes/live/format-core-request.ts';
import type { ComponentParts } from '../kubernetes/live/live-cluster.ts';
import type { UsageReport } from '../kubernetes/node/metrics/metrics-server.ts';
import { Batcher, type Work } from './batcher.ts';
import { findBlamedParts, flowControlTurn, newRequestsTurn, watchesTurn } from './blamed-parts.ts';
import type { CoreBundle } from './core-bundle.ts';
import { CoreLost, type CoreProcess } from './core-process.ts';
import { CoreStarter, type StartSettings } from './core-starter.ts';
import { type CallExternal, sendWithExternalCalls } from './external-calls.ts';
import { type NewRequest, RequestQueue, type StreamedAnswer } from './request-queue.ts';
import { clusterNow } from './steady-clock.ts';
import type { BookFile } from './store/book-file.ts';
import { Suspects } from './suspects.ts';

/** With what a living core begins. */
export interface CoreSettings extends StartSettings {
  readonly books: BookFile;
  /** Asks programs outside of the cluster. Absent: there are none. */
  readonly callOutside?: CallExternal;
}

/** Hears what the core tells. */
export interface CoreListener {
  orders(orders: CoreOutput['commands']): void;
  writes(writes: CoreOutput['writes']): void;
  work?(work: NonNullable<CoreOutput['callCounts']>): void;
  faults(faults: CoreOutput['failures']): void;
}

/** While something is going on, components have their turns again and again. An idle cluster needs few. */
const [busyMs, idleMs] = [10, 500];
/** So long components rest when the disk takes nothing. */
const diskMs = 5000;
/** So long after a start that failed comes the next one. */
const retryMs = 1000;

/** The components that answer for turns which are not their own. */
const homes: Readonly<Record<string, string>> = {
  [watchesTurn]: 'etcd',
  [newRequestsTurn]: 'apiserver',
  [flowControlTurn]: 'apiserver',
};

/** What goes into one exchange. */
interface Batch extends Work {
  readonly news: Record<string, readonly MachineEvent[]>;
}

/**
 * The core of a cluster that lives on: it is given time, requests and news, what it writes goes to disk before anybody hears of
 * it, and when its process is lost another one goes on from there.
 */
export class LivingCore {
  readonly #settings: CoreSettings;
  readonly #listener: CoreListener;
  readonly #requests = new RequestQueue(() => this.#wake?.());
  readonly #suspects = new Suspects();
  readonly #batches = new Batcher(this.#requests, this.#suspects);
  readonly #books: Record<string, string>;
  readonly #starter: CoreStarter;
  /** The last thing that was done to each component, member and node. Each new core hears it again. */
  readonly #deeds = new Map<string, Interference>();
  #news: Record<string, readonly MachineEvent[]> = {};
  #usage: readonly UsageReport[] = [];
  #process!: CoreProcess;
  #turnAt = 0;
  #turnsLeft: string[] = [];
  #wake: (() => void) | undefined;
  #exchange:
    | { readonly own: readonly string[]; readonly settle: (problem?: Error) => void }
    | undefined;
  #isClosing = false;
  #life: Promise<void> = Promise.resolve();

  private constructor(settings: CoreSettings, listener: CoreListener) {
    this.#settings = settings;
    this.#listener = listener;
    this.#books = settings.books.read();
    this.#starter = new CoreStarter(settings, this.#books, (component, error) =>
      this.#tellFault(component, error),
    );
  }

  /** Starts it from what is on disk. Resolves when it can answer. */
  static async start(settings: CoreSettings, listener: CoreListener): Promise<LivingCore> {
    const core = new LivingCore(settings, listener);
    core.#use(await core.#starter.start());
    core.#life = core.#live();
    return core;
  }

  /** The exercises whose files are the learner's at present. */
  get own(): readonly string[] {
    return this.#starter.own;
  }

  /** Exercises whose files stopped the whole cluster. The course's own play their parts. */
  get leftOut(): ReadonlySet<string> {
    return this.#starter.leftOut;
  }

  get pid(): number | undefined {
    return this.#process.pid;
  }

  get components(): readonly ComponentParts[] {
    return this.#process.components;
  }

  /** What is stopped or cut off, and what was started again. */
  get deeds(): readonly Interference[] {
    return [...this.#deeds.values()];
  }

  /** Does something to its machines, which lasts as long as the cluster runs. */
  async interfere(deed: Interference): Promise<void> {
    const { do: _, ...target } = deed;
    this.#deeds.set(JSON.stringify(target), deed);
    await this.#requests.ask({ deed });
  }

  waitingUntil(component: string): number | undefined {
    return this.#suspects.waitingUntil(component);
  }

  /** Where in the learner's own lines a stack leads. */
  place(stack: string): ReturnType<CoreBundle['locate']> {
    return this.#process.cast.locate(stack);
  }

  ask(request: NewRequest): ReturnType<RequestQueue['ask']> {
    const { callOutside } = this.#settings;
    return sendWithExternalCalls(request, callOutside, async (each) => {
      const response = await this.#requests.ask(each);
      return { response, result: response };
    });
  }

  askStream(request: NewRequest): Promise<StreamedAnswer> {
    const { callOutside } = this.#settings;
    return sendWithExternalCalls(request, callOutside, async (each) => {
      const result = await this.#requests.askStream(each);
      return { response: result.answer, result };
    });
  }

  hear(node: string, news: readonly MachineEvent[]): void {
    this.#news[node] = [...(this.#news[node] ?? []), ...news];
    this.#turnAt = 0;
    this.#wake?.();
  }

  /** What containers use. It can wait for the next exchange. */
  hearUsage(usage: readonly UsageReport[]): void {
    this.#usage = usage;
  }

  /** Goes on with other files of the learner's. Rejects, and goes on as before, when they do not start. */
  exchangeParts(own: readonly string[]): Promise<void> {
    return new Promise((resolve, reject) => {
      const settle = (problem?: Error) => (problem ? reject(problem) : resolve());
      this.#exchange = { own, settle };
      this.#wake?.();
    });
  }

  async close(): Promise<void> {
    this.#isClosing = true;
    this.#wake?.();
    await this.#life;
    this.#requests.close('the cluster is shutting down');
    this.#process.kill();
    await this.#process.gone;
    this.#settings.files.close();
    this.#settings.books.flush();
  }

  #use(process: CoreProcess): void {
    this.#process = process;
    process.letIn();
    for (const deed of this.deeds) void this.#requests.ask({ deed });
  }

  async #live(): Promise<void> {
    while (!this.#isClosing) {
      await this.#awaitWork();
      if (this.#exchange) await this.#exchangeNow();
      const batch = this.#nextBatch();
      try {
        const { patience } = this.#starter.state;
        const output = await this.#process.exchange(this.#inputOf(batch), patience);
        this.#suspects.noteThought(this.#process.thoughtMs);
        if (await this.#keep(batch, output)) this.#deliver(batch, output);
      } catch (error) {
        await this.#recover(batch, error as Error);
      }
    }
  }

  #awaitWork(): Promise<void> | undefined {
    const ms = this.#turnAt - clusterNow();
    if (ms <= 0 || !this.#requests.isEmpty || this.#exchange || this.#isClosing) return undefined;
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
    if (this.#turnsLeft.length === 0 && clusterNow() >= this.#turnAt)
      // Flow control never has to wait, because no lease is renewed without it.
      this.#turnsLeft = [...this.#suspects.allowed([watchesTurn, ...names]), flowControlTurn];
    const news = this.#news;
    this.#news = {};
    return { ...this.#batches.next(this.#turnsLeft), news };
  }

  #inputOf({ waiting, announced = [], news: machineEvents, turns, extraTurn }: Batch): CoreInput {
    const requests = waiting.map(({ request }) => request);
    const snapshot = this.#starter.state.isSnapshotDue;
    const usage = this.#usage;
    this.#usage = [];
    const hasTurn = (name: string) =>
      !this.#suspects.isCareful || name === extraTurn || turns.includes(name);
    const others = { streams: hasTurn(watchesTurn), dispatches: hasTurn(flowControlTurn) };
    return {
      now: clusterNow(),
      requests,
      announced,
      machineEvents,
      usage,
      turns,
      ...others,
      snapshot,
    };
  }

  /** First the disk, then the answers. False if the disk takes nothing: then the core has to go back to what is on it. */
  async #keep({ waiting, news }: Batch, output: CoreOutput): Promise<boolean> {
    try {
      this.#starter.state.keep(output);
      return true;
    } catch (error) {
      this.#tellFault('disk', error as Error);
      const failed = `the cluster can't write to disk: ${(error as Error).message}`;
      for (const each of waiting) each.settle({ id: each.request.id, failed });
      this.#takeBack(news);
      await this.#beginAgain();
      this.#turnAt = clusterNow() + diskMs;
      return false;
    }
  }

  #deliver({ waiting, turns }: Batch, output: CoreOutput): void {
    if (Object.keys(output.runtimeStates).length > 0)
      this.#settings.books.keep(Object.assign(this.#books, output.runtimeStates));
    this.#requests.deliver(waiting, output);
    this.#listener.orders(output.commands);
    for (const call of output.calls ?? []) void this.#callFor(call);
    this.#listener.writes(output.writes);
    if (output.callCounts) this.#listener.work?.(output.callCounts);
    this.#listener.faults(output.failures);
    if (this.#turnsLeft.length > 0) return;
    if (output.busy) this.#turnAt = Math.min(this.#turnAt, clusterNow() + busyMs);
    else if (turns.length > 0) this.#turnAt = clusterNow() + idleMs;
  }

  /** A component has asked for it. It tries again by itself. */
  async #callFor(call: ExternalCall): Promise<void> {
    const externalResponse = await this.#settings.callOutside?.(call);
    if (externalResponse) await this.#requests.ask({ externalResponse });
  }

  /** What was not answered is asked again: nothing of it has reached the disk. */
  async #recover(batch: Batch, error: Error): Promise<void> {
    const { waiting, extraTurn, news } = batch;
    const turns = extraTurn ? [extraTurn] : batch.turns;
    const requests = waiting.map(({ request }) => formatCoreRequest(request));
    const wasKilled = error instanceof CoreLost && error.why === 'killed';
    const culprit = wasKilled ? undefined : this.#suspects.noteLoss({ requests, turns });
    const request = requests[0] === culprit ? culprit : undefined;
    const asked = request ? getTargetComponent(waiting[0]!.request) : undefined;
    const component = asked ?? (culprit && (homes[culprit] ?? culprit)) ?? 'cluster';
    this.#tellFault(component, error, request);
    this.#takeBack(news);
    if (request) {
      const failed = `a cluster component failed to finish this request: ${error.message}`;
      for (const each of waiting) each.settle({ id: each.request.id, failed });
    } else this.#requests.giveBack(waiting);
    // Whoever asks a name once will ask again, and so lose the cluster each time.
    const isQuestion = request !== undefined && 'question' in waiting[0]!.request;
    if (isQuestion || turns[0] === culprit)
      this.#starter.leaveOut(findBlamedParts(asked ?? culprit, this.components, this.own));
    await this.#beginAgain();
  }

  /** The core was lost before it could tell what it makes of these. */
  #takeBack(news: Batch['news']): void {
    for (const [node, old] of Object.entries(news))
      this.#news[node] = [...old, ...(this.#news[node] ?? [])];
  }

  async #beginAgain(): Promise<void> {
    this.#turnsLeft = [];
    this.#turnAt = 0;
    // It can still live: a part threw where nobody catches it, or the disk is full.
    this.#process.kill();
    while (!this.#isClosing)
      try {
        this.#use(await this.#starter.start());
        break;
      } catch (error) {
        // A busy computer can be too slow for a start. Clients wait, as they would for a real one.
        this.#tellFault('cluster', error as Error);
        await sleep(retryMs);
      }
    this.#requests.resume();
  }

  async #exchangeNow(): Promise<void> {
    const { own, settle } = this.#exchange!;
    this.#exchange = undefined;
    const before = this.#process;
    try {
      this.#use(await this.#starter.startWith(own));
      before.kill();
      this.#requests.resume();
      settle();
    } catch (error) {
      settle(error as Error);
    }
  }

  #tellFault(component: string, error: Error, request?: string): void {
    const told = error.stack ?? error.message;
    this.#listener.faults([
      { at: clusterNow(), component, error: told, ...(request && { request }) },
    ]);
  }
}
