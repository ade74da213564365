import type { SimulationRun } from '../../exercises/simulation/index.ts';
import { type MessageCatalog, withMessages } from '../../text/messages.ts';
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

/** The entry module of a shared sandbox, which runs a whole simulation. */
interface SandboxedSimulation {
  /** Sets the sandbox's language. */
  translate(catalogJson: string): void;
  begin(seed: number): SimulationRun;
}

/**
 * Executes play commands in the calling thread, one run at a time. `Spec` describes a part to load.
 */
export class SimulationRunner<Spec> {
  private parts: readonly Part[] = [];
  private run: SimulationRun | undefined;
  private currentFrame: SimulationFrame | undefined;
  /** The user's language. */
  private messages: MessageCatalog | undefined;

  constructor(private readonly loadPart: (spec: Spec) => Part) {}

  execute(command: PlayCommand<Spec>): Exclude<PlayEvent, { type: 'sandbox-ready' }> {
    if ('begin' in command) this.messages = command.begin.messages;
    return withMessages(this.messages, () => this.play(command));
  }

  private play(command: PlayCommand<Spec>): Exclude<PlayEvent, { type: 'sandbox-ready' }> {
    const frames: SimulationFrame[] = [];
    try {
      if ('begin' in command) frames.push(this.guardFrame(() => this.begin(command.begin)));
      for (const input of command.inputs) {
        if (this.currentFrame?.over !== null) break;
        const previous = this.currentFrame;
        frames.push(this.guardFrame(() => applyInput(this.run!, input, previous)));
      }
      return { type: 'frames', frames, stack: null };
    } catch (error) {
      const stopReason = explainStop(error as Error, this.parts);
      if (!stopReason) return { type: 'error', message: (error as Error).stack ?? String(error) };
      this.currentFrame = createFailureFrame(this.currentFrame, stopReason.sentences);
      return { type: 'frames', frames: [...frames, this.currentFrame], stack: stopReason.stack };
    }
  }

  private begin({
    simulation,
    parts: specs,
    seed,
    messages,
  }: Extract<PlayCommand<Spec>, { begin: object }>['begin']) {
    this.currentFrame = undefined;
    this.parts = specs.map((spec) => this.loadPart(spec));
    // Load the files up front, so that an error in one is reported before the first frame.
    for (const { sandbox } of this.parts) sandbox?.session.open();
    const first = this.parts[0]!.module;
    const modules = Object.fromEntries(this.parts.map(({ id, module }) => [id, module]));
    const sandboxed = first as SandboxedSimulation;
    const local = simulation === null ? null : loadSimulation(simulation);
    if (!local && messages) sandboxed.translate(JSON.stringify(messages));
    this.run = local ? local.begin(first, seed, modules) : sandboxed.begin(seed);
    return captureFrame(this.run);
  }

  /**
   * Computes a frame, and throws if a learner's sandbox was lost meanwhile, even if the simulation
   * mistook that for an expected error.
   */
  private guardFrame(work: () => SimulationFrame): SimulationFrame {
    for (const { sandbox } of this.parts) {
      sandbox?.session.startTest();
      sandbox?.status.nextTest();
    }
    this.currentFrame = work();
    const lost = this.parts.find(({ sandbox }) => sandbox?.session.lost)?.sandbox?.session.lost;
    if (lost) throw lost;
    return this.currentFrame;
  }
}
