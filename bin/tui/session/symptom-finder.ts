import {
  findStepToStart,
  logAndDescribeError,
  lookUpExercise,
  startsWithPreview,
} from '../../../presenter/index.ts';
import type { Ports, ResultRecord } from '../ports.ts';
import type { Action } from './action.ts';

/**
 * Plays the open exercise's scene in the background while its verdict waits for the next step, and
 * reports what goes wrong without that step. Any later grading takes the report back.
 */
export class SymptomFinder {
  private controller = new AbortController();
  /** The verdict that the scene plays for. */
  private current: ResultRecord | null = null;

  constructor(
    private readonly ports: Pick<Ports, 'cluster' | 'content' | 'log'>,
    private readonly dispatch: (action: Action) => void,
  ) {}

  handleAction(action: Action): void {
    if (action.type === 'grading-started') this.stop();
    // A verdict arrives a second time with its type errors.
    if (action.type === 'graded' && action.record.submission.hash !== this.current?.submission.hash)
      void this.play(action.record);
  }

  /** Stops unless this is the same exercise, because saves of any other go unnoticed. */
  follow(exercise: string | null): void {
    if (exercise !== this.current?.exercise) this.stop();
  }

  /** Plays the scene again, for example in another language. */
  replay(): void {
    if (this.current) void this.play(this.current);
  }

  stop(): void {
    if (!this.current) return;
    const { exercise } = this.current;
    this.current = null;
    this.controller.abort();
    this.dispatch({ type: 'symptom-changed', exercise, symptom: null });
  }

  private async play(record: ResultRecord): Promise<void> {
    this.stop();
    const { exercise } = record;
    const found = lookUpExercise(this.ports.content.outline(), exercise);
    // A preview already shows the code going wrong.
    if (!found?.hasScene || startsWithPreview(exercise)) return;
    const nextStep = findStepToStart(found, record);
    if (nextStep === undefined) return;
    this.current = record;
    this.controller = new AbortController();
    const { signal } = this.controller;
    try {
      const symptom = await this.ports.cluster.findSymptom(exercise, nextStep, signal);
      if (symptom && !signal.aborted) this.dispatch({ type: 'symptom-changed', exercise, symptom });
    } catch (error) {
      logAndDescribeError(error as Error, this.ports.log);
    }
  }
}
