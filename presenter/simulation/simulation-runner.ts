import type { SimulationFrame, SimulationInput } from '../../grader/index.ts';
import { logAndDescribeError } from '../error-reporting.ts';
import type { SharedPorts, SimulationPlayer } from '../ports/ports.ts';
import type { RunnerAction } from '../runner-action.ts';
import type { SimulationEffect } from './playback.ts';

type PlayEffect = Extract<SimulationEffect, { effect: 'play' }>;

/** An open player. Results from an earlier one are ignored. */
interface OpenPlayer {
  readonly simulation: string;
  readonly learnerParts: readonly string[];
  readonly player: Promise<SimulationPlayer>;
}

/** Runs the open simulation, and owns its player and its autoplay timer. */
export class SimulationRunner {
  private opened: OpenPlayer | null = null;
  private runId = 0;
  private stopClock: () => void = () => {};

  constructor(
    private readonly ports: Pick<SharedPorts, 'simulator' | 'clock' | 'log'>,
    private readonly dispatch: (action: RunnerAction) => void,
    private readonly tick: () => void,
    /** Called with the id of a challenge that is won, possibly more than once. */
    private readonly onWin: (challenge: string) => void,
  ) {}

  /** Starts a run with the given inputs. */
  async play({ simulation, learnerParts, seed, runId, inputs }: PlayEffect): Promise<void> {
    this.runId = runId;
    const opened = this.openPlayer(simulation, learnerParts);
    await this.withErrorHandling(opened, runId, async () => {
      const player = await opened.player;
      const { title, about: intro } = player;
      this.dispatchIfCurrent(opened, runId, {
        type: 'simulation-ready',
        runId,
        info: { title, intro },
      });
      const moments = await player.begin(seed, inputs);
      this.dispatchIfCurrent(opened, runId, { type: 'simulation-started', runId, moments });
      this.reportWins(moments);
    });
  }

  /** Sends more inputs to the current run. */
  async sendInputs(runId: number, inputs: readonly SimulationInput[]): Promise<void> {
    const { opened } = this;
    if (!opened) return;
    await this.withErrorHandling(opened, runId, async () => {
      const moments = await (await opened.player).applyInputs(inputs);
      this.dispatchIfCurrent(opened, runId, { type: 'simulation-advanced', runId, moments });
      this.reportWins(moments);
    });
  }

  /** Ticks every `ms` milliseconds. Null stops the timer. */
  runEvery(ms: number | null): void {
    this.stopClock();
    this.stopClock = () => {};
    if (ms === null) return;
    this.stopClock = this.ports.clock.after(ms, () => {
      this.runEvery(ms);
      this.tick();
    });
  }

  /** Stops the timer and closes the player. */
  end(): void {
    this.runEvery(null);
    this.closePlayer();
  }

  /**
   * Reuses the player if it only runs reference solutions. Learner files are reloaded for every
   * run, to pick up edits.
   */
  private openPlayer(simulation: string, learnerParts: readonly string[]): OpenPlayer {
    const current = this.opened;
    if (
      current?.simulation === simulation &&
      current.learnerParts.length === 0 &&
      learnerParts.length === 0
    )
      return current;
    this.closePlayer();
    const opened = {
      simulation,
      learnerParts,
      player: this.ports.simulator.open(simulation, learnerParts),
    };
    this.opened = opened;
    return opened;
  }

  private reportWins(moments: readonly SimulationFrame[]): void {
    const won = moments.flatMap(({ challenge }) => (challenge?.isWon ? [challenge.id] : []));
    for (const id of new Set(won)) this.onWin(id);
  }

  private closePlayer(): void {
    const { opened } = this;
    this.opened = null;
    opened?.player.then(
      (player) => player.close(),
      () => {},
    );
  }

  private dispatchIfCurrent(opened: OpenPlayer, runId: number, action: RunnerAction): void {
    if (opened === this.opened && runId === this.runId) this.dispatch(action);
  }

  private async withErrorHandling(
    opened: OpenPlayer,
    runId: number,
    work: () => Promise<void>,
  ): Promise<void> {
    try {
      await work();
    } catch (error) {
      if (opened !== this.opened || runId !== this.runId) return;
      const message = logAndDescribeError(error as Error, this.ports.log);
      this.dispatch({ type: 'simulation-failed', runId, error: message });
      this.closePlayer();
    }
  }
}
