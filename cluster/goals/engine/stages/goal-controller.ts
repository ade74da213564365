import { UsageError } from '../../../../platform/index.ts';
import { t } from '../../../../text/messages.ts';
import { type Goal, type GoalRules, getStageRules } from '../goal.ts';
import { pollsPerSecond } from '../goal-cluster.ts';
import { isGoalSetUp } from '../load-rules.ts';
import { NeedsReferences } from '../outage/learner-code.ts';
import { suggestRestart } from '../suggest-restart.ts';
import { makeAbortable } from './abortable.ts';
import type { GoalHost } from './goal-host.ts';
import {
  endsOnQuit,
  type GoalCommand,
  type GoalEffect,
  type GoalEvent,
  type GoalRecord,
  isAtWork,
  step,
  type WorkState,
} from './goal-machine.ts';
import { canProceed, type GoalStatus } from './goal-status.ts';
import { checkStage, goalWork, saveCalls, stopTrigger } from './goal-work.ts';
import type { ReferenceRun, StageLock } from './stage-store.ts';

/** Whether a throwaway cluster runs the learner's files, and the stages in which it didn't. */
export interface FileChoice {
  readonly usesWorkspace: boolean;
  readonly referenceRuns?: readonly ReferenceRun[];
}

export interface CommandOptions {
  readonly files?: FileChoice | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((progress: string) => void) | undefined;
}

/** One event, and everything that follows from it. */
interface Turn extends CommandOptions {
  files?: FileChoice | undefined;
  lock?: StageLock | undefined;
}

/**
 * Runs one goal's state machine: applies events, carries out their effects and does the work. All
 * state is in the host's store, so any number of processes can follow the same goal.
 */
export class GoalController<Host extends GoalHost = GoalHost> {
  #interrupt = new AbortController();
  #work: Promise<void> = Promise.resolve();
  /** What went wrong in the background, for the next check to report. */
  #error: Error | undefined;

  constructor(
    readonly goal: Goal,
    readonly rules: GoalRules,
    private readonly findHost: () => Host,
  ) {}

  get host(): Host {
    return this.findHost();
  }

  read(): GoalRecord | undefined {
    const record = this.host.store.read('stage');
    return record?.goal === this.goal.name ? record : undefined;
  }

  /** Returns the record, unless its attempt has ended in some other way. Doesn't start a cluster. */
  async find(): Promise<GoalRecord | undefined> {
    const { host } = this;
    const record = this.read();
    if (!record || record.state === 'starting') return undefined;
    if (!(await host.isRunning())) return endsOnQuit(host.lifetime, record) ? undefined : record;
    // A throwaway cluster may be too broken to respond.
    if (host.lifetime !== 'own-cluster') return record;
    return (await isGoalSetUp(host.cluster)) ? this.read() : undefined;
  }

  /** Does what the learner asked for, even if a process is at work, and resolves when that's done. */
  async send(type: GoalCommand, options: CommandOptions = {}): Promise<void> {
    await this.interrupt();
    const turn: Turn = { ...options };
    const done = this.#finish(this.#apply({ type }, turn), turn);
    this.#work = done.catch(() => {});
    await done;
  }

  /**
   * Checks the current stage, but never starts a trial. After a completed stage, it sets up the next
   * one in the background. Rejects with UsageError if the cluster has stopped.
   */
  async check(): Promise<GoalStatus> {
    const where = { goal: this.goal.name, index: this.read()?.index ?? 0 };
    const status = await this.#check(this.#interrupt.signal).catch((error: Error) => error);
    // Another terminal has seen the goal reached, and has deleted its cluster.
    if (!this.read() && this.host.wasReached()) return { ...where, state: 'over' };
    if (status instanceof UsageError) throw status;
    if (!(status instanceof Error)) return status;
    // The learner's own components may respond with errors.
    const missing = t('The cluster returned an error: {message}', { message: status.message });
    const record = this.read();
    return record && record.state !== 'over'
      ? { ...record, missing }
      : { ...where, state: 'open', missing };
  }

  /** Starts the trial or the setup that this status is waiting for, in the background. */
  async proceed(status: GoalStatus): Promise<void> {
    if (canProceed(status)) await this.#offer({ type: 'proceed', index: status.index });
  }

  /** Resolves when this process has finished its work. */
  whenIdle(): Promise<void> {
    return this.#work;
  }

  /** Interrupts this process's work. A trial ends without a result, and a setup begins again. */
  async interrupt(): Promise<void> {
    this.#interrupt.abort();
    await this.#work;
    this.#interrupt = new AbortController();
    this.#error = undefined;
  }

