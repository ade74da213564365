import {
  canProceed,
  type Goal,
  migrateOwnClusterGoal,
  requireUnix,
  SetupFailedWithOwnParts,
} from '../../../cluster/index.ts';
import { getGoalStage, hasStages } from '../../../content/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';
import type { GoalRequest, GoalResponse, GoalView } from '../../tui/ports.ts';
import { reopenDebrief } from '../cluster/goal/debrief-file.ts';
import { countAttempt, FileAdvisor } from '../cluster/goal/file-advisor.ts';
import { chooseEntry, enterGoal, followEnding, quitGoal } from '../cluster/goal/goal-commands.ts';
import { withGoalErrors } from '../cluster/goal/goal-errors.ts';
import { describeLosses } from '../cluster/goal/goals-in-progress.ts';
import { type LiveGoal, openGoal } from '../cluster/goal/open-goal.ts';
import { describeStatus } from '../cluster/goal/stage-wording.ts';
import { suggestLeaving } from '../cluster/goal/wording.ts';
import { GoalNotices } from '../cluster/shell/goal-notices.ts';
import { runGoalShell } from '../cluster/shell/goal-shell.ts';

/** Passes the goal screen's requests to the goal's controller, and returns what to show. */
export class GoalScreens {
  readonly #closing = new AbortController();
  readonly #notices = new GoalNotices();
  readonly #goals = new Map<string, Promise<LiveGoal>>();
  #pending: Promise<unknown> = Promise.resolve();
  /** What each goal's screen has shown since it was opened. */
  readonly #shown = new Map<string, { stage: number; readonly advisor: FileAdvisor }>();
  /** The goal whose setup just failed with the learner's files, so that a retry leaves them out. */
  #retriesWithReferences: string | undefined;

  constructor(
    private readonly workspace: string,
    private readonly startCluster: () => Promise<void>,
  ) {}

  send(
    goal: Goal,
    request: GoalRequest,
    onProgress?: (text: string) => void,
  ): Promise<GoalResponse> {
    const response = this.#open(goal).then(async (live) => {
      if (request !== 'quit' && request !== 'leave') return this.#enter(live, request, onProgress);
      await withGoalErrors(request === 'quit' ? quitGoal(live) : live.send('leave'));
      return {};
    });
    this.#pending = response.catch(() => {});
    return response;
  }

  async find(goal: Goal): Promise<GoalView> {
    const live = await this.#open(goal);
    await withGoalErrors(migrateOwnClusterGoal(live));
    const record = await withGoalErrors(live.find());
    const advisor = new FileAdvisor(live, {
      withReferences: () => t('press `{key}`', { key: 'C' }),
      withOwnFiles: () => t('press `{key}`', { key: 'B' }),
    });
    this.#shown.set(goal.name, { stage: record?.index ?? 0, advisor });
    return {
      stage: record && hasStages(goal) ? { ...record, missing: '' } : undefined,
      status: record && (await live.host.isRunning()) ? 'playing' : 'absent',
      detail: null,
      pastDebrief: await reopenDebrief(goal, this.workspace),
      notes: undefined,
    };
  }

  async check(goal: Goal): Promise<GoalView> {
    const live = await this.#open(goal);
    const shown = this.#shown.get(goal.name)!;
    const notices = this.#notices;
    const status = await live.check().catch((error: Error) => {
      notices.announce(`${error.message}\n\n${t('Run `exit` to return to the goal screen.')}`);
      throw error;
    });
    if (status.index > shown.stage) notices.announceStage(getGoalStage(goal, status.index).task);
    shown.stage = status.index;
    const action = notices.isAttached ? t('run `exit` and press Enter') : t('press Enter');
    const detail = describeStatus(status, action);
    notices.report(detail);
    const stage = hasStages(goal) ? status : undefined;
    return detail === undefined
      ? { stage, status: 'reached', detail: (await reopenDebrief(goal, this.workspace)) ?? null }
      : { stage, status: 'playing', detail, notes: await shown.advisor.read(status) };
  }

  async proceed(goal: Goal): Promise<boolean> {
    const live = await this.#open(goal);
    const status = await live.check();
    if (!canProceed(status)) return false;
    countAttempt(live);
    await live.proceed(status);
    return true;
  }

  async runShell(goal: Goal, briefing: string): Promise<void> {
    return runGoalShell(await this.#open(goal), briefing, this.#notices);
  }

  /** Quits every goal, and names any that's still set up. */
  async close(): Promise<string[]> {
    this.#closing.abort();
    await this.#pending;
    const lines: string[] = [];
    for (const live of await Promise.all(this.#goals.values())) {
      const { name, checkpoint } = live.goal;
      await quitGoal(live);
      // A checkpoint's goal needs no advice: the course returns to it, and the next one replaces it.
      if (checkpoint || !live.read() || !(await live.host.isRunning())) continue;
      lines.push(t('The goal "{name}" is still set up.', { name }), suggestLeaving(name));
    }
    return lines;
  }

  async #enter(
    live: LiveGoal,
    request: GoalRequest,
    onProgress?: (text: string) => void,
  ): Promise<GoalResponse> {
    requireUnix();
    const { name } = live.goal;
    for (const other of await Promise.all(this.#goals.values())) await other.interrupt();
    if (!live.host.throwaway && !(await live.host.isRunning()))
      await withGoalErrors(this.startCluster());
    await withGoalErrors(migrateOwnClusterGoal(live));
    const entry = await chooseEntry(live, {
      workspace: this.workspace,
      restart: request === 'restart' || request === 'replace',
      restartStage: request === 'restart-stage' || request === 'references',
      references: request === 'references' || this.#retriesWithReferences === name,
    });
    if (entry.losses.length > 0 && request !== 'replace')
      return { losses: describeLosses(entry.losses) };
    this.#retriesWithReferences = undefined;
    await enterGoal(live, entry, { signal: this.#closing.signal, onProgress }).catch((error) => {
      if (!(error instanceof SetupFailedWithOwnParts)) throw error;
      this.#retriesWithReferences = name;
      const fix = t('Press Enter to try again with the reference solutions.');
      throw new UsageError(error.message, fix, { cause: error });
    });
    await followEnding(live);
    return { isNew: entry.command === 'start' };
  }

  #open(goal: Goal): Promise<LiveGoal> {
    return this.#goals.getOrInsertComputed(goal.name, () =>
      openGoal(goal, { workspace: this.workspace }),
    );
  }
}
