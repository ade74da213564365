import { warmUp } from '../../../../content/index.ts';
import { titleOf } from '../../../../learner/index.ts';
import { sum } from '../../../../platform/index.ts';
import { cutLine, fillLine, type Line, type Span, span, wrapLine } from '../../../../text/index.ts';
import { countNoun } from '../../../../text/words.ts';
import { type Figures, findBuilt, findEnd, isBuilt } from '../../../built/built.ts';
import { builtWords } from '../../../built/wording.ts';
import { bodyRows } from '../../components/layout.ts';
import { signOf } from '../../components/signs.ts';
import type { ExerciseItem, OutlineItem } from '../../ports.ts';
import {
  clusterItems,
  exerciseProgress,
  isClusterPart,
  isDone,
  maxPoints,
  nextItem,
  standingOf,
  totals,
  type World,
} from '../../session/world.ts';
import { type Page, pageOf } from '../../text/page.ts';
import { bigMap, drawMap } from '../home/cluster-map.ts';
import { drawSmallMap } from '../home/small-map.ts';
import { ownLines, shareLines, waysOnLines } from './end-blocks.ts';
import type { PartState } from './part-state.ts';
import { meanings, words } from './wording.ts';

const measure = 76;

/** Width of the text. */
export function partWidth({ size }: Pick<World, 'size'>): number {
  return Math.min(measure, size.columns - 4);
}

/** What the screen is about, how it stands, what is in it. */
export function partPage(state: PartState, world: World): Page {
  const { component } = state;
  const height = bodyRows(world.size);
  if (isEndPage(state, world)) return pageOf(endBlocks(state.figures, world), height);
  const width = partWidth(world);
  const items = itemsIn(component, world);
  const map = height >= bigMap.rows + 16 && !world.spoken ? drawMap : drawSmallMap;
  return pageOf(
    [
      withoutEnd(map(world, component)).map((row) => cutLine(row, world.size.columns - 2)),
      headLines(component, items, world, width),
      component === null ? partLines(world, width) : exerciseLines(items, world, width),
      nextLines(items, world, width),
    ],
    height,
  );
}

/** Does the screen show the end of a way? */
export function isEndPage({ component }: PartState, { outline, progress }: World): boolean {
  return component === null && findEnd(outline, progress) !== null;
}

/** What was built, part by part, and the ways to go on. */
function endBlocks(files: Figures, world: World): Line[][] {
  const width = partWidth(world);
  const built = findBuilt(world.outline, world.progress);
  const items = built.end === 'course' ? clusterItems(world.outline) : [];
  const notes = [
    ...(items.length > 0 ? [`${figures(items, world)}.`] : []),
    words.files(world.keptIn ?? world.workspace),
  ];
  return [
    [titleLine(null, true, world), ...shareLines(built, files, width)],
    ownLines(built, files, width),
    waysOnLines(world, width),
    notes.flatMap((note) => wrapLine([span(note, 'muted')], width)),
  ];
}

function titleLine(component: string | null, built: boolean, world: World): Line {
  return [
    span(built ? '✓ ' : '', 'pass'),
    span(titleFor(component, built, world), built ? 'pass' : 'title', 'strong'),
  ];
}

/** Without empty lines at the end. */
function withoutEnd(lines: readonly Line[]): readonly Line[] {
  return lines.slice(0, lines.findLastIndex((row) => row.length > 0) + 1);
}

function itemsIn(component: string | null, { outline }: World): readonly OutlineItem[] {
  if (component === null) return clusterItems(outline);
  return outline.components.find(({ id }) => id === component)?.items ?? [];
}

function headLines(
  component: string | null,
  items: readonly OutlineItem[],
  world: World,
  width: number,
): Line[] {
  const built = isBuilt(items, world.progress);
  const meaning = component === null ? courseMeaning(items, world) : (meanings[component] ?? '');
  return [
    titleLine(component, built, world),
    ...wrapLine([span(meaning)], width),
    [],
    ...wrapLine([span(figures(items, world), 'muted')], width),
  ];
}

/** Counts as `cluster status` does. */
function courseMeaning(items: readonly OutlineItem[], world: World): string {
  const parts = items.filter(({ id }) => isClusterPart(id, world));
  const { passed, exercises } = totals(parts, world.progress);
  return words.courseMeaning(passed, exercises);
}

/** The name of the part, or that it is complete. */
export function titleFor(
  component: string | null,
  built: boolean,
  { outline, progress }: World,
): string {
  if (component === null) {
    const end = built && findEnd(outline, progress);
    return end ? builtWords.ends[end] : 'Your cluster';
  }
  const title = outline.components.find(({ id }) => id === component)?.title ?? component;
  return built ? words.partDone(title) : title;
}

function figures(items: readonly OutlineItem[], { progress }: World): string {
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

function exerciseLines(items: readonly OutlineItem[], world: World, width: number): Line[] {
  return items.flatMap((item) =>
    item.kind === 'exercise' ? [exerciseLine(item, world, width)] : [],
  );
}

function exerciseLine(item: ExerciseItem, world: World, width: number): Line {
  const { bestPoints } = exerciseProgress(world.progress, item.id);
  const points = `${bestPoints} of ${maxPoints(item.exercise)}`;
  const sign = signOf(standingOf(item, world.progress));
  return tableLine(sign, [titleOf(item), item.exercise.file, points], width);
}

function partLines(world: World, width: number): Line[] {
  return world.outline.components.flatMap(({ id, title, items }) => {
    const { passed, exercises, points, maxPoints: most } = totals(items, world.progress);
    if (exercises === 0 || id === warmUp) return [];
    return [
      tableLine(
        signOf(isBuilt(items, world.progress) ? 'done' : 'open'),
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

function nextLines(items: readonly OutlineItem[], world: World, width: number): Line[] {
  const next = nextItem(world.outline, world.progress);
  const built = isBuilt(items, world.progress);
  const unread = items.filter((item) => item.kind === 'lesson' && !isDone(item, world.progress));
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
