import { type Line, line, type PageStyle, printLines, separatePieces } from '../../text/index.ts';
import { type Lesson, type LessonBlock, type Question, questionsOf } from '../lesson.ts';
import { lessonBlocks } from '../typeset/lesson-blocks.ts';
import { inlineMarkdown, parseMarkdown } from '../typeset/parse.ts';
import { withTranslationNotice } from '../typeset/translation-notice.ts';
import { typeset, typesetAll, typesetWithMarker } from '../typeset/typeset.ts';
import { createPrintOptions, type TypesetOptions } from '../typeset/typeset-options.ts';
import { typesetText } from '../typeset/typeset-text.ts';
import { phrase } from '../wording.ts';
import { questionLines } from './quiz-text.ts';

/** A lesson as text, for pagers and pipes. Quizzes come as questions; `course quiz` has the answers. */
export function lessonText(lesson: Lesson, style: PageStyle, cd?: () => string): string {
  const setting = { ...createPrintOptions(style, lesson.wording), cd };
  const questions = questionsOf(lesson);
  const pieces = [
    titleLines(lesson, setting),
    ...lesson.blocks.map((block) => blockLines(block, lesson, questions, setting)),
    outdatedLines(lesson, setting),
    sourceLines(lesson, setting),
  ];
  return printLines(separatePieces(pieces), style);
}

function titleLines({ title, id, minutes, summary }: Lesson, setting: TypesetOptions): Line[] {
  return [
    ...headingLines(title, 1, setting),
    line(`${id}, ${minutes} minutes`, 'muted'),
    [],
    ...withTranslationNotice(typesetText(line(summary), setting), setting),
  ];
}

function headingLines(title: string, level: number, setting: TypesetOptions): Line[] {
  return typeset({ kind: 'heading', level, text: line(title) }, setting);
}

function blockLines(
  block: LessonBlock,
  lesson: Lesson,
  questions: readonly Question[],
  setting: TypesetOptions,
): Line[] {
  if (block.type !== 'quiz') return typesetAll(lessonBlocks(block), setting);
  return separatePieces([
    ...block.questions.map((question) =>
      questionLines(question, questions.indexOf(question) + 1, setting),
    ),
    block.questions.at(-1) === questions.at(-1) ? answersHint(lesson, setting) : [],
  ]);
}

function answersHint({ id }: Lesson, setting: TypesetOptions): Line[] {
  const text = `Run \`npx course quiz ${id}\` to check your answers and see the explanations.`;
  return typesetAll(parseMarkdown(text), setting);
}

function outdatedLines({ outdated }: Lesson, setting: TypesetOptions): Line[] {
  if (outdated.length === 0) return [];
  return [
    ...headingLines('What older sources say', 2, setting),
    ...outdated.flatMap(({ was, now }) => [
      [],
      ...typesetWithMarker(phrase('Was: ', setting.wording), parseMarkdown(was), setting),
      ...typesetWithMarker(phrase('Now: ', setting.wording), parseMarkdown(now), setting),
    ]),
  ];
}

function sourceLines({ sources }: Lesson, setting: TypesetOptions): Line[] {
  return [
    ...headingLines('Sources', 2, setting),
    [],
    ...sources.flatMap(({ title, url }) => {
      const text = url ? line(`${title}\n${url}`) : inlineMarkdown(title);
      return typesetWithMarker('- ', [{ kind: 'paragraph', text }], setting);
    }),
  ];
}
