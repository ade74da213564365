import { t } from '../../../../text/messages.ts';
import { listDecisions, readDecisions, recordCalls } from '../decisions.ts';
import type { Goal, GoalRules, StageRules } from '../goal.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { createStageObjects } from '../goal-objects.ts';
import { collectEvidence } from '../outage/evidence.ts';
import { trackOwnParts } from '../outage/learner-code.ts';
import { suggestRestart } from '../suggest-restart.ts';
import { describeCannotTest } from '../trials/cannot-test.ts';
import { makeAbortable } from './abortable.ts';
import type { StageLock, StageRecord, StageState, StageStore } from './stage-store.ts';

const timeoutMinutes = 3;
const cleanUpTimeoutMs = 20_000;

/** An open stage with nothing `missing` is waiting for the learner to start its trial. */
export type StageStatus = StageRecord & { readonly missing?: string | undefined };

type Report = (progress: string) => void;

/** The stage that a process is working on while it holds the lock. */
interface LockedStage extends StageLock {
  readonly record: StageRecord;
  /** Does nothing if the lock has been lost. */
  save(state: StageState, index?: number): void;
}

/**
 * Takes a goal through its stages. A stage is complete once its check passes, followed by its trial
 * if it has one. All state is in the store, so any number of processes can follow one goal.
 */
export class Stages {
  readonly #cluster: GoalCluster;
  readonly #goal: Pick<Goal, 'laterStages'>;
  readonly #rules: GoalRules;
  readonly #stages: readonly StageRules[];
  readonly #store: StageStore;
  readonly #stopping = new AbortController();
  #background: Promise<void> = Promise.resolve();

  constructor(cluster: GoalCluster, goal: Pick<Goal, 'laterStages'>, rules: GoalRules) {
    this.#cluster = cluster;
    this.#goal = goal;
    this.#rules = rules;
    this.#stages = [rules, ...(rules.laterStages ?? [])];
    this.#store = cluster.connection.stageStore!;
  }

  /** Returns the status without checking the cluster. */
  read(): StageStatus {
    const goal = this.#cluster.namespace;
    const record = this.#store.read('stage');
    if (record?.goal === goal) return record;
    const missing = suggestRestart(this.#cluster, t('This goal is no longer set up.'));
    return { goal, index: 0, state: 'open', missing };
  }

  /**
   * Checks the current stage, but never starts a trial. After a completed stage, it starts to set
   * up the next one in the background. Rejects if the stage's check does.
   */
  async getStatus(): Promise<StageStatus> {
    await this.#endAbandonedWork();
    const status = this.read();
    if (status.state === 'passed' && !status.failure) return this.#advance(status);
    if (status.state !== 'open' || status.missing) return status;
    const { check, trial } = this.#stages[status.index]!;
    const missing = await check(this.#cluster);
    if (missing !== undefined || trial) return { ...status, missing };
    await this.#withLock(status, (stage) => this.#complete(stage));
    const latest = this.read();
    return latest.state === 'over' ? latest : this.#advance({ ...status, state: 'passed' });
  }

  #advance(passed: StageRecord): StageStatus {
    this.proceed(passed);
    return { ...passed, state: 'preparing', progress: t('Starting …') };
  }

  /**
   * Starts what this status is waiting for: an open stage's trial, or the next stage's setup. It
   * runs in the background, unless another process has got there first.
   */
  proceed(status: StageStatus): void {
    if (this.#stopping.signal.aborted) return;
    const work = this.#withLock(status, (stage) =>
      status.state === 'open' ? this.#runTrial(stage) : this.#prepareNext(stage),
    );
    this.#background = Promise.allSettled([this.#background, work]).then(() => {});
  }

  /** Resolves when this process has finished its trial or setup. */
  whenIdle(): Promise<void> {
    return this.#background;
  }

  /** Interrupts a trial, which fails, or a setup, which the next check starts again. */
  stop(): Promise<void> {
    this.#stopping.abort();
    return this.whenIdle();
  }

  /** Skips the work if the lock is taken, or if the stage is no longer as expected. */
  async #withLock(
    expected: StageRecord,
    work: (stage: LockedStage) => Promise<void>,
  ): Promise<void> {
    const lock = this.#store.lock();
    if (!lock) return;
    try {
      const record = this.#store.read('stage');
      const isSame = (['goal', 'index', 'state'] as const).every(
        (key) => record?.[key] === expected[key],
      );
      if (!record || !isSame) return;
      const save = (state: StageState, index = record.index): void => {
        if (lock.isHeld()) this.#store.write('stage', { goal: record.goal, index, ...state });
      };
      await work({ ...lock, record, save });
    } finally {
      lock.release();
    }
  }

