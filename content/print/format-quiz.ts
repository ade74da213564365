import {
  indentLines,
  joinBlocks,
  type Line,
  type PrintOptions,
  renderLines,
} from '../../text/index.ts';
import { t } from '../../text/messages.ts';
import { type Lesson, listQuestions, type Question } from '../lesson.ts';
import { parseMarkdown } from '../typeset/parse.ts';
import { withTranslationNotice } from '../typeset/translation-notice.ts';
import { typesetWithMarker } from '../typeset/typeset.ts';
import {
  createPrintOptions,
  reduceWidth,
  type TypesetOptions,
} from '../typeset/typeset-options.ts';

type QuizSource = Pick<Lesson, 'blocks' | 'wording'>;

/** Formats all of a lesson's questions without their answers, or returns '' if it has none. */
export function formatQuiz(lesson: QuizSource, style: PrintOptions): string {
  const options = createPrintOptions(style, lesson.wording);
  const questions = listQuestions(lesson).map((question, index) =>
    questionLines(question, index + 1, options),
  );
  return renderLines(withTranslationNotice(joinBlocks(questions), options), style);
}

/** Formats all of a lesson's questions with an explanation for every choice. */
export function formatQuizAnswers(lesson: QuizSource, style: PrintOptions): string {
  const options = createPrintOptions(style, lesson.wording);
  const sections = listQuestions(lesson).flatMap((question, index) => [
    questionLines(question, index + 1, options),
    question.choices.flatMap((_, choice) =>
      indentLines(answerLines(question, choice, reduceWidth(options, 3)), '   '),
    ),
  ]);
  return renderLines(withTranslationNotice(joinBlocks(sections), options), style);
}

/** Formats one question with lettered choices. `number` is its 1-based position in the lesson. */
export function formatQuestion(question: Question, number: number, style: PrintOptions): string {
  return renderLines(questionLines(question, number, createPrintOptions(style)), style);
}

/** Formats the feedback for a choice, by its 0-based index. */
export function formatChoiceFeedback(
  question: Question,
  choice: number,
  style: PrintOptions,
): string {
  return renderLines(answerLines(question, choice, createPrintOptions(style)), style);
}

/** Lays out a question as lines, for use in a larger text. */
export function questionLines(question: Question, number: number, options: TypesetOptions): Line[] {
  const prefix = `${number}. `;
  const indented = reduceWidth(options, prefix.length);
  const choices = question.choices.flatMap(({ text }, index) =>
    typesetWithMarker(`${getChoiceLetter(index)}) `, parseMarkdown(text), indented),
  );
  return [
    ...typesetWithMarker(prefix, parseMarkdown(question.question), options),
    [],
    ...indentLines(choices, ' '.repeat(prefix.length)),
  ];
}

/** Returns a choice's letter: `a` for 0. */
export function getChoiceLetter(choice: number): string {
  return String.fromCharCode(97 + choice);
}

function answerLines(question: Question, choice: number, options: TypesetOptions): Line[] {
  const { correct, why } = question.choices[choice]!;
  const text = correct ? t('**Correct:** {why}', { why }) : t('**Incorrect:** {why}', { why });
  return typesetWithMarker(`${getChoiceLetter(choice)}) `, parseMarkdown(text), options);
}
