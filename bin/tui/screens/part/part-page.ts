import { warmUp } from '../../../../content/index.ts';
import { titleOf } from '../../../../learner/index.ts';
import { sum } from '../../../../platform/index.ts';
import { cutLine, fillLine, type Line, type Span, span, wrapLine } from '../../../../text/index.ts';
import { countNoun } from '../../../../text/words.ts';
import {
  areAllExercisesPassed,
  findEnding,
  type StatsByExercise,
  summarizeBuilt,
} from '../../../built/built.ts';
import { builtWords } from '../../../built/wording.ts';
import { bodyRows } from '../../components/layout.ts';
import { statusSymbol } from '../../components/symbols.ts';
import type { ExerciseItem, OutlineItem } from '../../ports.ts';
import {
  clusterItems,
  exerciseProgress,
  isClusterPart,
  isDone,
  maxPoints,
  nextItem,
  type ScreenContext,
  standingOf,
  totals,
} from '../../session/world.ts';
import { type Page, pageOf } from '../../text/page.ts';
import { drawMap, largeMapSize } from '../home/cluster-map.ts';
import { drawSmallMap } from '../home/small-map.ts';
import { ownLines, shareLines, waysOnLines } from './end-blocks.ts';
import type { PartState } from './part-state.ts';
import { meanings, words } from './wording.ts';

const measure = 76;

/** Width of the text. */
export function partWidth({ size }: Pick<ScreenContext, 'size'>): number {
  return Math.min(measure, size.columns - 4);
}

/** What the screen is about, how it stands, what is in it. */
export function partPage(state: PartState, context: ScreenContext): Page {
  const { component } = state;
  const height = bodyRows(context.size);
  if (isEndPage(state, context)) return pageOf(endBlocks(state.figures, context), height);
  const width = partWidth(context);
  const items = itemsIn(component, context);
  const map = height >= largeMapSize.rows + 16 && !context.spoken ? drawMap : drawSmallMap;
  return pageOf(
    [
      withoutEnd(map(context, component)).map((row) => cutLine(row, context.size.columns - 2)),
      headLines(component, items, context, width),
      component === null ? partLines(context, width) : exerciseLines(items, context, width),
      nextLines(items, context, width),
    ],
    height,
  );
}

/** Does the screen show the end of a way? */
export function isEndPage({ component }: PartState, { outline, progress }: ScreenContext): boolean {
  return component === null && findEnding(outline, progress) !== null;
}

/** What was built, part by part, and the ways to go on. */
function endBlocks(files: StatsByExercise, context: ScreenContext): Line[][] {
  const width = partWidth(context);
  const built = summarizeBuilt(context.outline, context.progress);
  const items = built.ending === 'course' ? clusterItems(context.outline) : [];
  const notes = [
    ...(items.length > 0 ? [`${figures(items, context)}.`] : []),
    words.files(context.storageName ?? context.workspace),
  ];
  return [
    [titleLine(null, true, context), ...shareLines(built, files, width)],
    ownLines(built, files, width),
    waysOnLines(context, width),
    notes.flatMap((note) => wrapLine([span(note, 'muted')], width)),
  ];
}

function titleLine(component: string | null, built: boolean, context: ScreenContext): Line {
  return [
    span(built ? '✓ ' : '', 'pass'),
    span(titleFor(component, built, context), built ? 'pass' : 'title', 'strong'),
  ];
}

/** Without empty lines at the end. */
function withoutEnd(lines: readonly Line[]): readonly Line[] {
  return lines.slice(0, lines.findLastIndex((row) => row.length > 0) + 1);
}

function itemsIn(component: string | null, { outline }: ScreenContext): readonly OutlineItem[] {
  if (component === null) return clusterItems(outline);
  return outline.components.find(({ id }) => id === component)?.items ?? [];
}

function headLines(
  component: string | null,
  items: readonly OutlineItem[],
  context: ScreenContext,
  width: number,
): Line[] {
  const built = areAllExercisesPassed(items, context.progress);
  const meaning = component === null ? courseMeaning(items, context) : (meanings[component] ?? '');
  return [
    titleLine(component, built, context),
    ...wrapLine([span(meaning)], width),
    [],
    ...wrapLine([span(figures(items, context), 'muted')], width),
  ];
}

