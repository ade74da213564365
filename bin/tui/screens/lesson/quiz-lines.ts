import { inlineMarkdown } from '../../../../content/index.ts';
import {
  indentLines,
  type Line,
  pickable,
  type Span,
  span,
  wrapLine,
} from '../../../../text/index.ts';
import type { Question } from '../../ports.ts';
import { answerTo, isExplained, isRight, type QuizState, wasTaken } from './quiz-state.ts';

/** One question as it is drawn: its choices, and after the answer why each is right or wrong. */
export function drawQuestion(
  question: Question,
  index: number,
  total: number,
  quiz: QuizState,
  width: number,
): Line[] {
  const active = quiz.at === index;
  const bar = span('┃ ', active ? 'focus' : 'border');
  const lines = [
    [span(`Question ${index + 1} of ${total}`, active ? 'accent' : 'muted')],
    ...wrapLine(
      inlineMarkdown(question.question).map((part) => ({
        ...part,
        as: ['strong' as const, ...(part.as ?? [])],
      })),
      width - 2,
    ),
    [],
    ...question.choices.flatMap((_, choice) =>
      choiceLines(question, index, choice, quiz, active && quiz.choice === choice, width - 2),
    ),
    ...verdictLines(question, quiz, active),
  ];
  return lines.map((text) => pickable([bar, ...text], 'question', index));
}

function choiceLines(
  question: Question,
  index: number,
  choice: number,
  quiz: QuizState,
  selected: boolean,
  width: number,
): Line[] {
  const { text, why } = question.choices[choice]!;
  const lines = indentLines(wrapLine(inlineMarkdown(text), width - 6), [
    markOf(question, choice, quiz, selected),
    span(`${choice + 1}. `, 'muted'),
  ]).map((row) => pickable(row, 'question', index, String(choice + 1)));
  if (!isExplained(question, choice, quiz)) return lines;
  return [...lines, ...whyLines(why, width)];
}

/** Marks tell what the learner chose, so a wrong one keeps its mark when the right one is found. */
function markOf(question: Question, choice: number, quiz: QuizState, selected: boolean): Span {
  const answer = answerTo(question, quiz);
  if (answer === undefined) return selected ? span('▸ ', 'accent') : span('  ');
  if (choice !== answer && !wasTaken(question, choice, quiz)) return span('  ');
  return question.choices[choice]!.correct ? span('✓ ', 'pass') : span('✗ ', 'fail');
}

function whyLines(why: string, width: number): Line[] {
  const text = inlineMarkdown(why).map((part) => ({
    ...part,
    as: ['muted' as const, ...(part.as ?? [])],
  }));
  return indentLines(wrapLine(text, width - 8), '     ');
}

function verdictLines(question: Question, quiz: QuizState, active: boolean): Line[] {
  if (answerTo(question, quiz) === undefined) return [];
  if (isRight(question, quiz)) return [[], rightLine(question, quiz)];
  const again = active ? ' Press r to try again.' : ' Press Tab to come back and try again.';
  return [[], [span('✗ Not quite.', 'fail'), span(again, 'muted')]];
}

function rightLine(question: Question, quiz: QuizState): Line {
  const before = question.choices.some(
    ({ correct }, choice) => !correct && wasTaken(question, choice, quiz),
  );
  return [
    span('✓ Correct.', 'pass'),
    ...(before ? [span(' ✗ marks what you chose earlier.', 'muted')] : []),
  ];
}
