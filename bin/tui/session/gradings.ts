import type { Ports, ResultRecord } from '../ports.ts';
import type { Action } from './action.ts';
import { tellRefusal, troubleText } from './trouble.ts';

/** After this long a grading is seen to be under way. */
const slowMs = 200;

/** Gradings of the exercise in front: one after each save, and those that are asked for. */
export class Gradings {
  private exercise: string | null = null;
  private stopWatching: () => void = () => {};
  private running = new AbortController();
  private cancelSlow: () => void = () => {};
  /** Is a verdict awaited? */
  private pending = false;
  /** Has this grading shown a test that ran out of time? Then its verdict turns no page. */
  private isShown = false;

  constructor(
    private readonly ports: Pick<Ports, 'grader' | 'progress' | 'workspace' | 'clock' | 'log'>,
    private readonly dispatch: (action: Action) => void,
  ) {}

  /** Watches this exercise and no other; null watches none. Its verdict at the beginning turns no page. */
  watch(exercise: string | null): void {
    if (exercise === this.exercise) return;
    this.stop();
    this.exercise = exercise;
    if (exercise === null) return;
    const isTouched = () => !this.ports.workspace.isUntouched(exercise);
    // A save may come before the first grading has read the file.
    const begun = isTouched();
    let count = 0;
    const turns = () => count > 1 || (!begun && isTouched());
    this.stopWatching = this.ports.grader.watch(exercise, {
      started: () => {
        count += 1;
        this.tellStarted(exercise);
      },
      earlyFailure: (early) => this.tellEarly(early, turns()),
      graded: (record, isQuiet) =>
        this.tellVerdict(record, { focusVerdict: turns() && !isQuiet, asked: false }),
      failed: (error) => this.tellFailure(exercise, error),
    });
  }

  /** Grades at once; a grading that was asked for before is given up. */
  gradeNow(exercise: string): void {
    this.running.abort();
    const own = new AbortController();
    this.running = own;
    this.tellStarted(exercise);
    const onEarly = (early: ResultRecord) => this.tellEarly(early, true);
    this.ports.grader.gradeNow(exercise, own.signal, onEarly).then(
      (record) =>
        own.signal.aborted || this.tellVerdict(record, { focusVerdict: true, asked: true }),
      (error: Error) => own.signal.aborted || this.tellFailure(exercise, error),
    );
  }

  stop(): void {
    this.cancelSlow();
    this.running.abort();
    this.stopWatching();
    this.stopWatching = () => {};
    this.exercise = null;
  }

  private tellStarted(exercise: string): void {
    this.pending = true;
    this.isShown = false;
    this.dispatch({ type: 'grading-started', exercise });
    this.cancelSlow();
    this.cancelSlow = this.ports.clock.after(slowMs, () =>
      this.dispatch({ type: 'grading-took-long', exercise }),
    );
  }

  /** It is shown and not kept, and the grading is still seen to be under way. */
  private tellEarly(record: ResultRecord, focusVerdict: boolean): void {
    const { exercise } = record;
    this.isShown = true;
    this.dispatch({ type: 'graded', exercise, record, focusVerdict });
    this.dispatch({ type: 'grading-started', exercise });
    this.dispatch({ type: 'grading-took-long', exercise });
  }

  /** A verdict may come a second time, completed by type errors: that is no other grading. */
  private tellVerdict(
    record: ResultRecord,
    { focusVerdict, asked }: { readonly focusVerdict: boolean; readonly asked: boolean },
  ): void {
    this.cancelSlow();
    // What could not be kept is told last, because a verdict takes the last line for itself.
    const refusals: Action[] = [];
    if (this.pending)
      tellRefusal(
        () => this.keepVerdict(record, asked),
        (refusal) => refusals.push(refusal),
      );
    this.dispatch(this.actionOf(record, focusVerdict));
    for (const refusal of refusals) this.dispatch(refusal);
    this.pending = false;
  }

  private keepVerdict(record: ResultRecord, asked: boolean): void {
    this.ports.progress.keepVerdict(record, asked);
    this.dispatch({ type: 'progress-changed', progress: this.ports.progress.read() });
  }

  /** Nobody needs to hear that the stub does not pass. */
  private actionOf(record: ResultRecord, focusVerdict: boolean): Action {
    const { exercise, status } = record;
    if (status === 'failed' && this.ports.workspace.isUntouched(exercise))
      return { type: 'not-begun', exercise };
    return {
      type: 'graded',
      exercise,
      record,
      focusVerdict: focusVerdict && this.pending && !this.isShown,
    };
  }

  private tellFailure(exercise: string, error: Error): void {
    this.cancelSlow();
    const trouble = troubleText(error, this.ports.log);
    this.dispatch({ type: 'grading-failed', exercise, error: trouble });
  }
}
