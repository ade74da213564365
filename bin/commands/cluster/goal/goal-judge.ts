import {
  countFinishedStages,
  type Goal,
  type GoalCluster,
  type GoalRules,
  openStages,
  type StageStatus,
  type Stages,
} from '../../../../cluster/index.ts';
import { t } from '../../../../text/messages.ts';
import { checkOnce, checkUntilSettled, watchGoal } from './follow-goal.ts';
import { describeStage } from './stage-wording.ts';

interface JudgeOptions {
  /** Tells the learner how to start a trial, or how to retry a stage's setup. */
  readonly prompt?: (() => string) | undefined;
  /** Whether another terminal has seen the goal reached, and has deleted its cluster. */
  readonly wasReachedElsewhere?: () => boolean;
}

/** Decides whether a goal is reached. If it has several stages, that includes all of them. */
export class GoalJudge {
  #status: StageStatus | undefined;
  #isReached = false;

  static async open(
    cluster: GoalCluster,
    goal: Goal,
    rules: GoalRules,
    {
      prompt = () => t('run `npx course cluster goal {name} --check`', { name: goal.name }),
      wasReachedElsewhere = () => false,
    }: JudgeOptions = {},
  ): Promise<GoalJudge> {
    const stages = await openStages(cluster, goal, rules);
    return new GoalJudge(cluster, rules, stages, prompt, wasReachedElsewhere);
  }

  private constructor(
    readonly cluster: GoalCluster,
    readonly rules: GoalRules,
    private readonly stages: Stages | undefined,
    private readonly prompt: () => string,
    private readonly wasReachedElsewhere: () => boolean,
  ) {
    // Nothing can start before the first check.
    this.#status = stages && { ...stages.read(), missing: '' };
  }

  /** The stage that the last check found, counting from 0. */
  get stage(): number {
    return this.#status?.index ?? 0;
  }

  /** Whether the last check found the goal reached. */
  get isReached(): boolean {
    return this.#isReached;
  }

  /** Whether the last check found a stage complete, and the next one not set up yet. */
  get isBetweenStages(): boolean {
    return this.#status?.state === 'passed' || this.#status?.state === 'preparing';
  }

  /** Whether the last check found a trial or a stage's setup in progress. */
  get isBusy(): boolean {
    return this.#status?.state === 'trial' || this.#status?.state === 'preparing';
  }

  /** Whether the last check found a trial or a failed setup that's waiting for the learner. */
  get canProceed(): boolean {
    const status = this.#status;
    if (status?.state === 'passed') return status.failure !== undefined;
    return status?.state === 'open' && status.missing === undefined;
  }

  /** The stage that the learner is trying to complete, even if it isn't set up yet. */
  get pendingStage(): number {
    return this.#status ? countFinishedStages(this.#status) : 0;
  }

  /** Whether the last check found something wrong, or a trial or a setup that had failed. */
  get isFailing(): boolean {
    const status = this.#status;
    if (this.#isReached) return false;
    if (!status) return true;
    if (status.state === 'passed') return status.failure !== undefined;
    return status.state === 'open' && (status.failure ?? status.missing) !== undefined;
  }

  /** How often the learner has asked for a check or a test in this stage, in any terminal. */
  get attempts(): number {
    const attempts = this.cluster.connection.stageStore?.read('attempts');
    return attempts?.index === this.stage ? attempts.count : 0;
  }

  #countAttempt(): void {
    const attempts = { index: this.stage, count: this.attempts + 1 };
    this.cluster.connection.stageStore?.write('attempts', attempts);
  }

  /** Returns what's still missing, or undefined if the goal is reached. Never starts a trial. */
  readonly check = async (): Promise<string | undefined> => {
    const missing = await checkOnce(() => this.#checkStage()).catch((error) => {
      if (!this.wasReachedElsewhere()) throw error;
      return undefined;
    });
    this.#isReached = missing === undefined || this.wasReachedElsewhere();
    return this.#isReached ? undefined : missing;
  };

  async #checkStage(): Promise<string | undefined> {
    if (!this.stages) return this.rules.check(this.cluster);
    this.#status = await this.stages.getStatus().catch((error) => {
      this.#status &&= { ...this.#status, missing: '' };
      throw error;
    });
    return describeStage(this.#status, this.prompt());
  }

  /** Starts whatever is waiting for the learner, in the background. Returns false if nothing is. */
  async proceed(): Promise<boolean> {
    await this.check();
    if (!this.canProceed) return false;
    this.#countAttempt();
    this.stages!.proceed(this.#status!);
    return true;
  }

  /**
   * Checks the goal because the learner asked for it, and waits for any trial or setup. It starts
   * the trial of the stage that they were working on, but never of one that they have yet to read.
   */
  async checkOnRequest(
    onProgress: (progress: string, before: string) => void,
    interrupt: Promise<unknown> = new Promise(() => {}),
  ): Promise<string | undefined> {
    const { stage, stages } = this;
    this.#countAttempt();
    let missing: string | undefined;
    const check = async (isDone: () => boolean): Promise<string | undefined> => {
      missing = await this.check();
      return isDone() ? undefined : missing;
    };
    const unsettled = await checkUntilSettled(() => check(() => this.canProceed || this.isBusy));
    if (!stages || unsettled !== undefined) return unsettled;
    if (this.canProceed && this.stage === stage) stages.proceed(this.#status!);
    await watchGoal(() => check(() => !this.isBusy), { onMissing: onProgress }, interrupt);
    if (!this.isBusy) return missing;
    await this.stop();
    return describeStage(stages.read(), this.prompt());
  }

  /** Interrupts the trial or setup that this process is running, if any. */
  async stop(): Promise<void> {
    await this.stages?.stop();
  }
}
