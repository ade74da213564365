import { parseMarkdown, typesetAll } from '../../../../content/index.ts';
import { isReached, questionCount } from '../../../../learner/index.ts';
import { checkpointWords } from '../../../../presenter/index.ts';
import { type Line, span, wrapLine } from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import { bodyRows } from '../../components/layout.ts';
import type { Goal } from '../../ports.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { createPage, type Page } from '../../text/page.ts';
import { drawQuestion } from '../lesson/quiz-lines.ts';
import { getQuestion } from '../review/review-state.ts';
import { type CheckpointState, getOfferedGoal } from './checkpoint-state.ts';

/** Lays out the question on screen or, after the last one, the offer of the goal. */
export function checkpointPage(state: CheckpointState, context: ScreenContext): Page {
  const width = Math.min(context.size.columns - 4, 88);
  const goal = getOfferedGoal(state, context);
  const blocks = goal
    ? [typesetAll(parseMarkdown(formatOffer(goal, state, context)), { ...context, width })]
    : questionBlocks(state, width);
  return createPage(blocks, bodyRows(context.size));
}

function questionBlocks(state: CheckpointState, width: number): Line[][] {
  const { questions, index, quiz, lessons } = state;
  const question = getQuestion(state);
  if (!question) return [];
  const focused = questionCount - questions!.length + index;
  return [
    wrapLine([span(checkpointWords.source(lessons[question.lesson]!.title), 'muted')], width),
    drawQuestion(question, focused, questionCount, { ...quiz, focused }, width),
  ];
}

function formatOffer(goal: Goal, { milestone }: CheckpointState, context: ScreenContext): string {
  const invitation = isReached(goal, context.progress)
    ? t("You've reached this goal. Press `Enter` to open it again.")
    : formatInvitation(goal);
  const obstacle = context.goalObstacle(goal);
  return [
    `## ${checkpointWords.goalHeading()}`,
    checkpointWords.goal(goal.title, milestone),
    ...(obstacle
      ? [
          obstacle,
          t(
            'You can install it now or later, and then come back here. To go on without the task, press `]`.',
          ),
        ]
      : [invitation]),
  ].join('\n\n');
}

function formatInvitation({ throwaway }: Goal): string {
  return throwaway
    ? t("Press `Enter` to start. The task gets a throwaway cluster, so your own isn't affected.")
    : t(
        "Press `Enter` to start. This replaces any other goal on your cluster. You don't need to know kubectl: the task shows you the commands, and has hints.",
      );
}
