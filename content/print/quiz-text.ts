import {
  indentLines,
  type Line,
  type PageStyle,
  printLines,
  separatePieces,
} from '../../text/index.ts';
import { type Lesson, type Question, questionsOf } from '../lesson.ts';
import { parseMarkdown } from '../typeset/parse.ts';
import { withTranslationNotice } from '../typeset/translation-notice.ts';
import { typesetWithMarker } from '../typeset/typeset.ts';
import {
  createPrintOptions,
  reduceWidth,
  type TypesetOptions,
} from '../typeset/typeset-options.ts';

/** All questions of a lesson as text, without their answers; empty when it has none. */
export function quizText(lesson: Lesson, style: PageStyle): string {
  const setting = createPrintOptions(style, lesson.wording);
  const questions = questionsOf(lesson).map((question, index) =>
    questionLines(question, index + 1, setting),
  );
  return printLines(withTranslationNotice(separatePieces(questions), setting), style);
}

/** All questions of a lesson with the right answer and what is wrong about the others. */
export function quizAnswersText(lesson: Lesson, style: PageStyle): string {
  const setting = createPrintOptions(style, lesson.wording);
  const pieces = questionsOf(lesson).flatMap((question, index) => [
    questionLines(question, index + 1, setting),
    question.choices.flatMap((_, choice) =>
      indentLines(answerLines(question, choice, reduceWidth(setting, 3)), '   '),
    ),
  ]);
  return printLines(withTranslationNotice(separatePieces(pieces), setting), style);
}

/** One question with its choices, lettered; `number` counts from 1 in the lesson. */
export function questionText(question: Question, number: number, style: PageStyle): string {
  return printLines(questionLines(question, number, createPrintOptions(style)), style);
}

/** What is said after the choice of this number, from 0, was taken. */
export function answerText(question: Question, choice: number, style: PageStyle): string {
  return printLines(answerLines(question, choice, createPrintOptions(style)), style);
}

/** A question as lines, for a text that it is part of. */
export function questionLines(question: Question, number: number, setting: TypesetOptions): Line[] {
  const mark = `${number}. `;
  const inside = reduceWidth(setting, mark.length);
  const choices = question.choices.flatMap(({ text }, index) =>
    typesetWithMarker(`${letterOf(index)}) `, parseMarkdown(text), inside),
  );
  return [
    ...typesetWithMarker(mark, parseMarkdown(question.question), setting),
    [],
    ...indentLines(choices, ' '.repeat(mark.length)),
  ];
}

/** Letter of a choice: a for 0. */
export function letterOf(choice: number): string {
  return String.fromCharCode(97 + choice);
}

function answerLines(question: Question, choice: number, setting: TypesetOptions): Line[] {
  const { correct, why } = question.choices[choice]!;
  const text = `**${correct ? 'Correct' : 'Incorrect'}:** ${why}`;
  return typesetWithMarker(`${letterOf(choice)}) `, parseMarkdown(text), setting);
}
