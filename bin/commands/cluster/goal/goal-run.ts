import { setTimeout } from 'node:timers/promises';
import {
  countFinishedStages,
  findCluster,
  type Goal,
  getThrowawayCluster,
  loadRules,
  openGoalCluster,
  openStageFiles,
  type ReferenceRun,
  setUpGoal,
  type ThrowawayCluster,
} from '../../../../cluster/index.ts';
import { t } from '../../../../text/messages.ts';
import { findWorkspaceRoot } from '../current-cluster.ts';
import { archiveDebrief, hasDebrief, keepDebrief } from './debrief-file.ts';
import { withGoalErrors } from './goal-errors.ts';
import { chooseGoalParts, type GoalHome, type HomeOptions, openGoalHome } from './goal-home.ts';
import { GoalJudge } from './goal-judge.ts';
import { findKeptStages, type KeptStages } from './kept-goal.ts';
import { requirePrerequisites } from './prerequisites.ts';
import { findSuspects, listRunningFiles } from './suspects.ts';

/** How a caller follows and interrupts a setup. */
export interface SetUpControls {
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: string) => void;
}

const pauseMs = 250;

/** Runs one goal, from its setup to its removal, for the command, the UI and drills. */
export class GoalRun {
  /** Each may be running a trial or a stage's setup in the background. */
  readonly #judges = new Set<GoalJudge>();

  static async open(goal: Goal, options: HomeOptions): Promise<GoalRun> {
    const workspace = findWorkspaceRoot(options);
    const home = await openGoalHome(goal, options);
    return new GoalRun(goal, options, workspace, home, await getThrowawayCluster(workspace));
  }

  private constructor(
    readonly goal: Goal,
    private readonly options: HomeOptions,
    readonly workspace: string,
    private readonly home: GoalHome,
    private readonly throwaway: ThrowawayCluster,
  ) {}

  /** The directory of the goal's cluster. */
  get root(): string {
    return this.home.root;
  }

  /** Whether another terminal is watching the goal, and decides when its cluster stops. */
  get isWatchedElsewhere(): boolean {
    return this.#hasThrowaway && this.throwaway.isWatchedElsewhere;
  }

  /** Whether the goal's throwaway cluster runs none of the learner's files. */
  get isOnReferences(): boolean {
    return this.#hasThrowaway && !this.throwaway.usesWorkspace;
  }

