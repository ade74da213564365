// Stands for grader/simulation/simulator.ts.

import type {
  Simulator as InThread,
  PlayOrder,
  SimulationCode,
  SimulationRequest,
} from '../../grader/browser.ts';
import {
  addPlace,
  type Cast,
  endOf,
  partsOf,
  placeParts,
  SandboxLostError,
  SimulationBroke,
  SimulationClosed,
} from '../../grader/browser.ts';
import type { Input, Moment } from '../../grader/index.ts';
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
  private last: Moment | undefined;

  private constructor(
    code: SimulationCode,
    private readonly cast: Cast,
    readonly parts: readonly string[],
  ) {
    this.title = code.title;
    this.about = code.about;
  }

  /** Makes everything ready. Throws PartMissing. */
  static async open({ home, catalog, own }: SimulationRequest): Promise<Simulator> {
    FreshWorker.prepare();
    const code = await fetchBuilt<SimulationCode>(`simulations/${home.id}.json`);
    const exercises = partsOf(home, code.uses, catalog);
    const parts = exercises.map(({ id }) => id);
    return new Simulator(code, await placeParts(code, exercises, own), parts);
  }

  begin(seed: number, inputs: readonly Input[] = []): Promise<Moment[]> {
    return this.inTurn(async () => {
      this.last = undefined;
      this.worker?.stop();
      this.worker = FreshWorker.take();
      const begin = { simulation: this.cast.simulation, parts: await this.orders(), seed };
      return this.waitForMoments({ begin, inputs });
    });
  }

  give(inputs: readonly Input[]): Promise<Moment[]> {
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
      if (this.closed) throw new SimulationClosed();
      return work();
    });
    this.queue = turn.catch(() => {});
    return turn;
  }

  /** In the order of `parts`: the simulation's own is the first. */
  private async orders(): Promise<PartOrder[]> {
    const own = this.cast.own.map(async ({ id, entry, files, timeLimitMs }) => {
      return { id, entry, timeLimitMs, imports: await readImports(entry, files) };
    });
    const rank = ({ id }: PartOrder) => this.parts.indexOf(id);
    return [...this.cast.references, ...(await Promise.all(own))].sort((a, b) => rank(a) - rank(b));
  }

  private async waitForMoments(order: PlayOrder<PartOrder>): Promise<Moment[]> {
    const limits = this.cast.own.map(({ timeLimitMs }) => timeLimitMs);
    const timeLimitMs = limits.length > 0 ? Math.max(...limits) : referenceLimitMs;
    const result = await this.worker!.ask(order, { timeLimitMs });
    if (this.closed) throw new SimulationClosed();
    if (result === 'silent') return this.giveUp();
    if (result.say !== 'moments')
      throw new SimulationBroke(result.say === 'broke' ? result.message : 'unexpected response');
    const { stack } = result;
    const moments = [...result.moments];
    const at = stack && this.cast.own.find(({ id }) => id === stack.part)?.files.locate(stack.text);
    if (at) moments.push(addPlace(moments.pop()!, `${at.file}, line ${at.line}`));
    this.last = moments.at(-1) ?? this.last;
    return moments;
  }

  private giveUp(): Moment[] {
    this.worker?.stop();
    if (this.cast.own.length === 0) throw new SimulationBroke('the simulation never finishes');
    this.last = endOf(this.last, [
      `The simulation stopped: ${new SandboxLostError('timed-out').message}.`,
    ]);
    return [this.last];
  }
}
