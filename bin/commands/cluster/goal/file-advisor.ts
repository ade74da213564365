// Helps a learner whose stage keeps failing to find out whether their fix or their code is at fault.
import { readDecisions } from '../../../../cluster/index.ts';
import { getGoalStage } from '../../../../content/index.ts';
import { goalProgress, type ProgressFile } from '../../../../learner/index.ts';
import type { FileNotes } from '../../../tui/ports.ts';
import type { GoalJudge } from './goal-judge.ts';
import type { GoalRun } from './goal-run.ts';
import {
  describeReferenceStage,
  formatOffer,
  formatReferenceRuns,
  type RestartActions,
} from './suspect-wording.ts';
import { findSuspects, getStageRules, listRunningFiles } from './suspects.ts';

/** Some tasks ask for a first test that fails, and a second failure is usually a typo. */
const maxAttempts = 3;
const maxStageTimeMs = 10 * 60_000;
/** A recording can be megabytes long, so it isn't read for every check. */
const offerLifetimeMs = 5000;

/** Follows one judge, and writes the notes that go with its latest check. */
export class FileAdvisor {
  #stage = { index: -1, since: 0 };
  #offer: { readonly text: string | undefined; readonly at: number } | undefined;

  constructor(
    private readonly run: GoalRun,
    private readonly judge: GoalJudge,
    private readonly progress: ProgressFile,
    private readonly actions: RestartActions,
  ) {}

  async read(): Promise<FileNotes> {
    const index = this.judge.pendingStage;
    if (index !== this.#stage.index) this.#stage = { index, since: Date.now() };
    if (!this.#keepsFailing()) this.#offer = undefined;
    else if (!this.#offer || Date.now() - this.#offer.at >= offerLifetimeMs)
      this.#offer = { text: await this.#createOffer(index), at: Date.now() };
    return { references: this.#describeReferenceRuns(index), offer: this.#offer?.text };
  }

  #keepsFailing(): boolean {
    const { judge, run } = this;
    if (!judge.isFailing) return false;
    // A setup that fails has nothing to do with the learner's next fix.
    if (judge.isBetweenStages || judge.attempts >= maxAttempts) return true;
    const { hints, hintOffset } = getGoalStage(run.goal, judge.stage);
    const hasSeenSolution =
      goalProgress(this.progress.read(), run.goal.name).hints >= hintOffset + hints.length;
    return hasSeenSolution || Date.now() - this.#stage.since >= maxStageTimeMs;
  }

  async #createOffer(index: number): Promise<string | undefined> {
    const { goal, root } = this.run;
    const { cluster, rules } = this.judge;
    const suspects = findSuspects(goal, rules, index, (await listRunningFiles(root)) ?? []);
    if (suspects.length === 0) return undefined;
    const decisions = getStageRules(rules, index)?.decisions;
    const calls = await readDecisions(cluster, decisions, 'read').catch(() => []);
    return formatOffer(
      goal,
      { isSetUp: !this.judge.isBetweenStages, suspects, calls },
      this.actions,
    );
  }

  #describeReferenceRuns(index: number): string[] {
    const { run, judge } = this;
    const runs = judge.cluster.connection.stageStore?.read('referenceRuns') ?? [];
    const isCurrent = runs.length > 0 && run.isOnReferences && !judge.isBusy;
    return [
      ...formatReferenceRuns(run.goal, runs, index),
      ...(isCurrent ? [describeReferenceStage(this.actions)] : []),
    ];
  }
}
