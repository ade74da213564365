import {
  clearGoals,
  findCluster,
  type Goal,
  getThrowawayCluster,
  isGoalSetUp,
  loadRules,
  openGoalCluster,
  requireUnix,
  SetupFailedWithOwnParts,
  setUpGoal,
} from '../../../cluster/index.ts';
import { getGoalStage } from '../../../content/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';
import type { GoalChecker } from '../../tui/ports.ts';
import { connectGoal } from '../cluster/goal/connect-goal.ts';
import { readDebrief } from '../cluster/goal/debrief.ts';
import { withGoalErrors } from '../cluster/goal/goal.ts';
import { chooseGoalParts, findStage, resumeThrowaway } from '../cluster/goal/goal-cluster.ts';
import { GoalJudge } from '../cluster/goal/goal-judge.ts';
import { requirePrerequisites } from '../cluster/goal/prerequisites.ts';
import { removeAdvice } from '../cluster/goal/wording.ts';
import { GoalNotices } from '../cluster/shell/goal-notices.ts';
import { runGoalShell } from '../cluster/shell/goal-shell.ts';

/**
 * Manages the goals (hands-on cluster tasks) of one UI session, and tracks what's left running when
 * it ends. `setUp` creates a goal's starting state, `open` attaches to a goal that's already set
 * up, and `leave` removes it. A goal runs on the learner's own cluster, or on a temporary one if
 * `goal.throwaway` is set.
 */
export class GoalManager {
  private readonly closing = new AbortController();
  private readonly notices = new GoalNotices();
  private pendingOperation: Promise<unknown> = Promise.resolve();
  /** Each may be running a trial or a stage's setup in the background. */
  private readonly judges = new Set<GoalJudge>();
  /**
   * The goal last seen on the learner's own cluster. It's unset while a setup replaces
   * that goal, in case the setup fails.
   */
  private activeGoal: Goal | undefined;
  private hasStartedThrowaway = false;
  private hasReachedThrowaway = false;
  /** The goal whose setup just failed with the learner's files, so that a retry leaves them out. */
  private retryWithReferences: string | undefined;

  constructor(
    private readonly workspace: string,
    private readonly startCluster: () => Promise<void>,
  ) {}

  async setUp(goal: Goal, onProgress: (progress: string) => void = () => {}): Promise<void> {
    requireUnix();
    return this.run(async () => {
      requirePrerequisites(goal);
      await this.stopJudges();
      this.hasReachedThrowaway = false;
      if (goal.throwaway) this.hasStartedThrowaway = true;
      else await this.startOwnCluster();
      const rules = await loadRules(goal.name);
      if (!goal.throwaway) this.activeGoal = undefined;
      const references = this.retryWithReferences === goal.name;
      const own = await chooseGoalParts(goal, { workspace: this.workspace, references });
      this.retryWithReferences = undefined;
      const options = { signal: this.closing.signal, own, onProgress };
      await setUpGoal(goal, rules, await this.connect(), options).catch((error: Error) =>
        this.offerReferences(goal, error),
      );
      if (!goal.throwaway) this.activeGoal = goal;
    });
  }

  /** Starts the goal's cluster if it's stopped, and returns whether the goal is still set up there. */
  async resume(goal: Goal): Promise<boolean> {
    requireUnix();
    await this.run(async () => {
      requirePrerequisites(goal);
      if (goal.throwaway) {
        if (await resumeThrowaway(goal, { workspace: this.workspace }))
          this.hasStartedThrowaway = true;
        return;
      }
      await this.startOwnCluster();
      await (await getThrowawayCluster(this.workspace)).remove();
    });
    return (await this.open(goal)) !== undefined;
  }

  /** Stops a goal's throwaway cluster, so that commands reach the learner's own cluster again. */
  release(goal: Goal): Promise<void> {
    return this.run(async () => {
      if (goal.name !== (await getThrowawayCluster(this.workspace)).goal) return;
      await this.stopJudges();
      await this.releaseThrowaway();
    });
  }

  findStage(goal: Goal): Promise<number | undefined> {
    return findStage(goal, this.workspace);
  }

  runShell(goal: Goal, briefing: string): Promise<void> {
    return runGoalShell(goal, briefing, this.workspace, this.notices);
  }

