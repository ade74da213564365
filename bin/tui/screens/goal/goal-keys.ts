import { canProceed, type GoalStatus, isBetweenStages, isBusy } from '../../../../cluster/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import { confirmKeymap } from '../../input/confirm-keymap.ts';
import type { DisabledReason, KeyBinding } from '../../input/key-binding.ts';
import type { MoveKeyContext } from '../../input/key-context.ts';
import { pagerKeys } from '../../input/move-keys.ts';
import type { GoalRequest } from '../../ports.ts';
import { save } from '../../session/effect.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { clampTop, moveTop } from '../../text/page.ts';
import { continueAfterTask } from '../checkpoint/checkpoint-navigation.ts';
import { initialClusterState } from '../cluster/cluster-state.ts';
import { goalPage, shellBriefing } from './goal-page.ts';
import {
  createGoalState,
  currentLesson,
  currentStage,
  type GoalState,
  goalAfter,
  isSetUp,
  isStep,
  leadsToCourse,
  revealedHints,
  type ScreenStatus,
} from './goal-state.ts';
import { messages } from './wording.ts';

/**
 * The values that the goal screen's key bindings depend on. A goal is a kubectl task on the live
 * cluster. Its status goes from `absent` through `setting-up` and `playing` to `reached`, and is
 * `leaving` while its objects are being deleted.
 */
export interface GoalKeyContext extends MoveKeyContext {
  readonly status: ScreenStatus;
  /** Only set while a goal with several stages is in progress. */
  readonly stage: GoalStatus | undefined;
  /** Whether its cluster is stopped in the middle of a stage. */
  readonly hasSavedStage: boolean;
  readonly isOnOwnCluster: boolean;
  readonly canTryReferences: boolean;
  readonly hasHint: boolean;
  readonly hasNext: boolean;
  readonly isStep: boolean;
  readonly leadsToCourse: boolean;
}

/**
 * The goal screen's bindings. When the footer is short of space, the highest `rank` is dropped
 * first.
 */
export const goalKeys: readonly KeyBinding<GoalState, GoalKeyContext>[] = [
  {
    keys: ['enter'],
    description: msg("Set up the goal, start a stage's test, or open the next goal"),
    footer: ({ status, stage, hasSavedStage, ...keys }) => {
      if (keys.leadsToCourse && status === 'reached')
        return { rank: 1, label: msg('key::continue') };
      if (stage) return { rank: 1, label: msg('key::start test') };
      if (hasSavedStage) return { rank: 1, label: msg('key::continue') };
      return { rank: 1, label: status === 'reached' ? msg('key::next goal') : msg('key::set up') };
    },
    disabledReason: ({ status, hasNext, stage }) => {
      if (stage) return isBusy(stage) ? messages.busy : !canProceed(stage) && messages.noTrialYet;
      if (status === 'reached') return !hasNext && messages.noNext;
      return status === 'playing' ? messages.alreadySetUp : status !== 'absent' && messages.busy;
    },
    press: (state, context) => {
      if (state.status === 'playing')
        return { state, effects: [{ effect: 'proceed-with-stage', goal: state.goal }] };
      return state.status === 'reached' ? openNext(state, context) : send(state, 'continue');
    },
  },
  {
    keys: ['s'],
    description: msg('Open a kubectl shell in this terminal (exit to return)'),
    footer: ({ status }) => (status === 'playing' ? { rank: 1, label: msg('key::shell') } : null),
    disabledReason: ifNotSetUp,
    press: (state, context) => ({
      state,
      effects: [
        { effect: 'open-shell', goal: state.goal, briefing: shellBriefing(state, context) },
      ],
    }),
  },
  {
    keys: ['h'],
    description: msg('Show the next hint'),
    footer: { rank: 2, label: msg('key::hint') },
    disabledReason: (keyContext) => {
      if (keyContext.status === 'reached') return messages.alreadyReached;
      if (keyContext.stage && isBetweenStages(keyContext.stage)) return messages.noHintYet;
      return ifNotSetUp(keyContext) || (!keyContext.hasHint && messages.noMoreHints);
    },
    press: showHint,
  },
  {
    keys: ['K'],
    description: msg("Watch the goal's cluster"),
    footer: { rank: 6, label: msg('key::cluster') },
    disabledReason: ifNotSetUp,
    press: (state) => {
      const { goal } = state;
      const screen = { ...initialClusterState, goal, namespace: goal.namespace ?? goal.name };
      return { state, navigation: { to: 'screen', screen } };
    },
  },
  {
    keys: ['L', 'l'],
    description: msg("Open the goal's lesson"),
    footer: ({ status }) => ({ rank: status === 'reached' ? 2 : 8, label: msg('key::lesson') }),
    press: (state) => ({
      state,
      navigation: { to: 'item', item: { kind: 'lesson', id: currentLesson(state) } },
    }),
  },
  {
    keys: ['R'],
    description: msg('Restart the goal from scratch'),
    disabledReason: ifNotSetUp,
    press: (state) => ({ state: { ...state, confirming: 'restart' } }),
  },
  {
    keys: ['B'],
    description: msg('Begin the current stage again'),
    disabledReason: ({ status, isOnOwnCluster }) => {
      if (status === 'reached') return messages.alreadyReached;
      if (isOnOwnCluster) return messages.onOwnCluster;
      return status !== 'playing' && status !== 'absent' && messages.busy;
    },
    press: (state) => ({ state: { ...state, confirming: 'restart-stage' } }),
  },
  {
    keys: ['C'],
    description: msg('Retry a failing stage with the reference solutions'),
    disabledReason: (keyContext) =>
      ifNotSetUp(keyContext) ||
      (keyContext.isOnOwnCluster && messages.onOwnCluster) ||
      (!keyContext.canTryReferences && messages.noReferencesToTry),
    press: (state) => ({ state: { ...state, confirming: 'references' } }),
  },
  {
    keys: ['x'],
    description: msg('Leave the goal and delete its objects'),
    footer: (keys) => (keys.isStep ? null : { rank: 3, label: msg('key::remove') }),
    disabledReason: ifNotSetUp,
    press: (state) => ({ state: { ...state, confirming: 'leave' } }),
  },
  {
    keys: [']'],
    description: msg('Skip a checkpoint or the final project, and continue'),
    footer: ({ status }) => (status === 'reached' ? null : { rank: 2, label: msg('key::skip') }),
    disabledReason: (keys) => !keys.isStep && messages.notCheckpoint,
    press: continueAfterTask,
  },
  ...pagerKeys((state: GoalState, context, to) => {
    const page = goalPage(state, context);
    return { state: { ...state, top: moveTop(to, clampTop(state.top, page), page) } };
  }),
  {
    ...backKey,
    press: (state) => ({
      state,
      navigation: { to: 'back' },
      ...describeWhatStays(state),
    }),
  },
  ...appKeys,
];