  get #hasThrowaway(): boolean {
    return this.throwaway.goal === this.goal.name;
  }

  /** Returns the stage that the learner would continue in, without starting a cluster. */
  async findStage(): Promise<number | undefined> {
    return (await this.#isOutageLost()) ? undefined : (await this.#readRecord())?.index;
  }

  /** Returns the other goals' finished stages that `setUp` would discard. */
  async findLosses(): Promise<KeptStages[]> {
    const kept = await findKeptStages(this.home.replacedRoots);
    return kept.filter(({ goal }) => goal !== this.goal.name);
  }

  /** Sets the goal up from scratch. Callers ask about `findLosses` first. */
  async setUp(controls: SetUpControls = {}, { references = false } = {}): Promise<void> {
    const { goal, home } = this;
    requirePrerequisites(goal);
    await this.stopJudges();
    const rules = await loadRules(goal.name);
    await withGoalErrors(
      home.setUp(async (own) => {
        const connection = await home.connect();
        await setUpGoal(goal, rules, connection, { ...controls, own: references ? [] : own });
      }),
    );
    archiveDebrief(this.workspace, goal.name);
  }

  /** Gets back to the goal, and returns false if it wasn't kept. */
  async resume(controls: SetUpControls = {}): Promise<boolean> {
    requirePrerequisites(this.goal);
    await this.stopIfUnusable();
    if (await this.#isOutageLost()) {
      controls.onProgress?.(t('Stopping the cluster ended the outage, so it starts again.'));
      await this.#restartFirstStage(controls);
    }
    await withGoalErrors(this.home.resume());
    return this.isReady();
  }

  /**
   * Begins the current stage again, and keeps the finished ones. Without `references`, it goes back
   * to the learner's files, unless the goal began without them.
   */
  async restartStage(
    controls: SetUpControls = {},
    references = this.options.references,
  ): Promise<void> {
    requirePrerequisites(this.goal);
    await this.stopJudges();
    const index = await this.#findPendingStage();
    if (this.#hasThrowaway && (index === 0 || this.throwaway.canRollBack(index)))
      await (references ? this.#switchToReferences() : this.#switchBack());
    if (index === 0) return this.#restartFirstStage(controls);
    await this.stopIfUnusable();
    await withGoalErrors(this.home.rollBack(index));
    archiveDebrief(this.workspace, this.goal.name);
  }

  /** There's no copy of the cluster from before the first stage, so this builds a new one. */
  async #restartFirstStage(controls: SetUpControls): Promise<void> {
    const store = await openStageFiles(this.root);
    const references = this.isOnReferences;
    const runs = references && store.read('referenceRuns');
    await this.setUp(controls, { references });
    if (runs) store.write('referenceRuns', runs);
  }

  /** Remembers which files were running, because they're the suspects if the stage now passes. */
  async #switchToReferences(): Promise<void> {
    const { goal, workspace, throwaway } = this;
    if (!throwaway.usesWorkspace) return;
    const index = await this.#findPendingStage();
    const own = (await listRunningFiles(this.root)) ?? (await chooseGoalParts(goal, { workspace }));
    const suspects = findSuspects(goal, await loadRules(goal.name), index, own);
    const run: ReferenceRun = { index, suspects, hasOthers: own.length > suspects.length };
    const store = await openStageFiles(this.root);
    store.write('referenceRuns', [...(store.read('referenceRuns') ?? []), run]);
    throwaway.switchTo('references');
  }

  async #switchBack(): Promise<void> {
    const store = await openStageFiles(this.root);
    const runs = store.read('referenceRuns') ?? [];
    if (runs.length === 0) return;
    const index = await this.#findPendingStage();
    const completed = runs
      .filter((run) => run.index < index)
      .map((run) => ({ end: index, ...run }));
    store.write('referenceRuns', completed);
    this.throwaway.switchTo('workspace');
  }

  /** Returns the stage that `restartStage` begins. */
  async #findPendingStage(): Promise<number> {
    const record = await this.#readRecord();
    if (!record) return 0;
    return record.state === 'over' ? record.index : countFinishedStages(record);
  }

  isReady(): Promise<boolean> {
    return withGoalErrors(this.home.isReady());
  }

  isSuspended(): Promise<boolean> {
    return this.home.isSuspended();
  }

  /** Starts to judge a goal that's ready. `prompt` tells the learner how to start a trial. */
  async openJudge(prompt?: () => string): Promise<GoalJudge> {
    const { goal, workspace } = this;
    const cluster = await openGoalCluster(goal.name, await this.home.connect());
    const hadThrowaway = this.#hasThrowaway;
    const wasReachedElsewhere = () =>
      hadThrowaway && !this.#hasThrowaway && hasDebrief(workspace, goal.name);
    const rules = await loadRules(goal.name);
    const judge = await GoalJudge.open(cluster, goal, rules, { prompt, wasReachedElsewhere });
    this.#judges.add(judge);
    return judge;
  }

  /** Waits for the next stage's setup, if the learner is between two stages. */
  async enterStage(judge: GoalJudge, signal: AbortSignal): Promise<void> {
    while (judge.isBetweenStages && !signal.aborted) {
      await judge.check();
      if (!judge.isBusy) return;
      await setTimeout(pauseMs);
    }
  }

  /** Returns a reached goal's debrief as Markdown, if it has one, and saves it for later. */
  readDebrief(judge: GoalJudge): Promise<string | undefined> {
    return keepDebrief(this.goal, judge, this.workspace, this.home.root);
  }

  /** Makes the goal's throwaway cluster stop when this process exits. */
  attach(): void {
    if (this.#hasThrowaway) this.throwaway.attach();
  }

  /** Leaves the goal running after this process exits. */
  async detach(): Promise<void> {
    await this.stopJudges();
    if (this.#hasThrowaway && !this.isWatchedElsewhere) this.throwaway.detach();
  }

  /** Ends a sitting. The goal's lifetime decides what's kept. */
  async quit(): Promise<void> {
    const isFinished = [...this.#judges].some((judge) => judge.isReached);
    await this.stopJudges();
    await this.home.release(isFinished);
  }

  /** Deletes everything that the goal created, including its stages. */
  async remove(): Promise<void> {
    await this.stopJudges();
    await withGoalErrors(this.home.remove());
  }

  async #readRecord() {
    const record = (await openStageFiles(this.home.root)).read('stage');
    return record?.goal === this.goal.name ? record : undefined;
  }

  /** An outage's trigger is partly in memory, so a restart would restore service by itself. */
  async #isOutageLost(): Promise<boolean> {
    if (this.goal.kind !== 'outage' || !(await this.isSuspended())) return false;
    const record = await this.#readRecord();
    return !record || countFinishedStages(record) === 0;
  }

  /** Stops a throwaway cluster that another build started, or that runs the wrong files. */
  async stopIfUnusable(): Promise<void> {
    const { throwaway, options } = this;
    if (!this.#hasThrowaway || !throwaway.isResumable) return;
    const switchesFiles = options.references && throwaway.usesWorkspace;
    if (switchesFiles) await this.#switchToReferences();
    if (switchesFiles || (await findCluster(throwaway.root))?.isOutdated) await throwaway.release();
  }

  /** Interrupts any trial or stage setup that this process is running. */
  async stopJudges(): Promise<void> {
    await Promise.all([...this.#judges].map((judge) => judge.stop()));
    this.#judges.clear();
  }
}
