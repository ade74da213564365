import { inlineMarkdown } from '../../../../content/index.ts';
import {
  getAnswer,
  isAnsweredCorrectly,
  isExplained,
  type QuizState,
  recapWords,
  wasTried,
} from '../../../../presenter/index.ts';
import {
  indentLines,
  type Line,
  pickable,
  type Span,
  span,
  wrapLine,
} from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import type { Question } from '../../ports.ts';

/** Renders a question with its choices and, once it's answered, their explanations. */
export function drawQuestion(
  question: Question,
  index: number,
  total: number,
  quiz: QuizState,
  width: number,
): Line[] {
  const active = quiz.focused === index;
  const bar = span('┃ ', active ? 'focus' : 'border');
  const lines = [
    [span(formatHeading(question, index, total), active ? 'accent' : 'muted')],
    ...wrapLine(
      inlineMarkdown(question.question).map((part) => ({
        ...part,
        as: ['strong' as const, ...(part.as ?? [])],
      })),
      width - 2,
    ),
    [],
    ...(question.bug ? [...outputLines(question.bug.output, width - 2), []] : []),
    ...question.choices.flatMap((_, choice) =>
      choiceLines(question, index, choice, quiz, active && quiz.choice === choice, width - 2),
    ),
    ...resultLines(question, quiz, active),
  ];
  return lines.map((text) => pickable([bar, ...text], 'question', index));
}

function formatHeading({ bug }: Question, index: number, total: number): string {
  const position = t('Question {number} of {total}', { number: index + 1, total });
  if (!bug) return position;
  return total === 1 ? recapWords.bugTitle() : `${position} · ${recapWords.bugTitle()}`;
}

function outputLines(output: string, width: number): Line[] {
  const lines = output
    .trimEnd()
    .split('\n')
    .flatMap((line) => wrapLine([span(line)], width - 2));
  return indentLines(lines, '  ');
}

/** Returns the index of the line on which a drawn question's choice starts. */
export function findChoiceLine(lines: readonly Line[], choice: number): number {
  return lines.findIndex((line) => line.some(({ text }) => text === formatChoiceNumber(choice)));
}

function formatChoiceNumber(choice: number): string {
  return `${choice + 1}. `;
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
    choiceMarker(question, choice, quiz, selected),
    span(formatChoiceNumber(choice), 'muted'),
  ]).map((row) => pickable(row, 'question', index, String(choice + 1)));
  if (!isExplained(question, choice, quiz)) return lines;
  return [...lines, ...explanationLines(why, width)];
}

/**
 * Marks the choices that the learner picked. A wrong one stays marked after the correct one is
 * found.
 */
function choiceMarker(
  question: Question,
  choice: number,
  quiz: QuizState,
  selected: boolean,
): Span {
  const answer = getAnswer(question, quiz);
  if (answer === undefined) return selected ? span('▸ ', 'accent') : span('  ');
  if (choice !== answer && !wasTried(question, choice, quiz)) return span('  ');
  return question.choices[choice]!.correct ? span('✓ ', 'pass') : span('✗ ', 'fail');
}

function explanationLines(why: string, width: number): Line[] {
  const text = inlineMarkdown(why).map((part) => ({
    ...part,
    as: ['muted' as const, ...(part.as ?? [])],
  }));
  return indentLines(wrapLine(text, width - 8), '     ');
}

function resultLines(question: Question, quiz: QuizState, active: boolean): Line[] {
  const answer = getAnswer(question, quiz);
  if (answer === undefined) return [];
  if (!wasTried(question, answer, quiz))
    return [[], [span(t('✗ Not quite. The answer is {number}.', { number: answer + 1 }), 'fail')]];
  if (isAnsweredCorrectly(question, quiz)) return [[], correctLine(question, quiz)];
  const retryPrompt = active
    ? t(' Press r to try again.')
    : t(' Press Tab to come back and try again.');
  return [[], [span(t('✗ Not quite.'), 'fail'), span(retryPrompt, 'muted')]];
}

function correctLine(question: Question, quiz: QuizState): Line {
  const hadWrongAnswer = question.choices.some(
    ({ correct }, choice) => !correct && wasTried(question, choice, quiz),
  );
  return [
    span(t('✓ Correct.'), 'pass'),
    ...(hadWrongAnswer ? [span(t(' ✗ marks what you chose earlier.'), 'muted')] : []),
  ];
}
