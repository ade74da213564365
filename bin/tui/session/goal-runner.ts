import { hasStages } from '../../../content/index.ts';
import { catchDiskErrors, logAndDescribeError } from '../../../presenter/index.ts';
import { t } from '../../../text/messages.ts';
import type { FileNotes, Goal, GoalChecker, Ports, StageProgress } from '../ports.ts';
import type { GoalStart, GoalStatus } from '../screens/goal/goal-state.ts';
import { messages } from '../screens/goal/wording.ts';
import type { Action } from './action.ts';
import type { ProgressWrite } from './effect.ts';
import type { ProgressSaver } from './progress-saver.ts';

const pollIntervalMs = 500;

/** Sets up and removes goals one at a time, and polls the goal whose screen is open. */
export class GoalRunner {
  private followed: Goal | null = null;
  private setsUpIfAbsent = false;
  /** Incremented whenever polling stops, so that late results can be ignored. */
  private generation = 0;
  /**
   * The pending setups and removals. Checks wait for them, because a half-set-up goal can look
   * reached.
   */
  private pendingChanges: Promise<unknown> = Promise.resolve();
  /** The goal whose screen is on the stack, and whether its throwaway cluster stops with it. */
  private held: { readonly goal: Goal; isReleased: boolean } | undefined;
  /** The stage to show while the followed goal's cluster is stopped or starting. */
  private savedStage: StageProgress | undefined;
  private pastDebrief: string | undefined;
  private notes: FileNotes | undefined;
  private checker: GoalChecker | undefined;
  private cancelTimer: () => void = () => {};

  constructor(
    private readonly ports: Pick<Ports, 'goals' | 'clock' | 'log'>,
    private readonly saver: ProgressSaver,
    private readonly dispatch: (action: Action) => void,
  ) {}

  /**
   * Polls this goal until it's reached. An absent goal is set up first if `setsUp` is set and this
   * computer can play it. Null stops polling.
   */
  follow(goal: Goal | null, setsUp = false): void {
    this.stop();
    this.followed = goal;
    this.setsUpIfAbsent = setsUp;
    if (goal) void this.poll(goal, () => this.open(goal));
  }

  /**
   * Stops a throwaway cluster once its goal's screen has closed, if the goal is reached or belongs to
   * a checkpoint. Otherwise the next lesson's commands would go to that cluster.
   */
  hold(goal: Goal | null, isCheckpoint = false): void {
    const previous = this.held;
    if (previous?.goal.name === goal?.name) return;
    this.held = goal?.throwaway ? { goal, isReleased: isCheckpoint } : undefined;
    if (!previous?.isReleased) return;
    this.pendingChanges = this.pendingChanges
      .then(() => this.ports.goals.release(previous.goal))
      .catch((error: Error) => logAndDescribeError(error, this.ports.log));
  }

  /** Asks the learner instead, if the setup would discard another goal's finished stages. */
  setUp(goal: Goal, start: GoalStart = 'continue'): Promise<void> {
    const { goals } = this.ports;
    const onProgress = (text: string) => this.reportStatus(goal, 'setting-up', text);
    return this.enqueueChange(goal, async () => {
      if (start === 'restart-stage' || start === 'references')
        return goals.restartStage(goal, start === 'references');
      if (start === 'continue' && (await goals.resume(goal, onProgress))) return;
      const losses = start === 'replace' ? '' : await goals.describeLosses(goal);
      if (losses) return this.reportStatus(goal, 'absent', null, losses);
      this.savedStage = undefined;
      this.reportStatus(goal, 'setting-up');
      await goals.setUp(goal, onProgress);
      this.save((progress) => progress.saveGoalHint(goal.name, 0));
    });
  }

  leave(goal: Goal): Promise<void> {
    return this.enqueueChange(goal, async () => {
      await this.ports.goals.leave(goal);
      this.dispatch({ type: 'show-message', message: t(messages.removed) });
    });
  }

