import {
  type Block,
  formatHeading,
  lessonBlocks,
  listQuestions,
  moreTitle,
  type TypesetOptions,
  typeset,
} from '../../../../content/index.ts';
import {
  getAnswer,
  lookUpExercise,
  memoizeLast,
  moreHeading,
  type QuizState,
  referenceBlocks,
} from '../../../../presenter/index.ts';
import { type Line, plainText } from '../../../../text/index.ts';
import { getMessages } from '../../../../text/messages.ts';
import type { Lesson, LessonBlock, Question } from '../../ports.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { createPage, type Page } from '../../text/page.ts';
import { collapsedMoreBlocks, exercisePromptBlocks, introBlocks } from './generated-blocks.ts';
import { lessonLayout } from './lesson-layout.ts';
import { type LessonState, showsMore } from './lesson-state.ts';
import { drawQuestion } from './quiz-lines.ts';

/** A laid-out lesson, with the positions of its sections, questions and simulations. */
export interface LessonPage extends Page {
  readonly sections: readonly { readonly title: string; readonly start: number }[];
  /** The line range of each question. `end` is exclusive. */
  readonly questions: readonly { readonly start: number; readonly end: number }[];
  /** The embedded simulations, each with the line that follows it. */
  readonly simulations: readonly { readonly id: string; readonly end: number }[];
  /** The first line after the main text. Only optional reading follows. */
  readonly bodyEnd: number;
}

/** One block of the page: either static Markdown, or a question that changes as it's answered. */
type Part = { readonly block: Block } | { readonly question: number };

/** The `bodyEnd` of a lesson that hasn't loaded, so that it can't count as read. */
const unreachableEnd = Number.MAX_SAFE_INTEGER;

/**
 * Lays out the lesson for the terminal's width. The lesson is split once into parts (Markdown
 * blocks and quiz questions), each part is rendered to lines, and `page.starts` maps a part's index
 * to its first line. The optional "More" section at the end is collapsed by default. Every stage is
 * cached, because each key press calls this several times.
 */
export function lessonPage(state: LessonState, context: ScreenContext): LessonPage {
  return layOutLesson(state.lesson, state.quiz, showsMore(state), context);
}

const layOutLesson = memoizeLast(
  (
    lesson: Lesson | null,
    quiz: QuizState,
    isMoreExpanded: boolean,
    context: ScreenContext,
  ): LessonPage => {
    const { textWidth, commandWidth, height } = lessonLayout(context);
    if (!lesson)
      return {
        ...createPage([], height),
        sections: [],
        questions: [],
        simulations: [],
        bodyEnd: unreachableEnd,
      };
    const { body, collapsed, expanded } = partsOf(lesson, context);
    const parts = [...body, ...(isMoreExpanded ? expanded : collapsed)];
    const questions = listQuestions(lesson);
    const typesetOptions = { ...context, width: textWidth, commandWidth, wording: lesson.wording };
    const blocks = parts.map((part) =>
      'block' in part
        ? typesetCached(part.block, typesetOptions)
        : drawQuestionCached(questions, part.question, quiz, textWidth),
    );
    const page = createPage(blocks, height);
    return {
      ...page,
      sections: sectionsOf(parts, page),
      questions: questionRanges(parts, page),
      simulations: simulationPositions(parts, page),
      bodyEnd: page.starts[body.length] ?? page.lines.length,
    };
  },
);

/** The main text, and the "More" section in its collapsed and expanded forms. */
interface LessonParts {
  readonly body: readonly Part[];
  readonly collapsed: readonly Part[];
  readonly expanded: readonly Part[];
}

const partsByLesson = new WeakMap<Lesson, LessonParts>();

