import { inlineMarkdown } from '../../../../content/index.ts';
import {
  checkpointWords,
  formatRecap,
  getAnswer,
  recapWords,
} from '../../../../presenter/index.ts';
import { clickable, type Line, span, wrapLine } from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import { bodyRows } from '../../components/layout.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { createPage, type Page } from '../../text/page.ts';
import { drawQuestion } from '../lesson/quiz-lines.ts';
import { hasMoreQuestions, type RecapState } from './recap-state.ts';

/** Lays out the recap, or the question on screen. */
export function recapPage(state: RecapState, context: ScreenContext): Page {
  const width = Math.min(context.size.columns - 4, 88);
  const blocks =
    state.index < 0 ? recapBlocks(state, context, width) : questionBlocks(state, width);
  return createPage(blocks, bodyRows(context.size));
}

function recapBlocks(state: RecapState, context: ScreenContext, width: number): Line[][] {
  const recap = formatRecap(context.outline, context.progress);
  const keyLines = (key: string, label: string, text: string): Line[] =>
    wrapLine(clickable([span(label.padEnd(7), 'accent'), span(text)], { key }), width);
  return [
    recap.flatMap((text) => wrapLine([span(text)], width)),
    [
      ...(hasMoreQuestions(state)
        ? keyLines('enter', 'Enter', recapWords.offer(state.questions.length))
        : []),
      ...keyLines(']', ']', t('Continue with the next step')),
    ],
  ];
}

function questionBlocks({ questions, index, quiz, lessons }: RecapState, width: number): Line[][] {
  const question = questions[index]!;
  const lesson = lessons[question.lesson]!;
  const isAnswered = getAnswer(question, quiz) !== undefined;
  return [
    ...(question.bug
      ? []
      : [wrapLine([span(checkpointWords.source(lesson.title), 'muted')], width)]),
    drawQuestion(question, index, questions.length, { ...quiz, focused: index }, width),
    ...(isAnswered ? [wrapLine(inlineMarkdown(recapWords.takeaway(lesson)), width)] : []),
  ];
}