  async #runTrial(stage: LockedStage): Promise<void> {
    const { trial } = this.#stages[stage.record.index]!;
    const failure = await this.#supervise(stage, 'trial', trial!);
    if (stage.isHeld()) await this.#stopTrigger(stage);
    if (stage.isHeld()) await collectEvidence(this.#cluster, this.#rules.causes);
    if (failure !== undefined) stage.save({ state: 'open', failure });
    else if (stage.isHeld()) await this.#complete(stage);
  }

  /** Reads the calls now, because the next stage changes the objects that they refer to. */
  async #complete(stage: LockedStage): Promise<void> {
    const { index } = stage.record;
    const next = this.#stages[index + 1];
    const all = listDecisions(this.#stages[index]);
    const finished = all.filter((each) => !listDecisions(next).includes(each));
    const cluster = makeAbortable(this.#cluster, AbortSignal.timeout(cleanUpTimeoutMs));
    const calls = await readDecisions(cluster, finished).catch(() => []);
    await trackOwnParts(cluster.connection).catch(() => {});
    if (!stage.isHeld()) return;
    this.#store.write('calls', [...(this.#store.read('calls') ?? []), ...calls]);
    if (finished.length === all.length)
      await cluster.connection.request({ goalTap: 'clear' }).catch(() => {});
    if (next && stage.isHeld()) cluster.connection.throwaway?.saveStage(index + 1);
    stage.save({ state: next ? 'passed' : 'over' });
  }

  async #prepareNext(stage: LockedStage): Promise<void> {
    const { index } = stage.record;
    const { prepare, decisions } = this.#stages[index + 1]!;
    const failure = await this.#supervise(stage, 'preparing', async (cluster, report) => {
      await recordCalls(cluster, decisions);
      await createStageObjects(cluster, this.#goal.laterStages?.[index]?.objects ?? '');
      await prepare?.(cluster, report);
      return undefined;
    });
    if (failure === undefined) stage.save({ state: 'open' }, index + 1);
    else if (this.#stopping.signal.aborted) stage.save({ state: 'passed' });
    else stage.save({ state: 'passed', failure });
  }

  /** Runs a trial or a setup, publishes its progress, and returns what went wrong. */
  async #supervise(
    stage: LockedStage,
    state: 'trial' | 'preparing',
    run: (cluster: GoalCluster, report: Report) => Promise<string | undefined>,
  ): Promise<string | undefined> {
    const report: Report = (progress) => stage.save({ state, progress });
    report(t('Starting …'));
    const interrupt = this.#stopping.signal;
    const timeout = AbortSignal.timeout(timeoutMinutes * 60_000);
    // If the goal was restarted, the work must not go on in the new one.
    const cluster = makeAbortable(this.#cluster, AbortSignal.any([interrupt, timeout]), () => {
      if (!stage.isHeld()) throw new Error('the goal was removed');
    });
    const failure = await run(cluster, report)
      .catch(describeCannotTest)
      .catch(({ message }: Error) =>
        state === 'trial' ? t('The cluster returned an error: {message}', { message }) : message,
      );
    // The goal's code may have caught these errors, so its own result doesn't count.
    if (interrupt.aborted) return describeInterruption();
    if (!timeout.aborted) return failure;
    return t("It didn't finish within {minutes} minutes.", { minutes: timeoutMinutes });
  }

  /** Cleans up after a process that was killed during a trial or a setup. */
  async #endAbandonedWork(): Promise<void> {
    const status = this.read();
    if (status.state !== 'trial' && status.state !== 'preparing') return;
    await this.#withLock(status, async (stage) => {
      if (status.state === 'preparing') return stage.save({ state: 'passed' });
      await this.#stopTrigger(stage);
      stage.save({ state: 'open', failure: describeInterruption() });
    });
  }

  /** Ignores errors, because the stage's check reports a service that is still down. */
  async #stopTrigger({ record }: LockedStage): Promise<void> {
    const cluster = makeAbortable(this.#cluster, AbortSignal.timeout(cleanUpTimeoutMs));
    await this.#stages[record.index]!.stopTrigger?.(cluster).catch(() => {});
  }
}

function describeInterruption(): string {
  return t('It was interrupted before it had a result.');
}
