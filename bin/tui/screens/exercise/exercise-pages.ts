import type { Block } from '../../../../content/index.ts';
import { parseMarkdown, typeset, withTranslationNotice } from '../../../../content/index.ts';
import { primerId } from '../../../../exercises/index.ts';
import { getExerciseSteps, parseRules, translateRules } from '../../../../grader/index.ts';
import { announceMilestone, isRead } from '../../../../learner/index.ts';
import {
  type ExerciseText,
  findItem,
  lookUpExercise,
  memoizeLast,
  summarizeBuilt,
} from '../../../../presenter/index.ts';
import { joinBlocks, type Line, plainText } from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import type { ExerciseItem, ResultRecord } from '../../ports.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { createPage, type Page } from '../../text/page.ts';
import { getWatchMode } from '../scene/watch-key.ts';
import {
  cursorWidth,
  exerciseLayout,
  panelInnerWidth,
  versionListHeight,
} from './exercise-layout.ts';
import type { ExerciseState, Overlay } from './exercise-state.ts';
import { overlayBlocks } from './overlay-blocks.ts';
import type { FoldState } from './verdict/fold-page.ts';
import { createFoldPage, type FoldPage } from './verdict/fold-page.ts';
import { typeErrorNote } from './verdict/type-error-note.ts';
import { verdictEntries } from './verdict/verdict-entries.ts';

// Lays out the brief (the task), the verdict (the test results) and the overlay as scrollable pages
// for the current terminal size. Each page is cached, because every key press and frame asks for it
// again. A page is two rows shorter than its panel, to leave room for the border.

const parsedBriefs = new WeakMap<ExerciseText, readonly Block[]>();
const typesetBriefs = new WeakMap<ExerciseText, { key: string; blocks: readonly Line[][] }>();

export function briefPage({ text, id }: ExerciseState, context: ScreenContext): Page {
  const layout = exerciseLayout(context);
  const height = layout.height - 2;
  if (!text) return createPage([], height);
  const width = panelInnerWidth(layout.brief);
  const key = `${width} ${context.highlight ? 'colored' : ''}`;
  const cached = typesetBriefs.get(text);
  if (cached?.key === key) return createPage(cached.blocks, height);
  const typesetOptions = { ...context, width, wording: text.wordings?.brief };
  const [head, [first = [], ...rest]] = splitBrief(
    text,
    lookUpExercise(context.outline, id)?.title,
  ).map((part) => part.map((block) => typeset(block, typesetOptions))) as [Line[][], Line[][]];
  const blocks = [withTranslationNotice(joinBlocks([...head, first]), typesetOptions), ...rest];
  typesetBriefs.set(text, { key, blocks });
  return createPage(blocks, height);
}

/**
 * Splits a brief into `[title, body]`. The title is only set apart in a translation, so that the
 * body's block indexes, which saved reading positions refer to, are the same in every language.
 * Drops the title if the screen already shows it.
 */
function splitBrief(text: ExerciseText, title: string | undefined): (readonly Block[])[] {
  const blocks = parsedBriefs.get(text) ?? parseMarkdown(text.brief);
  parsedBriefs.set(text, blocks);
  const [first, ...rest] = blocks;
  if (first?.kind !== 'heading' || first.level !== 1) return [[], blocks];
  if (plainText(first.text) === title) return [[], rest];
  return text.wordings?.brief ? [[first], rest] : [[], blocks];
}

export function verdictPage(state: ExerciseState, context: ScreenContext): FoldPage {
  const { id, text, record, steps, folds, preview, symptom } = state;
  return layOutVerdict(id, text, record, steps, folds, preview, symptom, context);
}

/** Offers the TypeScript primer, until the learner has read it or built a component without it. */
function offerPrimer({ outline, progress }: ScreenContext): string | undefined {
  if (isRead(progress, primerId) || summarizeBuilt(outline, progress).passed.length > 0)
    return undefined;
  return t('New to TypeScript? Press f and search for “TypeScript”.');
}

const getRules = memoizeLast(
  ({ brief, originalBrief }: ExerciseText, exercise: ExerciseItem['exercise']) => {
    const rules = parseRules(originalBrief ?? brief, getExerciseSteps(exercise));
    return originalBrief ? translateRules(rules, brief) : rules;
  },
);

/** Takes only the fields of the state that it needs, so that scrolling the brief keeps it cached. */
const layOutVerdict = memoizeLast(
  (
    id: string,
    text: ExerciseText | null,
    record: ResultRecord | null,
    steps: ExerciseState['steps'],
    folds: FoldState,
    preview: ExerciseState['preview'],
    symptom: string | null,
    context: ScreenContext,
  ): FoldPage => {
    const { outline, progress, screenReader, pathOf } = context;
    const layout = exerciseLayout(context);
    const exercise = lookUpExercise(outline, id);
    if (!record) return createFoldPage([], layout.height - 2);
    const lesson = exercise && findItem(outline, { kind: 'lesson', id: exercise.lesson });
    const width = panelInnerWidth(layout.verdict) - cursorWidth;
    const footer = typeErrorNote(record, folds, width);
    // A short note covers the last rows, so that nothing moves when it arrives. A long one needs room.
    const parts = verdictEntries(record, folds, {
      width,
      height: layout.height - 2 - (footer.length > 2 ? footer.length : 0),
      points: exercise?.points ?? {},
      minutes: exercise?.minutes ?? 0,
      rules: text && exercise ? getRules(text, exercise) : [],
      hasLesson: lesson !== undefined,
      hasGuide: text?.guide !== undefined,
      milestone: announceMilestone(outline, progress, id),
      primerOffer: offerPrimer(context),
      groupsWithHints: new Set(text?.hints.map(({ group }) => group)),
      steps,
      preview,
      symptom,
      watchMode: getWatchMode(id, context),
      screenReader,
      pathOf,
    });
    return createFoldPage(parts, layout.height - 2, footer);
  },
);

export function overlayPage({ id, overlay, text }: ExerciseState, context: ScreenContext): Page {
  return layOutOverlay(id, overlay, text, context);
}

const layOutOverlay = memoizeLast(
  (id: string, overlay: Overlay | null, text: ExerciseText | null, context: ScreenContext) => {
    const layout = exerciseLayout(context);
    const blocks = overlay
      ? overlayBlocks(id, overlay, text, panelInnerWidth(layout.overlay), context)
      : [];
    const listHeight =
      overlay?.kind === 'versions' ? versionListHeight(layout, overlay.versions.length) : 0;
    const page = createPage(blocks, layout.height - listHeight - 2);
    if ((overlay?.kind !== 'hints' && overlay?.kind !== 'term') || context.screenReader)
      return page;
    // Limit the height, so that the text that the hint or term refers to stays visible above it.
    // Showing the whole of the newest hint, and the advice below it, matters more.
    const newestRows =
      overlay.kind === 'hints' ? joinBlocks(blocks.slice(overlay.revealed - 1)).length : 0;
    const maxHeight = Math.max(Math.floor(layout.height * 0.6) - 2, newestRows);
    return { ...page, height: Math.min(page.lines.length, maxHeight, page.height) };
  },
);
