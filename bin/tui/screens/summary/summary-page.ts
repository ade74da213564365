import { warmUpId } from '../../../../content/index.ts';
import { storyId } from '../../../../exercises/index.ts';
import {
  clusterItems,
  exerciseProgress,
  formatEarnedPoints,
  formatStepTitle,
  isDone,
  maxPoints,
  nextStep,
  titleOf,
} from '../../../../learner/index.ts';
import { sum } from '../../../../platform/index.ts';
import {
  areAllExercisesPassed,
  builtWords,
  findEnding,
  listBuiltTakeaways,
  type StatsByExercise,
  summarizeBuilt,
} from '../../../../presenter/index.ts';
import {
  fitLine,
  type Line,
  type Span,
  span,
  truncateLine,
  widthOf,
  wrapLine,
} from '../../../../text/index.ts';
import { joinItems, plural, t } from '../../../../text/messages.ts';
import { bodyRows } from '../../components/layout.ts';
import { statusSymbol } from '../../components/symbols.ts';
import type { ExerciseItem, OutlineItem } from '../../ports.ts';
import {
  getItemStatus,
  getTotals,
  isClusterPart,
  type ScreenContext,
} from '../../session/screen-context.ts';
import { createPage, type Page } from '../../text/page.ts';
import { drawMap, largeMapSize } from '../home/cluster-map.ts';
import { drawSmallMap } from '../home/small-map.ts';
import { componentDescriptions } from './component-descriptions.ts';
import {
  authorshipLines,
  learnerFileLines,
  suggestionLines,
  takeawayBlocks,
  taskLines,
} from './ending-blocks.ts';
import type { SummaryState } from './summary-state.ts';

const maxTextWidth = 76;

/** Returns the width of the summary's text. */
export function summaryWidth({ size }: Pick<ScreenContext, 'size'>): number {
  return Math.min(maxTextWidth, size.columns - 4);
}

/**
 * Lays out the summary of what the learner has built, for one Kubernetes component or, if
 * `component` is null, for the whole cluster. It has the map, the progress, the exercises or
 * components, and what's next. Finishing the core path (the essential exercises) or the course
 * replaces this with a final summary.
 */
export function summaryPage(state: SummaryState, context: ScreenContext): Page {
  const { component } = state;
  const height = bodyRows(context.size);
  if (isFinalSummary(state, context))
    return createPage(finalSummaryBlocks(state.stats, context), height);
  const width = summaryWidth(context);
  const items = itemsIn(component, context);
  const map = height >= largeMapSize.rows + 16 && !context.screenReader ? drawMap : drawSmallMap;
  return createPage(
    [
      trimTrailingBlanks(map(context, component)).map((row) =>
        truncateLine(row, context.size.columns - 2),
      ),
      headerLines(component, items, context, width),
      component === null ? componentLines(context, width) : exerciseLines(items, context, width),
      nextLines(items, context, width),
    ],
    height,
  );
}

/** Returns whether the summary is for a finished core path or course. */
export function isFinalSummary(
  { component }: SummaryState,
  { outline, progress }: ScreenContext,
): boolean {
  return component === null && findEnding(outline, progress) !== null;
}

/** Renders the final summary: what was built, file by file, what to do next, and the takeaways. */
function finalSummaryBlocks(files: StatsByExercise, context: ScreenContext): Line[][] {
  const width = summaryWidth(context);
  const summary = summarizeBuilt(context.outline, context.progress);
  const items = summary.ending === 'course' ? clusterItems(context.outline) : [];
  const notes = [
    ...(items.length > 0 ? [t('{summary}.', { summary: formatStats(items, context) })] : []),
    t('Your code is in {path}. To see this page again, press I on the map.', {
      path: context.workspace,
    }),
  ];
  return [
    [
      titleLine(null, true, context),
      ...authorshipLines(summary, files, context.partsOf(storyId), width),
    ],
    taskLines(summary, width),
    learnerFileLines(summary, width),
    suggestionLines(context, width),
    ...takeawayBlocks(listBuiltTakeaways(context.outline, summary), width),
    notes.flatMap((note) => wrapLine([span(note, 'muted')], width)),
  ];
}

function titleLine(component: string | null, isComplete: boolean, context: ScreenContext): Line {
  return [
    span(isComplete ? '✓ ' : '', 'pass'),
    span(summaryTitle(component, isComplete, context), isComplete ? 'pass' : 'title', 'strong'),
  ];
}

function trimTrailingBlanks(lines: readonly Line[]): readonly Line[] {
  return lines.slice(0, lines.findLastIndex((row) => row.length > 0) + 1);
}

function itemsIn(component: string | null, { outline }: ScreenContext): readonly OutlineItem[] {
  if (component === null) return clusterItems(outline);
  return outline.components.find(({ id }) => id === component)?.items ?? [];
}

function headerLines(
  component: string | null,
  items: readonly OutlineItem[],
  context: ScreenContext,
  width: number,
): Line[] {
  const isComplete = areAllExercisesPassed(items, context.progress);
  const description =
    component === null
      ? describeCluster(items, context)
      : t(componentDescriptions[component] ?? '');
  return [
    titleLine(component, isComplete, context),
    ...wrapLine([span(description)], width),
    [],
    ...wrapLine([span(formatStats(items, context), 'muted')], width),
  ];
}

