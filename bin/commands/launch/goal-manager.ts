import {
  findCluster,
  type Goal,
  requireUnix,
  SetupFailedWithOwnParts,
} from '../../../cluster/index.ts';
import { getGoalStage } from '../../../content/index.ts';
import { courseVersion } from '../../../grader/index.ts';
import { findWorkspace, openProgress } from '../../../learner/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';
import type { GoalChecker } from '../../tui/ports.ts';
import { reopenDebrief } from '../cluster/goal/debrief-file.ts';
import { FileAdvisor } from '../cluster/goal/file-advisor.ts';
import type { GoalJudge } from '../cluster/goal/goal-judge.ts';
import { GoalRun } from '../cluster/goal/goal-run.ts';
import { describeLosses } from '../cluster/goal/kept-goal.ts';
import { removeAdvice } from '../cluster/goal/wording.ts';
import { GoalNotices } from '../cluster/shell/goal-notices.ts';
import { runGoalShell } from '../cluster/shell/goal-shell.ts';

type OnProgress = (progress: string) => void;

/** Runs the goals (hands-on cluster tasks) of one UI session, and quits them when it ends. */
export class GoalManager {
  private readonly closing = new AbortController();
  private readonly notices = new GoalNotices();
  private pendingOperation: Promise<unknown> = Promise.resolve();
  private readonly runs = new Map<string, Promise<GoalRun>>();
  /** The runs that this session started or finished. It has only looked at the others. */
  private readonly played = new Set<GoalRun>();
  /** The runs that this session has seen set up. */
  private readonly seen = new Set<GoalRun>();
  /** The goal whose setup just failed with the learner's files, so that a retry leaves them out. */
  private retryWithReferences: string | undefined;

  constructor(
    private readonly workspace: string,
    private readonly startCluster: () => Promise<void>,
  ) {}

  setUp(goal: Goal, onProgress: OnProgress = () => {}): Promise<void> {
    const references = this.retryWithReferences === goal.name;
    this.retryWithReferences = undefined;
    return this.play(goal, (run) =>
      run
        .setUp({ signal: this.closing.signal, onProgress }, { references })
        .catch((error: Error) => this.offerReferences(goal, error)),
    );
  }

  /** Starts the goal's cluster if it's stopped, and returns whether the goal is still set up there. */
  resume(goal: Goal, onProgress: OnProgress = () => {}): Promise<boolean> {
    const controls = { signal: this.closing.signal, onProgress };
    return this.play(goal, (run) => run.resume(controls));
  }

  restartStage(goal: Goal, references = false): Promise<void> {
    return this.play(goal, (run) => run.restartStage({ signal: this.closing.signal }, references));
  }

  /** Stops a goal's throwaway cluster, so that commands reach the learner's own cluster again. */
  release(goal: Goal): Promise<void> {
    return this.change(goal, (run) => run.quit());
  }

  leave(goal: Goal): Promise<void> {
    return this.change(goal, (run) => run.remove());
  }

  async findStage(goal: Goal): Promise<number | undefined> {
    return (await this.getRun(goal)).findStage();
  }

  findDebrief(goal: Goal): Promise<string | undefined> {
    return reopenDebrief(goal, this.workspace);
  }

  async describeLosses(goal: Goal): Promise<string> {
    return describeLosses(await (await this.getRun(goal)).findLosses());
  }

  runShell(goal: Goal, briefing: string): Promise<void> {
    return runGoalShell(goal, briefing, this.workspace, this.notices);
  }

  /** Returns the goal's checker, or undefined unless it's set up on a running cluster. */
  async open(goal: Goal): Promise<GoalChecker | undefined> {
    const run = await this.getRun(goal);
    if (!(await findCluster(run.root)) || !(await run.isReady())) return undefined;
    this.seen.add(run);
    const judge = await run.openJudge(() =>
      this.notices.isAttached ? t('run `exit` and press Enter') : t('press Enter'),
    );
    const workspace = findWorkspace({ from: this.workspace, flag: this.workspace, courseVersion });
    const advisor = new FileAdvisor(run, judge, openProgress(workspace), {
      withReferences: () => t('press `{key}`', { key: 'C' }),
      withOwnFiles: () => t('press `{key}`', { key: 'B' }),
    });
    return {
      getNotes: () => advisor.read(),
      check: () => this.checkAndNotify(goal, run, judge),
      // If the cluster is deleted meanwhile, `check` reports it.
      proceed: () => judge.proceed().catch(() => true),
      getStage: () => ({ index: judge.stage, canProceed: judge.canProceed, isBusy: judge.isBusy }),
      getDebrief: () => run.readDebrief(judge),
    };
  }

  /**
   * Aborts any setup or trial in progress and stops the throwaway cluster. Returns lines about the
   * goal that's still set up, if there is one.
   */
  async close(): Promise<string[]> {
    this.closing.abort();
    await this.pendingOperation;
    const lines: string[] = [];
    for (const run of this.seen) {
      await (this.played.has(run) ? run.quit() : run.stopJudges());
      // A checkpoint's goal needs no advice: the course returns to it, and the next one replaces it.
      if (run.goal.checkpoint || !(await run.isReady().catch(() => false))) continue;
      lines.push(t('The goal "{name}" is still set up.', { name: run.goal.name }), t(removeAdvice));
    }
    return lines;
  }

  private async checkAndNotify(
    goal: Goal,
    run: GoalRun,
    judge: GoalJudge,
  ): Promise<string | undefined> {
    const { stage } = judge;
    const missing = await judge.check().catch((error: Error) => {
      this.notices.announce(`${error.message}\n\n${t('Run `exit` to return to the goal screen.')}`);
      throw error;
    });
    if (missing === undefined) this.played.add(run);
    if (judge.stage > stage) this.notices.announceStage(getGoalStage(goal, judge.stage).task);
    this.notices.report(missing);
    return missing;
  }

  private offerReferences(goal: Goal, error: Error): never {
    if (!(error instanceof SetupFailedWithOwnParts)) throw error;
    this.retryWithReferences = goal.name;
    const fix = t('Press Enter to try again with the reference solutions.');
    throw new UsageError(error.message, fix, { cause: error });
  }

  private play<T>(goal: Goal, operation: (run: GoalRun) => Promise<T>): Promise<T> {
    return this.change(goal, async (run) => {
      requireUnix();
      this.played.add(run);
      this.seen.add(run);
      for (const other of this.seen) await other.stopJudges();
      return operation(run);
    });
  }

  private change<T>(goal: Goal, operation: (run: GoalRun) => Promise<T>): Promise<T> {
    const done = this.getRun(goal).then(operation);
    this.pendingOperation = done.catch(() => {});
    return done;
  }

  private getRun(goal: Goal): Promise<GoalRun> {
    const { workspace, startCluster } = this;
    const run = this.runs.get(goal.name) ?? GoalRun.open(goal, { workspace, startCluster });
    this.runs.set(goal.name, run);
    return run;
  }
}