/** The bindings for confirming that the goal's objects should be deleted. */
export const confirmDeletionKeymap = confirmKeymap<GoalState>(
  (state) => send(state, state.confirming!),
  (state) => ({ ...state, confirming: null }),
);

function describeWhatStays(state: GoalState): { readonly message?: string } {
  if (!isSetUp(state) && state.status !== 'setting-up') return {};
  if (state.status === 'reached' && state.goal.throwaway) return {};
  if (!isStep(state)) return { message: t(messages.stillSetUp) };
  return state.status === 'reached' ? {} : { message: t(messages.checkpointKept) };
}

function ifNotSetUp(keyContext: GoalKeyContext): DisabledReason {
  return keyContext.status === 'absent' ? messages.notSetUp : !isSetUp(keyContext) && messages.busy;
}

function send(state: GoalState, request: GoalRequest): Outcome<GoalState> {
  const status = request === 'leave' ? 'leaving' : 'setting-up';
  const stage = request === 'restart' || request === 'replace' ? undefined : state.stage;
  return {
    state: { ...state, status, detail: null, hints: null, stage, top: 0 },
    effects: [{ effect: 'send-to-goal', goal: state.goal, request }],
  };
}

function openNext(state: GoalState, context: ScreenContext): Outcome<GoalState> {
  if (isStep(state)) return continueAfterTask(state, context);
  if (leadsToCourse(state, context)) return { state, navigation: { to: 'map' } };
  return {
    state,
    navigation: { to: 'screen', screen: createGoalState(goalAfter(state.goal, context)!) },
  };
}

/**
 * Reveals the next hint and scrolls to it. It will start just past the last line before any offer.
 */
function showHint(state: GoalState, context: ScreenContext): Outcome<GoalState> {
  const { goal } = state;
  const hints = currentStage(state).hintOffset + revealedHints(state, context.progress).length + 1;
  const notes = state.notes && { ...state.notes, offer: undefined };
  return {
    state: { ...state, hints, top: goalPage({ ...state, notes }, context).lines.length + 1 },
    effects: [save((progress) => progress.saveGoalHint(goal.name, hints))],
  };
}
