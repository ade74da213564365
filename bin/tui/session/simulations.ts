import type { Ports, SimulationInput, SimulationPlayer } from '../ports.ts';
import type { Action } from './action.ts';
import type { Effect } from './effect.ts';
import { troubleText } from './trouble.ts';

type Play = Extract<Effect, { effect: 'play' }>;

/** A player under way; what an earlier one still answers is not heard. */
interface Opened {
  readonly simulation: string;
  readonly learnerParts: readonly string[];
  readonly player: Promise<SimulationPlayer>;
}

/** The simulation in front: its player, and the clock by which it runs. */
export class Simulations {
  private opened: Opened | null = null;
  private runId = 0;
  private stopClock: () => void = () => {};

  constructor(
    private readonly ports: Pick<Ports, 'simulator' | 'clock' | 'log'>,
    private readonly dispatch: (action: Action) => void,
    private readonly tick: () => void,
  ) {}

  /** Begins a run and gives it the inputs. */
  async play({ simulation, learnerParts, seed, runId, inputs }: Play): Promise<void> {
    this.runId = runId;
    const opened = this.openPlayer(simulation, learnerParts);
    await this.catchTrouble(opened, runId, async () => {
      const player = await opened.player;
      const { title, about: intro } = player;
      this.tellIfCurrent(opened, runId, {
        type: 'simulation-ready',
        runId,
        info: { title, intro },
      });
      const moments = await player.begin(seed, inputs);
      this.tellIfCurrent(opened, runId, { type: 'simulation-begun', runId, moments });
    });
  }

  /** Gives inputs to the run. */
  async playOn(runId: number, inputs: readonly SimulationInput[]): Promise<void> {
    const { opened } = this;
    if (!opened) return;
    await this.catchTrouble(opened, runId, async () => {
      const moments = await (await opened.player).give(inputs);
      this.tellIfCurrent(opened, runId, { type: 'simulation-gone-on', runId, moments });
    });
  }

  /** Ticks every so many milliseconds; null stops. */
  runEvery(ms: number | null): void {
    this.stopClock();
    this.stopClock = () => {};
    if (ms === null) return;
    this.stopClock = this.ports.clock.after(ms, () => {
      this.runEvery(ms);
      this.tick();
    });
  }

  /** Ends what is played. */
  end(): void {
    this.runEvery(null);
    this.closePlayer();
  }

  /** References do not change; a learner's file is read anew for each run, so that an edit is seen. */
  private openPlayer(simulation: string, own: readonly string[]): Opened {
    const known = this.opened;
    if (known?.simulation === simulation && known.learnerParts.length === 0 && own.length === 0)
      return known;
    this.closePlayer();
    const opened = { simulation, learnerParts: own, player: this.ports.simulator.open(simulation, own) };
    this.opened = opened;
    return opened;
  }

  private closePlayer(): void {
    const { opened } = this;
    this.opened = null;
    opened?.player.then(
      (player) => player.close(),
      () => {},
    );
  }

  private tellIfCurrent(opened: Opened, run: number, action: Action): void {
    if (opened === this.opened && run === this.runId) this.dispatch(action);
  }

  private async catchTrouble(
    opened: Opened,
    runId: number,
    work: () => Promise<void>,
  ): Promise<void> {
    try {
      await work();
    } catch (error) {
      if (opened !== this.opened || runId !== this.runId) return;
      const trouble = troubleText(error as Error, this.ports.log);
      this.dispatch({ type: 'simulation-failed', runId, error: trouble });
      this.closePlayer();
    }
  }
}
