import type { Ports, SimulationMoment } from '../ports.ts';
import { startsWithPreview } from '../screens/exercise/starts-with-preview.ts';
import type { Action } from './action.ts';
import { troubleText } from './trouble.ts';

/** Draws what the learner's file does in a small cluster, anew after each grading, for the exercises that show it. */
export class Pictures {
  private latest = 0;

  constructor(
    private readonly ports: Pick<Ports, 'simulator' | 'log'>,
    private readonly dispatch: (action: Action) => void,
  ) {}

  /** Draws the exercise's picture. One that is overtaken by a later one is not shown. */
  async draw(exercise: string): Promise<void> {
    if (!startsWithPreview(exercise)) return;
    this.latest += 1;
    const own = this.latest;
    const moment = await this.play(exercise);
    if (own === this.latest) this.dispatch({ type: 'pictured', exercise, moment });
  }

  /** The first moment of the exercise's simulation; null if the file cannot run, which the verdict explains. */
  private async play(exercise: string): Promise<SimulationMoment | null> {
    try {
      const player = await this.ports.simulator.open(exercise, [exercise]);
      const [moment] = await player.begin(1, []);
      await player.close();
      return moment ?? null;
    } catch (error) {
      troubleText(error as Error, this.ports.log);
      return null;
    }
  }
}
