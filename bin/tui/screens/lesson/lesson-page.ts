import type { Block, Setting } from '../../../../content/index.ts';
import {
  lessonBlocks,
  moreTitle,
  phrase,
  questionsOf,
  typeset,
} from '../../../../content/index.ts';
import { type Line, plainText } from '../../../../text/index.ts';
import type { Lesson, LessonBlock, Question } from '../../ports.ts';
import { lookUpExercise, type ScreenContext } from '../../session/world.ts';
import { type Page, pageOf } from '../../text/page.ts';
import { rememberLast } from '../../text/remember-last.ts';
import { beginning, exercisePointer, foldedMore, lookUps, moreHeading } from './lesson-ends.ts';
import { lessonLayout } from './lesson-layout.ts';
import { type LessonState, showsMore } from './lesson-state.ts';
import { drawQuestion } from './quiz-lines.ts';
import { answerTo, type QuizState } from './quiz-state.ts';

/** A lesson laid out: its lines, its sections, and where its questions stand. */
export interface LessonPage extends Page {
  readonly sections: readonly { readonly title: string; readonly start: number }[];
  /** First line of each question, and the line after its last. */
  readonly questions: readonly { readonly start: number; readonly end: number }[];
  /** Simulations that can be played, each with the line after it. */
  readonly simulations: readonly { readonly id: string; readonly end: number }[];
  /** The line after the lesson's own text: only changes, sources and exercises follow. */
  readonly bodyEnd: number;
}

/** One block of the page: typeset Markdown that stays, or a question that changes with its answers. */
type Part = { readonly block: Block } | { readonly question: number };

/** A text that is not there yet has no end that could be reached. */
const notRead = Number.MAX_SAFE_INTEGER;

/** Lays the lesson out for the terminal's width; each key asks for it several times. */
export function lessonPage(state: LessonState, context: ScreenContext): LessonPage {
  const { size, highlight, ticks, spoken, outline, cd, noShell } = context;
  const { lesson, quiz } = state;
  return layOutLesson(
    lesson,
    quiz,
    showsMore(state),
    size,
    highlight,
    ticks,
    spoken,
    outline,
    cd,
    noShell,
  );
}

const layOutLesson = rememberLast(
  (
    lesson: Lesson | null,
    quiz: QuizState,
    more: boolean,
    size: ScreenContext['size'],
    highlight: ScreenContext['highlight'],
    ticks: boolean,
    spoken: boolean,
    outline: ScreenContext['outline'],
    cd: ScreenContext['cd'],
    noShell: ScreenContext['noShell'],
  ): LessonPage => {
    const { textWidth, commandWidth, height } = lessonLayout({ size, spoken });
    if (!lesson)
      return {
        ...pageOf([], height),
        sections: [],
        questions: [],
        simulations: [],
        bodyEnd: notRead,
      };
    const { body, folded, unfolded } = partsOf(lesson, { outline });
    const parts = [...body, ...(more ? unfolded : folded)];
    const asked = questionsOf(lesson);
    const setting = {
      width: textWidth,
      commandWidth,
      highlight,
      ticks,
      spoken,
      cd,
      noShell,
      wording: lesson.wording,
    };
    const blocks = parts.map((part) =>
      'block' in part
        ? typesetOnce(part.block, setting)
        : questionOnce(asked, part.question, quiz, textWidth),
    );
    const page = pageOf(blocks, height);
    return {
      ...page,
      sections: sectionsOf(parts, page, lesson),
      questions: questionPlaces(parts, page),
      simulations: simulationPlaces(parts, page),
      bodyEnd: page.starts[body.length] ?? page.lines.length,
    };
  },
);

/** What everybody reads, and below it the section "More", folded and unfolded. */
interface LessonParts {
  readonly body: readonly Part[];
  readonly folded: readonly Part[];
  readonly unfolded: readonly Part[];
}

const partsByLesson = new WeakMap<Lesson, LessonParts>();

function partsOf(lesson: Lesson, context: Pick<ScreenContext, 'outline'>): LessonParts {
  const known = partsByLesson.get(lesson);
  if (known) return known;
  let question = 0;
  const written = lesson.blocks.flatMap((block): Part[] =>
    block.type === 'quiz'
      ? block.questions.map(() => ({ question: question++ }))
      : lessonBlocks(titleSimulation(block, context)).map((each) => ({ block: each })),
  );
  const around = (blocks: readonly Block[]) => blocks.map((block) => ({ block }));
  const at = written.findIndex(isMore);
  const [main, own] = at < 0 ? [written, []] : [written.slice(0, at), written.slice(at + 1)];
  const more = [...own, ...around(lookUps(lesson))];
  const topics = more.flatMap((part) =>
    isHeading(part, 3) ? [phrase(plainText(part.block.text), lesson.wording)] : [],
  );
  const parts = {
    body: [...around(beginning(lesson)), ...main, ...around(exercisePointer(lesson, context))],
    folded: around(foldedMore(topics, lesson)),
    unfolded: [...around([moreHeading]), ...more],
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

/** Where a simulation's own title is not known it goes by that of its exercise. */
function titleSimulation(
  block: Exclude<LessonBlock, { type: 'quiz' }>,
  { outline }: Pick<ScreenContext, 'outline'>,
) {
  if (block.type !== 'simulation' || block.title !== undefined) return block;
  return { ...block, title: lookUpExercise(outline, block.name)?.title ?? block.name };
}

/** Blocks keep their lines until the width changes or the highlighter arrives. */
const typesetBlocks = new WeakMap<Block, { key: string; lines: Line[] }>();

function typesetOnce(block: Block, setting: Setting): Line[] {
  const key = `${setting.width} ${setting.commandWidth} ${setting.wording?.language} ${setting.highlight ? 'colored' : ''}`;
  const known = typesetBlocks.get(block);
  if (known?.key === key) return known.lines;
  const lines = typeset(block, setting);
  typesetBlocks.set(block, { key, lines });
  return lines;
}

/** A question keeps its lines until it is answered, entered or left. */
const typesetQuestions = new WeakMap<Question, { key: string; lines: Line[] }>();

function questionOnce(
  asked: readonly Question[],
  index: number,
  quiz: QuizState,
  width: number,
): Line[] {
  const question = asked[index]!;
  const choice = quiz.at === index ? quiz.choice : '';
  const key = `${width} ${answerTo(question, quiz) ?? ''} ${choice} ${quiz.taken[question.id]}`;
  const known = typesetQuestions.get(question);
  if (known?.key === key) return known.lines;
  const lines = drawQuestion(question, index, asked.length, quiz, width);
  typesetQuestions.set(question, { key, lines });
  return lines;
}

function sectionsOf(
  parts: readonly Part[],
  page: Page,
  { wording }: Lesson,
): LessonPage['sections'] {
  return parts.flatMap((part, index) =>
    isHeading(part, 2)
      ? [{ title: phrase(plainText(part.block.text), wording), start: page.starts[index]! }]
      : [],
  );
}

function questionPlaces(parts: readonly Part[], page: Page): LessonPage['questions'] {
  return parts.flatMap((part, index) =>
    'question' in part
      ? [{ start: page.starts[index]!, end: page.starts[index + 1] ?? page.lines.length }]
      : [],
  );
}

function simulationPlaces(parts: readonly Part[], page: Page): LessonPage['simulations'] {
  return parts.flatMap((part, index) =>
    'block' in part && part.block.kind === 'simulation'
      ? [{ id: part.block.id, end: page.starts[index + 1] ?? page.lines.length }]
      : [],
  );
}
