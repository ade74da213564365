import type { SimulationRun } from '../../exercises/simulation/index.ts';
import { loadSimulation } from './load-simulation.ts';
import type { Part } from './part.ts';
import type { PlayCommand, PlayEvent } from './play-protocol.ts';
import {
  applyInput,
  captureFrame,
  createFailureFrame,
  type SimulationFrame,
} from './simulation-frame.ts';
import { explainStop } from './stop-reason.ts';

/** What a box exports in which a whole simulation is played. */
interface BoxedSimulation {
  begin(seed: number): SimulationRun;
}

/** Plays one run at a time, in the thread that calls it. `Order` says what a part is made of. */
export class Stage<Order> {
  private parts: readonly Part[] = [];
  private run: SimulationRun | undefined;
  private now: SimulationFrame | undefined;

  constructor(private readonly makePart: (order: Order) => Part) {}

  obey(order: PlayCommand<Order>): Exclude<PlayEvent, { say: 'box-ready' }> {
    const frames: SimulationFrame[] = [];
    try {
      if ('begin' in order) frames.push(this.guardMoment(() => this.begin(order.begin)));
      for (const input of order.inputs) {
        if (this.now?.over !== null) break;
        const before = this.now;
        frames.push(this.guardMoment(() => applyInput(this.run!, input, before)));
      }
      return { say: 'moments', frames, stack: null };
    } catch (error) {
      const end = explainStop(error as Error, this.parts);
      if (!end) return { say: 'broke', message: (error as Error).stack ?? String(error) };
      this.now = createFailureFrame(this.now, end.sentences);
      return { say: 'moments', frames: [...frames, this.now], stack: end.stack };
    }
  }

  private begin({
    simulation,
    parts: orders,
    seed,
  }: Extract<PlayCommand<Order>, { begin: object }>['begin']) {
    this.now = undefined;
    this.parts = orders.map((order) => this.makePart(order));
    // What is kept for a box is forgotten when it starts: the first call may hand over what is called back.
    for (const { sandbox } of this.parts) sandbox?.session.open();
    const first = this.parts[0]!.module;
    const modules = Object.fromEntries(this.parts.map(({ id, module }) => [id, module]));
    this.run =
      simulation === null
        ? (first as BoxedSimulation).begin(seed)
        : loadSimulation(simulation).begin(first, seed, modules);
    return captureFrame(this.run);
  }

  /** What led to a moment in which a learner's process was lost does not count, even where the simulation took the loss for an error that it expects. */
  private guardMoment(work: () => SimulationFrame): SimulationFrame {
    for (const { sandbox } of this.parts) {
      sandbox?.session.startTest();
      sandbox?.status.nextTest();
    }
    this.now = work();
    const lost = this.parts.find(({ sandbox }) => sandbox?.session.lost)?.sandbox?.session.lost;
    if (lost) throw lost;
    return this.now;
  }
}
