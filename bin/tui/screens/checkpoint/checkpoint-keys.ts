import { isReached } from '../../../../learner/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import type { KeyBinding } from '../../input/key-binding.ts';
import { save } from '../../session/effect.ts';
import type { Outcome } from '../../session/outcome.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { createGoalState, type GoalState } from '../goal/goal-state.ts';
import { answerQuestion, type ReviewKeyContext, reviewKeys } from '../review/review-keys.ts';
import { atQuestion, getOpenQuestion, getQuestion } from '../review/review-state.ts';
import { continueAfterTask } from './checkpoint-navigation.ts';
import { checkpointPage } from './checkpoint-page.ts';
import { type CheckpointState, getOfferedGoal } from './checkpoint-state.ts';

/** Where the learner is: at a question that is open or answered, or at the goal. */
export type CheckpointStage = 'loading' | 'open' | 'answered' | 'goal' | 'no-goal';

export interface CheckpointKeyContext extends ReviewKeyContext {
  readonly stage: CheckpointStage;
}

export function getStage(state: CheckpointState, context: ScreenContext): CheckpointStage {
  const goal = getOfferedGoal(state, context);
  if (goal) return context.goalObstacle(goal) ? 'no-goal' : 'goal';
  if (!getQuestion(state)) return 'loading';
  return getOpenQuestion(state) ? 'open' : 'answered';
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
  ...reviewKeys(checkpointPage, submit, goToNextQuestion),
  {
    keys: [']'],
    description: msg('Skip the rest of the checkpoint (you can reopen it from the map)'),
    footer: { rank: 1, label: msg('key::skip checkpoint') },
    press: continueAfterTask,
  },
  backKey,
  ...appKeys,
];

function pressEnter(state: CheckpointState, context: ScreenContext): Outcome<CheckpointState> {
  const stage = getStage(state, context);
  if (stage === 'open') return submit(state, context, state.quiz.choice);
  if (stage === 'answered') return goToNextQuestion(state);
  const goal = getOfferedGoal(state, context)!;
  const setsUpOnOpen = !isReached(goal, context.progress);
  const screen: GoalState = { ...createGoalState(goal), isCheckpoint: true, setsUpOnOpen };
  return { state, navigation: { to: 'screen', screen, closes: 'all' } };
}

function goToNextQuestion(state: CheckpointState): Outcome<CheckpointState> {
  if (!getQuestion(state))
    return { state, message: t('There is no question to answer right now.') };
  return { state: { ...state, ...atQuestion(state.index + 1), isJustOpened: false } };
}

/** Saves the answer. A missed question comes back in the next checkpoint. */
function submit(
  state: CheckpointState,
  context: ScreenContext,
  choice: number,
): Outcome<CheckpointState> {
  const { id } = state.milestone;
  const question = getQuestion(state)!;
  const answered = answerQuestion(state, choice, (next) => checkpointPage(next, context));
  return {
    state: { ...answered, isJustOpened: false },
    effects: [save((progress) => progress.saveCheckpointAnswer(id, question, choice))],
  };
}
