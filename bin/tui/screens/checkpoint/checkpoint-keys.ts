import {
  checkpointWords,
  getAnswer,
  type QuizAction,
  quizReducer,
} from '../../../../presenter/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { appKeys, backKey } from '../../input/app-keys.ts';
import type { KeyBinding } from '../../input/key-binding.ts';
import type { MoveKeyContext } from '../../input/key-context.ts';
import { listKeys } from '../../input/move-keys.ts';
import type { Effect } from '../../session/effect.ts';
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

/** Where the learner is: at a question that is open, wrong or correct, or at the goal. */
export type CheckpointStage = 'loading' | 'open' | 'wrong' | 'correct' | 'goal' | 'no-goal';

export interface CheckpointKeyContext extends MoveKeyContext {
  readonly stage: CheckpointStage;
}

export function getStage(state: CheckpointState, context: ScreenContext): CheckpointStage {
  if (getOfferedGoal(state, context)) return context.goalObstacle() ? 'no-goal' : 'goal';
  const question = getQuestion(state);
  if (!question) return 'loading';
  const answer = getAnswer(question, state.quiz);
  if (answer === undefined) return 'open';
  return question.choices[answer]!.correct ? 'correct' : 'wrong';
}

const enterLabels: Readonly<Record<CheckpointStage, string>> = {
  loading: msg('key::next'),
  open: msg('quiz::answer'),
  wrong: msg('key::next'),
  correct: msg('key::next'),
  goal: msg('key::open'),
  'no-goal': msg('key::continue'),
};

export const checkpointKeys: readonly KeyBinding<CheckpointState, CheckpointKeyContext>[] = [
  {
    keys: ['enter'],
    description: msg('Submit the selected answer, or go on to the next question or the goal'),
    footer: ({ stage }) => ({ rank: 1, label: enterLabels[stage] ?? enterLabels.loading }),
    disabledReason: ({ stage }) => stage === 'loading' && msg('The checkpoint is still loading.'),
    press: pressEnter,
  },
  {
    keys: ['1', '2', '3', '4', '5', '6'],
    description: msg('Answer by number'),
    disabledReason: ({ stage }) =>
      stage !== 'open' && stage !== 'wrong' && msg('There is no question to answer right now.'),
    press: (state, context, digit) => {
      const count = getQuestion(state)!.choices.length;
      if (Number(digit) > count)
        return { state, message: t('Choose a number from 1 to {count}.', { count }) };
      return submit(
        applyQuizAction(state, context, { type: 'choose', choice: Number(digit) - 1 }),
        context,
      );
    },
  },
  {
    keys: ['r'],
    description: msg('Try this question again'),
    footer: { rank: 2, label: msg('key::try again') },
    disabledReason: ({ stage }) => stage !== 'wrong' && msg('There is no wrong answer to retry.'),
    press: (state, context) => ({ state: applyQuizAction(state, context, { type: 'try-again' }) }),
  },
  ...listKeys(move),
  {
    keys: [']'],
    description: msg('Skip the rest of the checkpoint (you can reopen it from the map)'),
    footer: { rank: 1, label: msg('key::skip checkpoint') },
    press: leave,
  },
  backKey,
  ...appKeys,
];

function pressEnter(state: CheckpointState, context: ScreenContext): Outcome<CheckpointState> {
  const stage = getStage(state, context);
  if (stage === 'open') return submit(state, context);
  if (stage === 'no-goal') return leave(state, context);
  if (stage !== 'goal') return { state: { ...state, ...atQuestion(state.index + 1) } };
  const goal = getOfferedGoal(state, context)!;
  const task = `${goal.task}\n\n${checkpointWords.firstCommand(state.milestone.command)}`;
  const screen: GoalState = { ...createGoalState({ ...goal, task }), isCheckpoint: true };
  return { state, navigation: { to: 'screen', screen } };
}

/** Only the first try is saved, so that a missed question comes back in the next checkpoint. */
function submit(state: CheckpointState, context: ScreenContext): Outcome<CheckpointState> {
  const answered = applyQuizAction(state, context, { type: 'answer' });
  if (state.answeredCount > state.index) return { state: answered };
  const { lesson, id } = getQuestion(state)!;
  const answeredCount = state.index + 1;
  const effects: Effect[] = [
    { effect: 'save-review', lesson, question: id, choice: state.quiz.choice },
  ];
  if (answeredCount === state.questions!.length)
    effects.push({ effect: 'save-checkpoint', id: state.milestone.id, outcome: 'finished' });
  return { state: { ...answered, answeredCount }, effects };
}

function leave(state: CheckpointState, context: ScreenContext): Outcome<CheckpointState> {
  return {
    ...continueAfterCheckpoint(state, context),
    effects: [{ effect: 'save-checkpoint', id: state.milestone.id, outcome: 'skipped' }],
  };
}

/** Moves between the choices of an open question, and scrolls otherwise. */
function move(
  state: CheckpointState,
  context: ScreenContext,
  to: Movement,
): Outcome<CheckpointState> {
  if (getStage(state, context) !== 'open')
    return { state: { ...state, top: moveTop(to, state.top, checkpointPage(state, context)) } };
  const by = to === 'bottom' || to.endsWith('down') ? 1 : -1;
  return { state: applyQuizAction(state, context, { type: 'choose-next', by }) };
}

/** Applies an action, and scrolls if the selected choice would be near the bottom or below it. */
function applyQuizAction(
  state: CheckpointState,
  context: ScreenContext,
  action: QuizAction,
): CheckpointState {
  const next = { ...state, quiz: quizReducer(state.quiz, action, state.questions!) };
  const page = checkpointPage(next, context);
  const line = findChoiceLine(page.lines, next.quiz.choice);
  const top = action.type === 'answer' ? line : line - Math.floor(page.height * 0.7);
  return { ...next, top: clampTop(top, page) };
}