/** Counts only the exercises whose code runs in the cluster, as `cluster status` does. */
function describeCluster(items: readonly OutlineItem[], context: ScreenContext): string {
  const parts = items.filter(({ id }) => isClusterPart(id, context));
  const { passed, exercises } = getTotals(parts, context.progress);
  return passed === 0
    ? t(
        "You haven't built any components yet. Each exercise you pass becomes part of your cluster.",
      )
    : t(
        "You've written {passed} of its {exercises} components. Each exercise you pass adds another.",
        { passed, exercises },
      );
}

/** Returns the title of a component or the cluster, or of its completion if `isComplete` is set. */
export function summaryTitle(
  component: string | null,
  isComplete: boolean,
  { outline, progress }: ScreenContext,
): string {
  if (component === null) {
    const end = isComplete && findEnding(outline, progress);
    return end ? builtWords.endings[end] : t('Your cluster');
  }
  const title = outline.components.find(({ id }) => id === component)?.title ?? component;
  return isComplete ? t('{title} is complete', { title }) : title;
}

function formatStats(items: readonly OutlineItem[], { progress }: ScreenContext): string {
  const { passed, exercises, points, maxPoints: totalPoints } = getTotals(items, progress);
  const lessons = items.filter(({ kind }) => kind === 'lesson');
  const read = lessons.filter((item) => isDone(item, progress)).length;
  const exerciseProgresses = items
    .filter(({ kind }) => kind === 'exercise')
    .map(({ id }) => exerciseProgress(progress, id));
  const hints = sum(exerciseProgresses.flatMap((entry) => Object.values(entry.hints)));
  const attempts = sum(exerciseProgresses.map((entry) => entry.attempts));
  return joinItems([
    t('{passed} of {exercises} exercises', { passed, exercises }),
    formatEarnedPoints({ earned: points, worth: totalPoints }),
    t('{read} of {total} lessons read', { read, total: lessons.length }),
    plural('{count} attempt', '{count} attempts', attempts),
    hints === 0 ? t('no hints') : plural('{count} hint', '{count} hints', hints),
    ...formatDateRange(exerciseProgresses.flatMap(({ firstPassedAt }) => firstPassedAt ?? [])),
  ]);
}

/** Formats the date range from the first pass to the last. */
function formatDateRange(passes: readonly number[]): string[] {
  if (passes.length === 0) return [];
  const formatDay = (time: number) => new Date(time).toISOString().slice(0, 10);
  const first = formatDay(Math.min(...passes));
  const last = formatDay(Math.max(...passes));
  return [
    first === last
      ? t('on {date}', { date: first })
      : t('dates::from {first} to {last}', { first, last }),
  ];
}

function exerciseLines(
  items: readonly OutlineItem[],
  context: ScreenContext,
  width: number,
): Line[] {
  return items.flatMap((item) =>
    item.kind === 'exercise' ? [exerciseLine(item, context, width)] : [],
  );
}

function exerciseLine(item: ExerciseItem, context: ScreenContext, width: number): Line {
  const { points: earned } = exerciseProgress(context.progress, item.id);
  const points = t('{number} of {total}', { number: earned, total: maxPoints(item.exercise) });
  const symbol = statusSymbol(getItemStatus(item, context.progress));
  return tableLine(symbol, [titleOf(item), item.exercise.file, points], width);
}

function componentLines(context: ScreenContext, width: number): Line[] {
  return context.outline.components.flatMap(({ id, title, items }) => {
    const {
      passed,
      exercises,
      points,
      maxPoints: totalPoints,
    } = getTotals(items, context.progress);
    if (exercises === 0 || id === warmUpId) return [];
    return [
      tableLine(
        statusSymbol(areAllExercisesPassed(items, context.progress) ? 'done' : 'open'),
        [
          title,
          t('{built} of {total} built', { built: passed, total: exercises }),
          t('{number} of {total}', { number: points, total: totalPoints }),
        ],
        width,
      ),
    ];
  });
}

function tableLine(
  symbol: Span,
  [title, note, points]: readonly [string, string, string],
  width: number,
): Line {
  const titleWidth = Math.floor(width * 0.46);
  return [
    symbol,
    span(' '),
    ...fitLine([span(title)], titleWidth - 1),
    span(' '),
    ...fitLine([span(note, 'muted')], width - titleWidth - 14),
    span(' '.repeat(Math.max(0, 12 - widthOf(points))) + points, 'muted'),
  ];
}

function nextLines(items: readonly OutlineItem[], context: ScreenContext, width: number): Line[] {
  const next = nextStep(context.outline, context.progress);
  const isComplete = areAllExercisesPassed(items, context.progress);
  const unread = items.filter((item) => item.kind === 'lesson' && !isDone(item, context.progress));
  const texts = [
    ...(unread.length > 0 && isComplete ? [unreadText(unread.map(titleOf))] : []),
    ...(next
      ? [
          isComplete && unread.length > 0 && next.id === unread[0]!.id
            ? t('Press Enter to keep reading.')
            : t('Next: {title} (press {key})', { title: formatStepTitle(next), key: 'Enter' }),
        ]
      : []),
  ];
  return texts.flatMap((text) => wrapLine([span(text)], width));
}

/** Lists up to three unread lessons by title, and counts them if there are more. */
function unreadText(titles: readonly string[]): string {
  return titles.length > 3
    ? t('Still unread: {title} and {count} more.', { title: titles[0]!, count: titles.length - 1 })
    : t('Still unread: {titles}.', { titles: joinItems(titles) });
}
