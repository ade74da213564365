import { isReached } from '../../../../learner/index.ts';
import { getAnswer, submitFinalAnswer } from '../../../../presenter/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import type { KeyBinding } from '../../input/key-binding.ts';
import type { MoveKeyContext } from '../../input/key-context.ts';
import { listKeys } from '../../input/move-keys.ts';
import { save } from '../../session/effect.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { clampTop, type Movement, moveTop } from '../../text/page.ts';
import { createGoalState, type GoalState } from '../goal/goal-state.ts';
import { findChoiceLine } from '../lesson/quiz-lines.ts';
import { continueAfterCheckpoint } from './checkpoint-navigation.ts';
import { checkpointPage } from './checkpoint-page.ts';
import {
  atQuestion,
  type CheckpointState,
  getOfferedGoal,
  getQuestion,
} from './checkpoint-state.ts';

/** Where the learner is: at a question that is open or answered, or at the goal. */
export type CheckpointStage = 'loading' | 'open' | 'answered' | 'goal' | 'no-goal';

export interface CheckpointKeyContext extends MoveKeyContext {
  readonly stage: CheckpointStage;
}

export function getStage(state: CheckpointState, context: ScreenContext): CheckpointStage {
  const goal = getOfferedGoal(state, context);
  if (goal) return context.goalObstacle(goal) ? 'no-goal' : 'goal';
  const question = getQuestion(state);
  if (!question) return 'loading';
  return getAnswer(question, state.quiz) === undefined ? 'open' : 'answered';
}

const enterLabels: Partial<Record<CheckpointStage, string>> = {
  open: msg('quiz::answer'),
  goal: msg('key::open'),
};

export const checkpointKeys: readonly KeyBinding<CheckpointState, CheckpointKeyContext>[] = [
  {
    keys: ['enter'],
    description: msg('Submit the selected answer, or go on to the next question or the goal'),
    footer: ({ stage }) => ({ rank: 1, label: enterLabels[stage] ?? msg('key::next') }),
    disabledReason: ({ stage }) =>
      stage === 'no-goal'
        ? msg("Install what's missing first, or press ] to skip the task.")
        : stage === 'loading' && msg('The checkpoint is still loading.'),
    press: pressEnter,
  },
  {
    keys: ['1', '2', '3', '4', '5', '6'],
    description: msg('Answer by number'),
    disabledReason: ({ stage }) =>
      stage !== 'open' && msg('There is no question to answer right now.'),
    press: (state, context, digit) => {
      const count = getQuestion(state)!.choices.length;
      if (Number(digit) > count)
        return { state, message: t('Choose a number from 1 to {count}.', { count }) };
      return submit(state, context, Number(digit) - 1);
    },
  },
  ...listKeys(move),
  {
    keys: [']'],
    description: msg('Skip the rest of the checkpoint (you can reopen it from the map)'),
    footer: { rank: 1, label: msg('key::skip checkpoint') },
    press: (state, context) =>
      state.isJustOpened
        ? {
            state: { ...state, isJustOpened: false },
            message: t('Press ] again to skip this checkpoint.'),
          }
        : continueAfterCheckpoint(state, context),
  },
  backKey,
  ...appKeys,
];

function pressEnter(state: CheckpointState, context: ScreenContext): Outcome<CheckpointState> {
  const stage = getStage(state, context);
  if (stage === 'open') return submit(state, context, state.quiz.choice);
  if (stage === 'answered') return { state: { ...state, ...atQuestion(state.index + 1) } };
  const goal = getOfferedGoal(state, context)!;
  const setsUpOnOpen = !isReached(goal, context.progress);
  const screen: GoalState = { ...createGoalState(goal), isCheckpoint: true, setsUpOnOpen };
  return { state, navigation: { to: 'screen', screen, closes: 'all' } };
}

/** Saves the answer and scrolls to the correct one. A missed question comes back in the next checkpoint. */
function submit(
  state: CheckpointState,
  context: ScreenContext,
  choice: number,
): Outcome<CheckpointState> {
  const { id } = state.milestone;
  const question = getQuestion(state)!;
  const quiz = submitFinalAnswer({ ...state.quiz, choice }, question);
  const page = checkpointPage({ ...state, quiz }, context);
  const top = clampTop(findChoiceLine(page.lines, getAnswer(question, quiz)!), page);
  return {
    state: { ...state, quiz, top, isJustOpened: false },
    effects: [save((progress) => progress.saveCheckpointAnswer(id, question, choice))],
  };
}

/** Moves between the choices of an open question, and scrolls otherwise. */
function move(
  state: CheckpointState,
  context: ScreenContext,
  to: Movement,
): Outcome<CheckpointState> {
  const page = checkpointPage(state, context);
  if (getStage(state, context) !== 'open')
    return { state: { ...state, top: moveTop(to, state.top, page) } };
  const by = to === 'bottom' || to.endsWith('down') ? 1 : -1;
  const last = getQuestion(state)!.choices.length - 1;
  const choice = Math.max(0, Math.min(last, state.quiz.choice + by));
  // Keep the selected choice away from the bottom, so that all of it shows.
  const top = clampTop(findChoiceLine(page.lines, choice) - Math.floor(page.height * 0.7), page);
  return { state: { ...state, quiz: { ...state.quiz, choice }, top } };
}