  /** Starts the followed goal's trial, or retries a stage's setup. Polling shows how it goes. */
  async proceed(): Promise<void> {
    if (!(await this.checker?.proceed()))
      this.dispatch({ type: 'show-message', message: t(messages.noTrialYet) });
  }

  private stop(): void {
    this.checker = undefined;
    this.notes = undefined;
    this.generation += 1;
    this.cancelTimer();
  }

  private async enqueueChange(goal: Goal, apply: () => Promise<void>): Promise<void> {
    this.stop();
    this.followed = goal;
    const done = this.pendingChanges.then(apply);
    this.pendingChanges = done.catch(() => {});
    try {
      await done;
      this.follow(this.followed, this.followed !== goal && this.setsUpIfAbsent);
    } catch (error) {
      if (this.followed === goal) this.stop();
      else this.dispatch({ type: 'show-message', message: messages.failed(goal) });
      this.reportStatus(goal, 'absent', logAndDescribeError(error as Error, this.ports.log));
    }
  }

  private async open(goal: Goal): Promise<GoalChecker | undefined> {
    await this.pendingChanges;
    const index = await this.ports.goals.findStage(goal);
    this.pastDebrief = await this.ports.goals.findDebrief(goal);
    this.savedStage = index === undefined ? undefined : { index, canProceed: false, isBusy: false };
    return this.ports.goals.open(goal);
  }

  private async poll(
    goal: Goal,
    open: () => Promise<GoalChecker | undefined>,
    lastReported?: string,
  ): Promise<void> {
    const { generation } = this;
    try {
      const checker = await open();
      if (generation !== this.generation) return;
      if (!checker) return this.handleAbsent(goal);
      this.checker = checker;
      if (lastReported === undefined) this.reportStatus(goal, 'playing');
      const missing = await checker.check();
      if (generation !== this.generation) return;
      if (missing === undefined) return await this.markReached(goal, checker);
      const notes = await checker.getNotes();
      if (generation !== this.generation) return;
      this.notes = notes;
      const report = JSON.stringify([checker.getStage().index, missing, notes]);
      if (report !== lastReported) this.reportStatus(goal, 'playing', missing);
      const pollAgain = () => void this.poll(goal, async () => checker, report);
      this.cancelTimer = this.ports.clock.after(pollIntervalMs, pollAgain);
    } catch (error) {
      if (generation === this.generation)
        this.reportStatus(goal, 'absent', logAndDescribeError(error as Error, this.ports.log));
    }
  }

  private handleAbsent(goal: Goal): void {
    const setsUp = this.setsUpIfAbsent && !this.ports.goals.describeObstacle(goal);
    this.reportStatus(goal, setsUp ? 'setting-up' : 'absent');
    if (setsUp) void this.setUp(goal);
  }

  /** Saves first, because the shell has announced success and the learner may leave at any time. */
  private async markReached(goal: Goal, checker: GoalChecker): Promise<void> {
    const { generation } = this;
    if (this.held) this.held.isReleased = true;
    this.save((progress) => progress.saveGoalReached(goal.name));
    const debrief = await checker.getDebrief();
    if (generation === this.generation) this.reportStatus(goal, 'reached', debrief);
  }

  /** Saves progress. A disk error is reported, but doesn't end the goal. */
  private save(write: ProgressWrite): void {
    catchDiskErrors(() => this.saver.save(write), this.dispatch);
  }

  private reportStatus(
    goal: Goal,
    status: GoalStatus,
    detail: string | null = null,
    losses?: string,
  ): void {
    const stage = hasStages(goal) ? (this.checker?.getStage() ?? this.savedStage) : undefined;
    const { pastDebrief, notes } = this;
    this.dispatch({
      type: 'goal-updated',
      goal: goal.name,
      status,
      detail,
      stage,
      losses,
      pastDebrief,
      notes,
    });
  }
}
