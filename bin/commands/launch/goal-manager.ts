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
import { UsageError } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';
import type { GoalChecker } from '../../tui/ports.ts';
import { connectGoal } from '../cluster/goal/connect-goal.ts';
import { readDebrief } from '../cluster/goal/debrief.ts';
import { chooseGoalParts, withGoalErrors } from '../cluster/goal/goal.ts';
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
  private pendingTrials: Promise<unknown> = Promise.resolve();
  /**
   * The goal last seen on the learner's own cluster. It's unset while a setup replaces
   * that goal, in case the setup fails.
   */
  private activeGoal: Goal | undefined;
  private hasStartedThrowaway = false;
  private hasOpenedThrowaway = false;
  /** The goal whose setup just failed with the learner's files, so that a retry leaves them out. */
  private retryWithReferences: string | undefined;

  constructor(
    private readonly workspace: string,
    private readonly startCluster: () => Promise<void>,
  ) {}

  async setUp(goal: Goal): Promise<void> {
    requireUnix();
    return this.run(async () => {
      requirePrerequisites(goal);
      if (goal.throwaway) this.hasStartedThrowaway = true;
      else await this.startOwnCluster();
      const rules = await loadRules(goal.name);
      if (!goal.throwaway) this.activeGoal = undefined;
      const references = this.retryWithReferences === goal.name;
      const own = await chooseGoalParts(goal, { workspace: this.workspace, references });
      this.retryWithReferences = undefined;
      await setUpGoal(goal, rules, await this.connect(), this.closing.signal, own).catch(
        (error: Error) => this.offerReferences(goal, error),
      );
      if (!goal.throwaway) this.activeGoal = goal;
    });
  }

  /** Starts the learner's own cluster, and returns whether the goal is still set up there. */
  async resume(goal: Goal): Promise<boolean> {
    if (goal.throwaway) return false;
    requireUnix();
    await this.run(async () => {
      requirePrerequisites(goal);
      await this.startOwnCluster();
      await (await getThrowawayCluster(this.workspace)).remove();
    });
    return (await this.open(goal)) !== undefined;
  }

  runShell(goal: Goal, briefing: string): Promise<void> {
    return runGoalShell(goal, briefing, this.workspace, this.notices);
  }

  leave(goal: Goal): Promise<void> {
    return this.run(async () => {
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
    if (usesThrowaway) this.hasOpenedThrowaway = true;
    else {
      if (!(await withGoalErrors(isGoalSetUp(cluster)))) return undefined;
      this.activeGoal = goal;
    }
    const prompt = () =>
      this.notices.isAttached
        ? t("When you're ready, run `exit` and press Enter to start the test.")
        : t("When you're ready, press Enter to start the test.");
    const judge = new GoalJudge(cluster, await loadRules(name), prompt);
    return {
      check: async () => {
        const missing = await judge.check().catch((error: Error) => {
          this.notices.announce(
            `${error.message}\n\n${t('Run `exit` to return to the goal screen.')}`,
          );
          throw error;
        });
        this.notices.report(missing);
        return missing;
      },
      runTrial: () => {
        // If the cluster is deleted meanwhile, `check` reports it.
        const trial = judge.tryTrial(this.closing.signal).catch(() => true);
        this.pendingTrials = Promise.all([this.pendingTrials, trial]);
        return trial;
      },
      isTrialRunning: () => judge.isTrialRunning,
      getDebrief: () => readDebrief(goal, judge, this.workspace),
    };
  }

  /**
   * Aborts any setup or trial in progress and removes the throwaway cluster. Returns lines about
   * the goal that's still set up, if there is one.
   */
  async close(): Promise<string[]> {
    this.closing.abort();
    await this.pendingOperation;
    if (this.hasStartedThrowaway || this.hasOpenedThrowaway) {
      const throwaway = await getThrowawayCluster(this.workspace);
      if (this.hasStartedThrowaway || throwaway.isOver) await throwaway.remove();
    }
    await this.pendingTrials;
    // A checkpoint's goal needs no advice: the course returns to it, and the next one replaces it.
    return this.activeGoal && !this.activeGoal.checkpoint
      ? [t('The goal "{name}" is still set up.', { name: this.activeGoal.name }), t(removeAdvice)]
      : [];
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