function partsOf(lesson: Lesson, context: Pick<ScreenContext, 'outline'>): LessonParts {
  const cached = partsByLesson.get(lesson);
  if (cached) return cached;
  let question = 0;
  const authored = lesson.blocks.flatMap((block): Part[] =>
    block.type === 'quiz'
      ? block.questions.map(() => ({ question: question++ }))
      : lessonBlocks(withSimulationTitle(block, context)).map((each) => ({ block: each })),
  );
  const toParts = (blocks: readonly Block[]) => blocks.map((block) => ({ block }));
  const moreIndex = authored.findIndex(isMore);
  const [main, authoredMore] =
    moreIndex < 0 ? [authored, []] : [authored.slice(0, moreIndex), authored.slice(moreIndex + 1)];
  const moreParts = [...authoredMore, ...toParts(referenceBlocks(lesson))];
  const topics = moreParts.flatMap((part) =>
    isHeading(part, 3) ? [formatHeading(plainText(part.block.text))] : [],
  );
  const parts = {
    body: [
      ...toParts(introBlocks(lesson)),
      ...main,
      ...toParts(exercisePromptBlocks(lesson, context)),
    ],
    collapsed: toParts(collapsedMoreBlocks(topics)),
    expanded: [...toParts([moreHeading]), ...moreParts],
  };
  partsByLesson.set(lesson, parts);
  return parts;
}

function isMore(part: Part): boolean {
  return isHeading(part, 2) && plainText(part.block.text) === moreTitle;
}

function isHeading(
  part: Part,
  level: number,
): part is { readonly block: Extract<Block, { kind: 'heading' }> } {
  return 'block' in part && part.block.kind === 'heading' && part.block.level === level;
}

/** Falls back to the exercise's title for a simulation that has none. */
function withSimulationTitle(
  block: Exclude<LessonBlock, { type: 'quiz' }>,
  { outline }: Pick<ScreenContext, 'outline'>,
) {
  if (block.type !== 'simulation' || block.title !== undefined) return block;
  return { ...block, title: lookUpExercise(outline, block.name)?.title ?? block.name };
}

/** Caches each block's lines until the width changes or the highlighter loads. */
const typesetBlocks = new WeakMap<Block, { key: string; lines: Line[] }>();

function typesetCached(block: Block, typesetOptions: TypesetOptions): Line[] {
  const key = `${typesetOptions.width} ${typesetOptions.commandWidth} ${getMessages()?.language} ${typesetOptions.highlight ? 'colored' : ''}`;
  const cached = typesetBlocks.get(block);
  if (cached?.key === key) return cached.lines;
  const lines = typeset(block, typesetOptions);
  typesetBlocks.set(block, { key, lines });
  return lines;
}

/** Caches each question's lines until its answer or focus changes. */
const typesetQuestions = new WeakMap<Question, { key: string; lines: Line[] }>();

function drawQuestionCached(
  questions: readonly Question[],
  index: number,
  quiz: QuizState,
  width: number,
): Line[] {
  const question = questions[index]!;
  const choice = quiz.focused === index ? quiz.choice : '';
  const key = `${width} ${getAnswer(question, quiz) ?? ''} ${choice} ${quiz.tried[question.id]}`;
  const cached = typesetQuestions.get(question);
  if (cached?.key === key) return cached.lines;
  const lines = drawQuestion(question, index, questions.length, quiz, width);
  typesetQuestions.set(question, { key, lines });
  return lines;
}

function sectionsOf(parts: readonly Part[], page: Page): LessonPage['sections'] {
  return parts.flatMap((part, index) =>
    isHeading(part, 2)
      ? [{ title: formatHeading(plainText(part.block.text)), start: page.starts[index]! }]
      : [],
  );
}

function questionRanges(parts: readonly Part[], page: Page): LessonPage['questions'] {
  return parts.flatMap((part, index) =>
    'question' in part
      ? [{ start: page.starts[index]!, end: page.starts[index + 1] ?? page.lines.length }]
      : [],
  );
}

function simulationPositions(parts: readonly Part[], page: Page): LessonPage['simulations'] {
  return parts.flatMap((part, index) =>
    'block' in part && part.block.kind === 'simulation'
      ? [{ id: part.block.id, end: page.starts[index + 1] ?? page.lines.length }]
      : [],
  );
}