/** Counts as `cluster status` does. */
function courseMeaning(items: readonly OutlineItem[], context: ScreenContext): string {
  const parts = items.filter(({ id }) => isClusterPart(id, context));
  const { passed, exercises } = totals(parts, context.progress);
  return words.courseMeaning(passed, exercises);
}

/** The name of the part, or that it is complete. */
export function titleFor(
  component: string | null,
  built: boolean,
  { outline, progress }: ScreenContext,
): string {
  if (component === null) {
    const end = built && findEnding(outline, progress);
    return end ? builtWords.endings[end] : 'Your cluster';
  }
  const title = outline.components.find(({ id }) => id === component)?.title ?? component;
  return built ? words.partDone(title) : title;
}

function figures(items: readonly OutlineItem[], { progress }: ScreenContext): string {
  const { passed, exercises, points, maxPoints: most } = totals(items, progress);
  const lessons = items.filter(({ kind }) => kind === 'lesson');
  const read = lessons.filter((item) => isDone(item, progress)).length;
  const each = items
    .filter(({ kind }) => kind === 'exercise')
    .map(({ id }) => exerciseProgress(progress, id));
  const hints = sum(each.flatMap((one) => Object.values(one.hints)));
  return [
    `${passed} of ${exercises} exercises`,
    `${points} of ${most} points`,
    `${read} of ${lessons.length} lessons read`,
    countNoun(sum(each.map(({ attempts }) => attempts)), 'attempt'),
    hints === 0 ? 'no hints' : countNoun(hints, 'hint'),
    ...daysOf(each.flatMap(({ firstPassedAt }) => firstPassedAt ?? [])),
  ].join(', ');
}

/** From the first pass to the last. */
function daysOf(passes: readonly number[]): string[] {
  if (passes.length === 0) return [];
  const [first, last] = [Math.min(...passes), Math.max(...passes)].map((time) =>
    new Date(time).toISOString().slice(0, 10),
  );
  return [first === last ? `on ${first}` : `from ${first} to ${last}`];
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
  const { bestPoints } = exerciseProgress(context.progress, item.id);
  const points = `${bestPoints} of ${maxPoints(item.exercise)}`;
  const sign = statusSymbol(standingOf(item, context.progress));
  return tableLine(sign, [titleOf(item), item.exercise.file, points], width);
}

function partLines(context: ScreenContext, width: number): Line[] {
  return context.outline.components.flatMap(({ id, title, items }) => {
    const { passed, exercises, points, maxPoints: most } = totals(items, context.progress);
    if (exercises === 0 || id === warmUp) return [];
    return [
      tableLine(
        statusSymbol(areAllExercisesPassed(items, context.progress) ? 'done' : 'open'),
        [title, `${passed} of ${exercises} built`, `${points} of ${most}`],
        width,
      ),
    ];
  });
}

function tableLine(
  sign: Span,
  [title, note, end]: readonly [string, string, string],
  width: number,
): Line {
  const left = Math.floor(width * 0.46);
  return [
    sign,
    span(' '),
    ...fillLine([span(title)], left - 1),
    span(' '),
    ...fillLine([span(note, 'muted')], width - left - 14),
    span(end.padStart(12), 'muted'),
  ];
}

function nextLines(items: readonly OutlineItem[], context: ScreenContext, width: number): Line[] {
  const next = nextItem(context.outline, context.progress);
  const built = areAllExercisesPassed(items, context.progress);
  const unread = items.filter((item) => item.kind === 'lesson' && !isDone(item, context.progress));
  const texts = [
    ...(unread.length > 0 && built ? [unreadText(unread.map(titleOf))] : []),
    ...(next
      ? [
          built && unread.length > 0 && next.id === unread[0]!.id
            ? words.toUnread
            : words.next(titleOf(next)),
        ]
      : []),
  ];
  return texts.flatMap((text) => wrapLine([span(text)], width));
}

/** By name as long as they are few. */
function unreadText(titles: readonly string[]): string {
  return titles.length > 3 ? words.unreadMany(titles.length, titles[0]!) : words.unread(titles);
}
