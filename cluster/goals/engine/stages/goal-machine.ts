// The life of every goal, as a pure function. `GoalController` carries out what it decides.
import { CannotTestError } from '../trials/cannot-test.ts';

/**
 * What's left of a goal when the learner quits. Their `own-cluster` keeps running. A throwaway
 * cluster is stopped if it's `saved`, and deleted if it lasts for `one-sitting`. An outage's is only
 * `saved-after-first-stage`, because its first trigger is in memory, and a restart would end it.
 */
export type GoalLifetime = 'own-cluster' | 'saved' | 'saved-after-first-stage' | 'one-sitting';

/** What the state machine has to know about a goal. */
export interface GoalPlan {
  readonly name: string;
  readonly stageCount: number;
  readonly lifetime: GoalLifetime;
}

/** How far the learner is in a goal. It doesn't say whether the cluster is running. */
export type GoalRecord = {
  readonly goal: string;
  /** The stage, counting from 0. It only moves on once the next one is set up. */
  readonly index: number;
} & (
  | { readonly state: WorkState; readonly progress?: string }
  /** The other fields say how the stage's last trial ended. */
  | {
      readonly state: 'open';
      readonly failure?: string;
      /** The trial couldn't be carried out, so its `failure` says nothing about the solution. */
      readonly isInconclusive?: true;
      readonly isInterrupted?: true;
    }
  /** `failure` says why the next stage couldn't be set up. */
  | { readonly state: 'passed'; readonly failure?: string }
  | { readonly state: 'over' }
);

/** In these states, the process that has the lock is at work, and ends with `done` or `failed`. */
const workStates = ['starting', 'trial', 'preparing', 'restoring'] as const;
export type WorkState = (typeof workStates)[number];

/** What the learner can ask for at any time. */
export type GoalCommand = 'start' | 'continue' | 'redo' | 'quit' | 'leave';

export type GoalEvent =
  | { readonly type: GoalCommand | 'done' }
  /** The check of stage `index` has passed, or the learner wants to go on from it. */
  | { readonly type: 'met' | 'proceed'; readonly index: number }
  /** `isInterrupted` if the work has no result, because its process quit or was killed. */
  | { readonly type: 'failed'; readonly error: Error; readonly isInterrupted?: boolean };

export type GoalEffect =
  | 'create'
  | 'discard'
  | 'boot'
  | 'halt'
  | 'copy'
  | 'choose-files'
  /** Rejects if the cluster has stopped, which leaves the cleanup for when it's back. */
  | 'require-cluster'
  | 'stop-trigger'
  | 'save-calls'
  | 'save-result'
  | 'throw';

/** The effects run in order, and then the record is saved. `discard` deletes the previous one. */
export interface Transition {
  readonly effects?: readonly GoalEffect[];
  readonly record?: GoalRecord;
}

/** Returns what an event does to a goal. One that comes too late does nothing. */
export function step(plan: GoalPlan, record: GoalRecord | undefined, event: GoalEvent): Transition {
  if (event.type === 'start') return start(plan);
  if (!record) return {};
  const { goal, index, state } = record;
  switch (event.type) {
    case 'continue':
      return state === 'restoring'
        ? { effects: ['choose-files'], record }
        : { effects: ['choose-files', 'boot'] };
    case 'redo':
      return redo(plan, getPendingStage(record));
    case 'quit':
      return { effects: [endsOnQuit(plan.lifetime, record) ? 'discard' : 'halt'] };
    case 'leave':
      return { effects: ['discard'] };
    case 'met':
      return state === 'open' && index === event.index ? completeStage(plan, index) : {};
    case 'proceed':
      if (index !== event.index || (state !== 'open' && state !== 'passed')) return {};
      return { record: { goal, index, state: state === 'open' ? 'trial' : 'preparing' } };
    case 'done':
      return finishWork(plan, record);
    case 'failed':
      return failWork(record, event.isInterrupted ? undefined : event.error);
  }
}

function start({ name: goal }: GoalPlan): Transition {
  const record = { goal, index: 0, state: 'starting' } as const;
  return { effects: ['discard', 'create', 'choose-files'], record };
}

/** There's no copy of the cluster from before the first stage, so that one gets a new cluster. */
function redo(plan: GoalPlan, stage: number): Transition {
  if (stage === 0) return start(plan);
  const record = { goal: plan.name, index: stage - 1, state: 'restoring' } as const;
  return { effects: ['choose-files'], record };
}

function completeStage({ name: goal, stageCount }: GoalPlan, index: number): Transition {
  return index + 1 < stageCount
    ? { effects: ['save-calls', 'copy'], record: { goal, index, state: 'preparing' } }
    : { effects: ['save-calls', 'save-result'], record: { goal, index, state: 'over' } };
}

function finishWork(plan: GoalPlan, { goal, index, state }: GoalRecord): Transition {
  if (state === 'starting') return { record: { goal, index, state: 'open' } };
  if (state === 'preparing') return { record: { goal, index: index + 1, state: 'open' } };
  if (state === 'restoring') return { record: { goal, index, state: 'preparing' } };
  if (state !== 'trial') return {};
  const { effects = [], ...next } = completeStage(plan, index);
  return { effects: ['stop-trigger', ...effects], ...next };
}

/** Work that was interrupted has no `error`. */
function failWork({ goal, index, state }: GoalRecord, error: Error | undefined): Transition {
  const failure = error?.message;
  if (state === 'starting') return { effects: ['discard', 'throw'] };
  if (state === 'restoring') return { effects: ['throw'] };
  if (state === 'preparing')
    return {
      effects: ['require-cluster'],
      record: { goal, index, state: 'passed', ...(failure && { failure }) },
    };
  if (state !== 'trial') return {};
  const ending = failure
    ? { failure, ...(error instanceof CannotTestError && { isInconclusive: true as const }) }
    : { isInterrupted: true as const };
  return {
    effects: ['require-cluster', 'stop-trigger'],
    record: { goal, index, state: 'open', ...ending },
  };
}

/** Returns whether stopping the goal's cluster ends this attempt, so that nothing is worth keeping. */
export function endsOnQuit(lifetime: GoalLifetime, record: GoalRecord | undefined): boolean {
  if (lifetime === 'own-cluster') return false;
  if (!record || record.state === 'starting' || record.state === 'over') return true;
  return lifetime === 'saved-after-first-stage'
    ? getPendingStage(record) === 0
    : lifetime === 'one-sitting';
}

export function isAtWork(record: GoalRecord): record is GoalRecord & { state: WorkState } {
  return workStates.some((state) => state === record.state);
}

/** Returns whether a stage is complete, and the next one isn't set up yet. */
export function isBetweenStages({ state }: GoalRecord): boolean {
  return state === 'passed' || state === 'preparing' || state === 'restoring';
}

/** Returns the stage that the learner has to complete next, or the last one if it's over. */
export function getPendingStage(record: GoalRecord): number {
  return isBetweenStages(record) ? record.index + 1 : record.index;
}
