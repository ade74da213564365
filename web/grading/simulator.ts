// The browser's replacement for grader/simulation/simulator.ts.

import type {
  Simulator as NodeSimulator,
  PlayCommand,
  SimulationCode,
  SimulationRequest,
} from '../../grader/browser.ts';
import {
  createFailureFrame,
  listPartExercises,
  type PartPlacement,
  placeParts,
  SandboxLostError,
  SimulationClosedError,
  SimulationInternalError,
  withLocation,
} from '../../grader/browser.ts';
import type { SimulationFrame, SimulationInput } from '../../grader/index.ts';
import { getMessages, t } from '../../text/messages.ts';
import { loadSimulationMessages } from '../simulation/simulation-messages.ts';
import type { PartSpec } from '../worker/protocol.ts';
import { fetchJsonAsset } from './fetch-json-asset.ts';
import { FreshWorker } from './fresh-worker.ts';
import { readImports } from './read-imports.ts';

/** The time limit when no learner code is involved. */
const referenceLimitMs = 30_000;

/**
 * Plays a simulation, an interactive text animation that is driven by exercise code. Each
 * exercise's module is a "part": the learner's file or the reference solution. Each run gets a
 * fresh worker, which also runs the learner's code.
 */
export class Simulator implements Pick<NodeSimulator, keyof NodeSimulator> {
  readonly title: string;
  readonly about: string;
  private worker: FreshWorker | undefined;
  private queue: Promise<unknown> = Promise.resolve();
  private closed = false;
  private lastFrame: SimulationFrame | undefined;

  private constructor(
    code: SimulationCode,
    private readonly placement: PartPlacement,
    readonly parts: readonly string[],
  ) {
    this.title = code.title;
    this.about = code.about;
  }

  /** Loads the simulation and its parts. Throws if a part is missing. */
  static async open({ owner, catalog, own }: SimulationRequest): Promise<Simulator> {
    FreshWorker.prepare();
    const [code] = await Promise.all([
      fetchJsonAsset<SimulationCode>(`simulations/${owner.id}.json`),
      loadSimulationMessages(owner.id),
    ]);
    const exercises = listPartExercises(owner, code.uses, catalog);
    const parts = exercises.map(({ id }) => id);
    return new Simulator(code, await placeParts(code, exercises, own), parts);
  }

  begin(seed: number, inputs: readonly SimulationInput[] = []): Promise<SimulationFrame[]> {
    return this.enqueue(async () => {
      this.lastFrame = undefined;
      this.worker?.stop();
      this.worker = FreshWorker.take();
      const begin = {
        simulation: this.placement.simulation,
        parts: await this.loadParts(),
        seed,
        messages: getMessages(),
      };
      return this.waitForFrames({ begin, inputs });
    });
  }

  applyInputs(inputs: readonly SimulationInput[]): Promise<SimulationFrame[]> {
    return this.enqueue(async () =>
      this.lastFrame?.over === null ? this.waitForFrames({ inputs }) : [],
    );
  }

  async close(): Promise<void> {
    this.closed = true;
    this.worker?.stop();
    await this.queue;
  }

  private enqueue<T>(work: () => Promise<T>): Promise<T> {
    const result = this.queue.then(() => {
      if (this.closed) throw new SimulationClosedError();
      return work();
    });
    this.queue = result.catch(() => {});
    return result;
  }

  /**
   * Returns each part's code for the worker, in the order of `parts`, which starts with the
   * simulation's own exercise.
   */
  private async loadParts(): Promise<PartSpec[]> {
    const learnerParts = this.placement.learnerParts.map(
      async ({ id, entry, files, timeLimitMs }) => {
        return { id, entry, timeLimitMs, imports: await readImports(entry, files) };
      },
    );
    const rank = ({ id }: PartSpec) => this.parts.indexOf(id);
    return [...this.placement.references, ...(await Promise.all(learnerParts))].sort(
      (a, b) => rank(a) - rank(b),
    );
  }

  private async waitForFrames(command: PlayCommand<PartSpec>): Promise<SimulationFrame[]> {
    const limits = this.placement.learnerParts.map(({ timeLimitMs }) => timeLimitMs);
    const timeLimitMs = limits.length > 0 ? Math.max(...limits) : referenceLimitMs;
    const result = await this.worker!.send(command, { timeLimitMs });
    if (this.closed) throw new SimulationClosedError();
    if (result === 'silent') return this.handleTimeout();
    if (result.type !== 'frames')
      throw new SimulationInternalError(
        result.type === 'error' ? result.message : 'unexpected response',
      );
    const { stack } = result;
    const frames = [...result.frames];
    const location =
      stack &&
      this.placement.learnerParts.find(({ id }) => id === stack.part)?.files.locate(stack.text);
    if (location)
      frames.push(
        withLocation(
          frames.pop()!,
          t('{file}, line {line}', { file: location.file, line: location.line }),
        ),
      );
    this.lastFrame = frames.at(-1) ?? this.lastFrame;
    return frames;
  }

  private handleTimeout(): SimulationFrame[] {
    this.worker?.stop();
    if (this.placement.learnerParts.length === 0)
      throw new SimulationInternalError('the simulation never finishes');
    this.lastFrame = createFailureFrame(this.lastFrame, [
      t('The simulation stopped: {reason}.', {
        reason: t(new SandboxLostError('timed-out').message),
      }),
    ]);
    return [this.lastFrame];
  }
}