  /** `signal` is aborted if the learner asks for something else meanwhile. */
  async #check(signal: AbortSignal): Promise<GoalStatus> {
    const { goal, rules, host } = this;
    const { cluster, lifetime } = host;
    await this.#resumeWork();
    const record = this.read();
    if (!record) {
      await cluster.connection.view?.();
      const missing = suggestRestart(cluster, t('This goal is no longer set up.'));
      return { goal: goal.name, index: 0, state: 'open', missing };
    }
    // On their own cluster, the learner can go on to try another solution to a one-stage goal.
    const staysOpen = lifetime === 'own-cluster' && !rules.laterStages;
    if (record.state !== 'open' && !(record.state === 'over' && staysOpen)) return record;
    const { trial } = getStageRules(rules, record.index);
    const missing = await checkStage({ goal, rules, host, index: record.index });
    if (missing !== undefined || trial) return { ...record, state: 'open', missing };
    // Another process may have the lock, because it has just seen the same.
    const hasMovedOn = await cluster.waitFor(async () => {
      signal.throwIfAborted();
      await this.#offer({ type: 'met', index: record.index });
      return this.read()?.state !== 'open' || this.read()?.index !== record.index;
    });
    if (!hasMovedOn)
      return { ...record, missing: t('Another command is still checking this goal.') };
    const latest = this.read();
    return latest && latest.state !== 'open' ? latest : this.#check(signal);
  }

  /** Cleans up after a process that was killed at work, and sets up a stage that's due. */
  async #resumeWork(): Promise<void> {
    const error = this.#error;
    this.#error = undefined;
    if (error) throw error;
    const before = this.read();
    if (before && isAtWork(before)) await this.#offer(this.#createInterruption());
    const record = this.read();
    if (record?.state === 'passed' && !record.failure)
      await this.#offer({ type: 'proceed', index: record.index });
  }

  /** Applies an event unless a process is at work. The work that follows runs in the background. */
  async #offer(event: GoalEvent): Promise<void> {
    const turn: Turn = { lock: this.host.store.lock() };
    if (!turn.lock) return;
    const applied = this.#apply(event, turn);
    this.#work = this.#finish(
      applied.catch(() => undefined),
      turn,
    ).catch((error: Error) => {
      this.#error = error;
    });
    await applied;
  }

  /** Returns the record that it saved, if any. */
  async #apply(event: GoalEvent, turn: Turn): Promise<GoalRecord | undefined> {
    const { name } = this.goal;
    const stageCount = 1 + (this.rules.laterStages?.length ?? 0);
    const before = this.read();
    const plan = { name, stageCount, lifetime: this.host.lifetime };
    const { effects = [], record } = step(plan, before, event);
    for (const effect of effects) {
      // If the goal was restarted, what's left of this turn must not touch the new attempt.
      if (turn.lock?.isHeld() === false) return undefined;
      await this.#runEffect(effect, before?.index ?? 0, event, turn);
    }
    if (!record) return undefined;
    turn.lock ??= this.host.store.lock({ force: true });
    if (!turn.lock?.isHeld()) return undefined;
    this.host.store.write('stage', record);
    return record;
  }

  async #runEffect(effect: GoalEffect, index: number, event: GoalEvent, turn: Turn): Promise<void> {
    const { goal, rules, host } = this;
    const error = 'error' in event ? event.error : undefined;
    const effects: Record<GoalEffect, () => unknown> = {
      create: () => host.create(),
      discard() {
        turn.lock?.release();
        turn.lock = undefined;
        // Why a setup failed matters more than why it couldn't be removed.
        return host.discard().catch((cause) => Promise.reject(error ?? cause));
      },
      boot: () => host.boot(),
      halt: () => host.halt(),
      copy: () => host.copy(index + 1),
      'choose-files'() {
        if (!turn.files) return;
        host.store.write('referenceRuns', turn.files.referenceRuns ?? []);
        host.chooseFiles(turn.files.usesWorkspace);
      },
      'require-cluster': () => host.cluster.connection.view?.(),
      'stop-trigger': () => stopTrigger({ goal, rules, host, index }),
      'save-calls': () => saveCalls({ goal, rules, host, index }),
      'save-result': () => host.saveResult(),
      throw: () => Promise.reject(error),
    };
    await effects[effect]();
  }

  /** Does the work that a record calls for, until the goal is waiting for the learner again. */
  async #finish(applied: Promise<GoalRecord | undefined>, turn: Turn): Promise<void> {
    const signal = AbortSignal.any([this.#interrupt.signal, ...(turn.signal ? [turn.signal] : [])]);
    try {
      for (let record = await applied; record && isAtWork(record);) {
        const result = await this.#doWork(record, turn, signal);
        record = await this.#apply(result, turn);
      }
    } finally {
      turn.lock?.release();
    }
  }

  async #doWork(
    record: GoalRecord & { state: WorkState },
    turn: Turn,
    signal: AbortSignal,
  ): Promise<GoalEvent> {
    const { goal, rules, host } = this;
    const removal = new AbortController();
    const checkLock = (): void => {
      if (!turn.lock?.isHeld()) removal.abort(new Error('the goal was removed'));
    };
    // Another process can remove the goal while the work is waiting for something else.
    using _ = setInterval(checkLock, 1000 / pollsPerSecond).unref();
    const cluster = makeAbortable(
      host.cluster,
      AbortSignal.any([signal, removal.signal]),
      checkLock,
    );
    const report = (progress: string): void => {
      if (turn.lock?.isHeld()) host.store.write('stage', { ...record, progress });
      turn.onProgress?.(progress);
    };
    const context = { goal, rules, host, index: record.index, cluster, report };
    const error = await goalWork[record.state](context).catch((cause: Error) => cause);
    // The goal's code may have caught the signal's error, so its own result doesn't count.
    if (signal.aborted) return this.#createInterruption();
    if (!error) return { type: 'done' };
    if (!(error instanceof NeedsReferences && turn.files?.usesWorkspace))
      return { type: 'failed', error };
    turn.files = { usesWorkspace: false };
    return { type: 'start' };
  }

  #createInterruption(): GoalEvent {
    const error = new UsageError(
      t("The goal's setup was interrupted."),
      t('To try again: npx course cluster goal {name}', { name: this.goal.name }),
    );
    return { type: 'failed', error, isInterrupted: true };
  }
}
