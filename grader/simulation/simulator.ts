import type { Exercise, SimulationOwner } from '../../exercises/index.ts';
import { getMessages, t } from '../../text/messages.ts';
import { type SandboxPolicy, SandboxPool } from '../sandbox/sandbox-pool.ts';
import type { SimulationCode } from './built-simulation.ts';
import { LearnerPart } from './learner-part.ts';
import {
  type LearnerFiles,
  listPartExercises,
  type PartPlacement,
  placeParts,
} from './part-placement.ts';
import type { PartSpec, PlayCommand, PlayEvent, PlayRequest } from './play-protocol.ts';
import { PlayWorker } from './play-worker.ts';
import { loadSimulationCode } from './simulation-code.ts';
import { SimulationClosedError, SimulationInternalError } from './simulation-errors.ts';
import {
  createFailureFrame,
  type SimulationFrame,
  type SimulationInput,
  withLocation,
} from './simulation-frame.ts';

export interface SimulationRequest {
  /** Identifies the simulation: an exercise's, or the whole-cluster story. */
  readonly owner: SimulationOwner;
  /** All exercises, because the simulation may need parts from others. */
  readonly catalog: readonly Exercise[];
  /** The learner's own files to use. All other parts are reference solutions. */
  readonly own?: LearnerFiles;
  readonly sandbox?: SandboxPolicy;
}

/**
 * A run without learner parts has no watchdog. It counts as stuck after this long without a
 * response.
 */
const responseTimeoutMs = 60_000;

/**
 * Plays a simulation, an interactive text animation that is driven by exercise code, one run at a
 * time. Each exercise's module is a "part": the learner's file or the reference solution. The
 * simulation runs in a worker thread and the learner's parts in sandboxes. This class sends inputs
 * to the thread, serves its requests for sandboxes, and returns the frames.
 */
export class Simulator {
  private worker: PlayWorker | undefined;
  private queue: Promise<unknown> = Promise.resolve();
  private closed = false;
  private lastFrame: SimulationFrame | undefined;
  private finish: ((event: PlayEvent) => void) | undefined;

  private constructor(
    private readonly code: SimulationCode,
    private readonly placement: PartPlacement<LearnerPart>,
    /** The ids of the exercises whose parts it uses, starting with its own. */
    readonly parts: readonly string[],
    private readonly pool: SandboxPool,
  ) {}

  /** Loads the simulation and its parts. Throws MissingPartError. */
  static async open(request: SimulationRequest): Promise<Simulator> {
    const { owner, catalog, own } = request;
    const code = await loadSimulationCode(owner);
    const exercises = listPartExercises(owner, code.uses, catalog);
    const pool = new SandboxPool(request.sandbox ?? 'auto');
    const placement = await placeParts(code, exercises, own);
    const sandboxed = placement.learnerParts.map(
      ({ id, entry, files, timeLimitMs }) => new LearnerPart(id, entry, files, pool, timeLimitMs),
    );
    const parts = exercises.map(({ id }) => id);
    return new Simulator(code, { ...placement, learnerParts: sandboxed }, parts, pool);
  }

  get title(): string {
    return this.code.title;
  }

  get about(): string {
    return this.code.about;
  }

  /** Starts a new run and applies the inputs. Returns every frame, including the initial one. */
  begin(seed: number, inputs: readonly SimulationInput[] = []): Promise<SimulationFrame[]> {
    return this.enqueue(() => {
      this.lastFrame = undefined;
      for (const part of this.placement.learnerParts) part.reset();
      const { simulation } = this.placement;
      return this.waitForFrames({
        begin: { simulation, parts: this.getPartSpecs(), seed, messages: getMessages() },
        inputs,
      });
    });
  }

  /** Applies inputs to the current run. Returns one frame per input, or fewer if the run ends. */
  applyInputs(inputs: readonly SimulationInput[]): Promise<SimulationFrame[]> {
    return this.enqueue(() => this.waitForFrames({ inputs }));
  }

  /** Stops the run and resolves once all its sandboxes have exited. */
  async close(): Promise<void> {
    this.closed = true;
    for (const part of this.placement.learnerParts) part.kill();
    const { worker } = this;
    this.worker = undefined;
    if (this.finish) await worker?.stop();
    else worker?.release();
    this.finish?.({ type: 'error', message: 'closed' });
    await this.queue;
    for (const part of this.placement.learnerParts) part.close();
    await this.pool.close();
  }

  private enqueue<T>(work: () => Promise<T>): Promise<T> {
    const result = this.queue.then(() => {
      if (this.closed) throw new SimulationClosedError();
      return work();
    });
    this.queue = result.catch(() => {});
    return result;
  }

  /** Returns the specs in the order of `parts`, with the simulation's own part first. */
  private getPartSpecs(): PartSpec[] {
    const { references, learnerParts } = this.placement;
    const sandboxed = learnerParts.map(({ id, entry, status }) => ({
      id,
      entry,
      statusMemory: status.memory,
    }));
    const rank = ({ id }: PartSpec) => this.parts.indexOf(id);
    return [...references, ...sandboxed].sort((a, b) => rank(a) - rank(b));
  }

  private async waitForFrames(command: PlayCommand): Promise<SimulationFrame[]> {
    const event = await this.exchange(command);
    if (this.closed) throw new SimulationClosedError();
    if (event.type === 'error') throw new SimulationInternalError(event.message);
    if (event.type === 'sandbox-ready') throw new SimulationInternalError('unexpected response');
    const frames = [...event.frames];
    const location = event.stack && this.formatLocation(event.stack);
    if (location) frames.push(withLocation(frames.pop()!, location));
    this.lastFrame = frames.at(-1) ?? this.lastFrame;
    return frames;
  }

  private async exchange(command: PlayCommand): Promise<PlayEvent> {
    const onStuck = () => void this.giveUp();
    const timer =
      this.placement.learnerParts.length === 0 ? setTimeout(onStuck, responseTimeoutMs) : undefined;
    for (const part of this.placement.learnerParts) part.startWatchdog(onStuck);
    try {
      return await new Promise<PlayEvent>((resolve) => {
        this.finish = resolve;
        this.thread().post(command);
      });
    } finally {
      this.finish = undefined;
      clearTimeout(timer);
      for (const part of this.placement.learnerParts) part.stopWatchdog();
    }
  }

  /**
   * Stops a thread that hangs. If a learner's part is involved, its return values are taken to be
   * the cause.
   */
  private async giveUp(): Promise<void> {
    await this.worker?.stop();
    if (this.placement.learnerParts.length === 0)
      return this.finish?.({ type: 'error', message: 'the simulation never finished' });
    const reason = t(
      'The simulation stopped because what your code returned would make it run forever.',
    );
    this.finish?.({
      type: 'frames',
      frames: [createFailureFrame(this.lastFrame, [reason])],
      stack: null,
    });
  }

  private thread(): PlayWorker {
    if (!this.worker || this.worker.hasExited)
      this.worker = PlayWorker.take((message) => void this.receive(message));
    return this.worker;
  }

  private async receive(message: PlayEvent | PlayRequest): Promise<void> {
    if ('method' in message) {
      const part = this.placement.learnerParts.find(({ id }) => id === message.part)!;
      this.worker?.post(await part.handleRequest(message));
      part.status.wake();
    } else if (message.type === 'sandbox-ready')
      this.placement.learnerParts.find(({ id }) => id === message.part)?.onSandboxReady();
    else this.finish?.(message);
  }

  private formatLocation({ part, text }: { part: string; text: string }): string | null {
    return this.placement.learnerParts.find(({ id }) => id === part)?.formatLocation(text) ?? null;
  }
}
