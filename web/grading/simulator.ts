// Stands for grader/simulation/simulator.ts.

import type {
  Simulator as InThread,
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
import type { PartOrder } from '../worker/protocol.ts';
import { fetchBuilt } from './fetch-built.ts';
import { FreshWorker } from './fresh-worker.ts';
import { readImports } from './read-imports.ts';

/** Where nothing of the learner's takes part. */
const referenceLimitMs = 30_000;

/** Plays one simulation: each run in a fresh worker, together with the learner's code. */
export class Simulator implements Pick<InThread, keyof InThread> {
  readonly title: string;
  readonly about: string;
  private worker: FreshWorker | undefined;
  private queue: Promise<unknown> = Promise.resolve();
  private closed = false;
  private last: SimulationFrame | undefined;

  private constructor(
    code: SimulationCode,
    private readonly cast: PartPlacement,
    readonly parts: readonly string[],
  ) {
    this.title = code.title;
    this.about = code.about;
  }

  /** Makes everything ready. Throws PartMissing. */
  static async open({ owner, catalog, own }: SimulationRequest): Promise<Simulator> {
    FreshWorker.prepare();
    const code = await fetchBuilt<SimulationCode>(`simulations/${owner.id}.json`);
    const exercises = listPartExercises(owner, code.uses, catalog);
    const parts = exercises.map(({ id }) => id);
    return new Simulator(code, await placeParts(code, exercises, own), parts);
  }

  begin(seed: number, inputs: readonly SimulationInput[] = []): Promise<SimulationFrame[]> {
    return this.inTurn(async () => {
      this.last = undefined;
      this.worker?.stop();
      this.worker = FreshWorker.take();
      const begin = { simulation: this.cast.simulation, parts: await this.orders(), seed };
      return this.waitForMoments({ begin, inputs });
    });
  }

  give(inputs: readonly SimulationInput[]): Promise<SimulationFrame[]> {
    return this.inTurn(async () =>
      this.last?.over === null ? this.waitForMoments({ inputs }) : [],
    );
  }

  async close(): Promise<void> {
    this.closed = true;
    this.worker?.stop();
    await this.queue;
  }

  private inTurn<T>(work: () => Promise<T>): Promise<T> {
    const turn = this.queue.then(() => {
      if (this.closed) throw new SimulationClosedError();
      return work();
    });
    this.queue = turn.catch(() => {});
    return turn;
  }

  /** In the order of `parts`: the simulation's own is the first. */
  private async orders(): Promise<PartOrder[]> {
    const own = this.cast.learnerParts.map(async ({ id, entry, files, timeLimitMs }) => {
      return { id, entry, timeLimitMs, imports: await readImports(entry, files) };
    });
    const rank = ({ id }: PartOrder) => this.parts.indexOf(id);
    return [...this.cast.references, ...(await Promise.all(own))].sort((a, b) => rank(a) - rank(b));
  }

  private async waitForMoments(order: PlayCommand<PartOrder>): Promise<SimulationFrame[]> {
    const limits = this.cast.learnerParts.map(({ timeLimitMs }) => timeLimitMs);
    const timeLimitMs = limits.length > 0 ? Math.max(...limits) : referenceLimitMs;
    const result = await this.worker!.ask(order, { timeLimitMs });
    if (this.closed) throw new SimulationClosedError();
    if (result === 'silent') return this.giveUp();
    if (result.type !== 'frames')
      throw new SimulationInternalError(
        result.type === 'error' ? result.message : 'unexpected response',
      );
    const { stack } = result;
    const moments = [...result.frames];
    const at =
      stack && this.cast.learnerParts.find(({ id }) => id === stack.part)?.files.locate(stack.text);
    if (at) moments.push(withLocation(moments.pop()!, `${at.file}, line ${at.line}`));
    this.last = moments.at(-1) ?? this.last;
    return moments;
  }

  private giveUp(): SimulationFrame[] {
    this.worker?.stop();
    if (this.cast.learnerParts.length === 0)
      throw new SimulationInternalError('the simulation never finishes');
    this.last = createFailureFrame(this.last, [
      `The simulation stopped: ${new SandboxLostError('timed-out').message}.`,
    ]);
    return [this.last];
  }
}
