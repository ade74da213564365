import {
  indentLines,
  type Line,
  type PageStyle,
  printLines,
  separatePieces,
} from '../../text/index.ts';
import { type Lesson, type Question, questionsOf } from '../lesson.ts';
import { withNotice } from '../typeset/notice.ts';
import { parseMarkdown } from '../typeset/parse.ts';
import { narrowSetting, printedSetting, type Setting } from '../typeset/setting.ts';
import { typesetBehindMark } from '../typeset/typeset.ts';

/** All questions of a lesson as text, without their answers; empty when it has none. */
export function quizText(lesson: Lesson, style: PageStyle): string {
  const setting = printedSetting(style, lesson.wording);
  const questions = questionsOf(lesson).map((question, index) =>
    questionLines(question, index + 1, setting),
  );
  return printLines(withNotice(separatePieces(questions), setting), style);
}

/** All questions of a lesson with the right answer and what is wrong about the others. */
export function quizAnswersText(lesson: Lesson, style: PageStyle): string {
  const setting = printedSetting(style, lesson.wording);
  const pieces = questionsOf(lesson).flatMap((question, index) => [
    questionLines(question, index + 1, setting),
    question.choices.flatMap((_, choice) =>
      indentLines(answerLines(question, choice, narrowSetting(setting, 3)), '   '),
    ),
  ]);
  return printLines(withNotice(separatePieces(pieces), setting), style);
}

/** One question with its choices, lettered; `number` counts from 1 in the lesson. */
export function questionText(question: Question, number: number, style: PageStyle): string {
  return printLines(questionLines(question, number, printedSetting(style)), style);
}

/** What is said after the choice of this number, from 0, was taken. */
export function answerText(question: Question, choice: number, style: PageStyle): string {
  return printLines(answerLines(question, choice, printedSetting(style)), style);
}

/** A question as lines, for a text that it is part of. */
export function questionLines(question: Question, number: number, setting: Setting): Line[] {
  const mark = `${number}. `;
  const inside = narrowSetting(setting, mark.length);
  const choices = question.choices.flatMap(({ text }, index) =>
    typesetBehindMark(`${letterOf(index)}) `, parseMarkdown(text), inside),
  );
  return [
    ...typesetBehindMark(mark, parseMarkdown(question.question), setting),
    [],
    ...indentLines(choices, ' '.repeat(mark.length)),
  ];
}

/** Letter of a choice: a for 0. */
export function letterOf(choice: number): string {
  return String.fromCharCode(97 + choice);
}

function answerLines(question: Question, choice: number, setting: Setting): Line[] {
  const { correct, why } = question.choices[choice]!;
  const text = `**${correct ? 'Correct' : 'Incorrect'}:** ${why}`;
  return typesetBehindMark(`${letterOf(choice)}) `, parseMarkdown(text), setting);
}