  leave(goal: Goal): Promise<void> {
    return this.run(async () => {
      await this.stopJudges();
      if (goal.throwaway) return (await getThrowawayCluster(this.workspace)).remove();
      await clearGoals(await this.connect());
      this.activeGoal = undefined;
    });
  }

  /**
   * Returns the goal's checker, or undefined if the goal isn't set up. While a throwaway cluster
   * runs, the learner's shells connect to it instead of their own cluster, so only its goal is
   * available. Otherwise, the goal must be one for the learner's own cluster, which must be
   * running.
   */
  async open(goal: Goal): Promise<GoalChecker | undefined> {
    const { name, throwaway: usesThrowaway } = goal;
    const throwawayCluster = await getThrowawayCluster(this.workspace);
    const isAvailable = (await throwawayCluster.isRunning())
      ? throwawayCluster.goal === name
      : !usesThrowaway && (await findCluster(this.workspace)) !== undefined;
    if (!isAvailable) return undefined;
    const cluster = await openGoalCluster(name, await this.connect());
    if (!usesThrowaway) {
      if (!(await withGoalErrors(isGoalSetUp(cluster)))) return undefined;
      this.activeGoal = goal;
    }
    const prompt = () =>
      this.notices.isAttached ? t('run `exit` and press Enter') : t('press Enter');
    const judge = await GoalJudge.open(cluster, goal, await loadRules(name), prompt);
    this.judges.add(judge);
    return {
      check: () => this.checkAndNotify(goal, judge),
      // If the cluster is deleted meanwhile, `check` reports it.
      proceed: () => judge.proceed().catch(() => true),
      getStage: () => ({ index: judge.stage, canProceed: judge.canProceed, isBusy: judge.isBusy }),
      getDebrief: () => readDebrief(goal, judge, this.workspace),
    };
  }

  /**
   * Aborts any setup or trial in progress and stops the throwaway cluster. Returns lines about the
   * goal that's still set up, if there is one.
   */
  async close(): Promise<string[]> {
    this.closing.abort();
    await this.pendingOperation;
    await this.stopJudges();
    if (this.hasStartedThrowaway || this.hasReachedThrowaway) await this.releaseThrowaway();
    // A checkpoint's goal needs no advice: the course returns to it, and the next one replaces it.
    return this.activeGoal && !this.activeGoal.checkpoint
      ? [t('The goal "{name}" is still set up.', { name: this.activeGoal.name }), t(removeAdvice)]
      : [];
  }

  private async checkAndNotify(goal: Goal, judge: GoalJudge): Promise<string | undefined> {
    const { stage } = judge;
    const missing = await judge.check().catch((error: Error) => {
      this.notices.announce(`${error.message}\n\n${t('Run `exit` to return to the goal screen.')}`);
      throw error;
    });
    if (missing === undefined && goal.throwaway) this.hasReachedThrowaway = true;
    if (judge.stage !== stage) this.notices.announceStage(getGoalStage(goal, judge.stage).task);
    this.notices.report(missing);
    return missing;
  }

  private async stopJudges(): Promise<void> {
    await Promise.all([...this.judges].map((judge) => judge.stop()));
    this.judges.clear();
  }

  private async releaseThrowaway(): Promise<void> {
    const throwaway = await getThrowawayCluster(this.workspace);
    await (this.hasReachedThrowaway ? throwaway.remove() : throwaway.release());
    this.hasStartedThrowaway = false;
    this.hasReachedThrowaway = false;
  }

  private offerReferences(goal: Goal, error: Error): never {
    if (!(error instanceof SetupFailedWithOwnParts)) throw error;
    this.retryWithReferences = goal.name;
    const fix = t('Press Enter to try again with the reference solutions.');
    throw new UsageError(error.message, fix, { cause: error });
  }

  private run(operation: () => Promise<void>): Promise<void> {
    const done = withGoalErrors(operation());
    this.pendingOperation = done.catch(() => {});
    return done;
  }

  private async startOwnCluster(): Promise<void> {
    if (!(await findCluster(this.workspace))) await this.startCluster();
  }

  private connect() {
    return connectGoal({ workspace: this.workspace });
  }
}
