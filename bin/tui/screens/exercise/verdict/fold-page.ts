// Selection and scrolling for the verdict pane, which shows an exercise's test results as a list of
// collapsible entries called folds. `FoldPage` is the rendered list, `FoldState` is the user's
// position in it, and `top` is always the index of the first visible line.
import { isFailure } from '../../../../../grader/index.ts';
import { type Line, type Span, span } from '../../../../../text/index.ts';
import type { ResultRecord, TestResult } from '../../../ports.ts';
import { clampTop, type Movement, movementDelta } from '../../../text/page.ts';

/**
 * An entry in the verdict, such as a test group or a failure. Entries with an `id` can be selected
 * and expanded.
 */
export interface Fold {
  readonly id: string | null;
  readonly lines: readonly Line[];
}

/**
 * The verdict's view state: the selected entry, the expanded entries and the first visible line.
 */
export interface FoldState {
  readonly selected: string | null;
  readonly expanded: readonly string[];
  readonly top: number;
}

/** A laid-out verdict, with the line range of each selectable entry. */
export interface FoldPage {
  readonly lines: readonly Line[];
  readonly folds: readonly { readonly id: string; readonly start: number; readonly end: number }[];
  /** How many of `lines` are visible at a time. */
  readonly height: number;
  /** Lines that are pinned below the scrolling area. */
  readonly footer: readonly Line[];
}

/** Stacks entries into a page that is `rows` tall, including the footer. */
export function createFoldPage(
  parts: readonly Fold[],
  rows: number,
  footer: readonly Line[] = [],
): FoldPage {
  const lines: Line[] = [];
  const folds: { id: string; start: number; end: number }[] = [];
  for (const part of parts) {
    const start = lines.length;
    lines.push(...part.lines);
    if (part.id !== null) folds.push({ id: part.id, start, end: lines.length });
  }
  return { lines, folds, height: rows - footer.length, footer };
}

/** Returns the total height of the entries. */
export function countRows(parts: readonly Fold[]): number {
  return parts.reduce((sum, { lines }) => sum + lines.length, 0);
}

/** Returns a group's fold id. A test's fold id is its test id, which contains a `>`. */
export function groupFoldId(group: string): string {
  return `group ${group}`;
}

/** The ids of the folds that don't belong to a test. */
export const typeErrorsId = 'type errors';
export const outputId = 'output';
export const topLevelOutputId = 'top-level output';

const valuesFoldPrefix = 'values of ';

/** Returns the id of the fold that shows a test's values in full. */
export function valuesFoldId(test: string): string {
  return valuesFoldPrefix + test;
}

/** Returns whether the test, or its full values, is selected. */
export function isSelected({ id }: TestResult, { selected }: FoldState): boolean {
  return selected === id || selected === valuesFoldId(id);
}

function isGroup(id: string): boolean {
  return id.startsWith(groupFoldId(''));
}

/**
 * Returns the next group to implement: the first one with a test that is waiting for a step the
 * learner hasn't written yet.
 */
export function firstWaitingGroup({ tests }: ResultRecord): string | undefined {
  return tests.find(({ status }) => status === 'failed')?.group;
}

/** Returns whether a fold still contains a failure. */
export function foldHasFailure({ tests }: ResultRecord, id: string): boolean {
  return tests.some(
    (test) => isFailure(test) && (test.id === id || groupFoldId(test.group) === id),
  );
}

/**
 * Counts the failures whose entry starts below the visible area, including those inside collapsed
 * groups.
 */
export function countFailuresBelow(record: ResultRecord, folds: FoldState, page: FoldPage): number {
  const edge = clampTop(folds.top, page) + page.height;
  const below = new Set(page.folds.filter(({ start }) => start >= edge).map(({ id }) => id));
  return record.tests.filter((test) => isFailure(test) && below.has(visibleFoldId(test, folds)))
    .length;
}

function visibleFoldId({ id, group }: TestResult, { expanded }: FoldState): string {
  return expanded.includes(groupFoldId(group)) ? id : groupFoldId(group);
}

/** Returns the marker for an expanded or collapsed entry. */
export function foldMarker(isExpanded: boolean): Span {
  return span(isExpanded ? '▾ ' : '▸ ', 'muted');
}

/** Moves the selection. Inside an entry that is much taller than the pane, scrolls first. */
export function moveSelection(folds: FoldState, to: Movement, page: FoldPage): FoldState {
  if (to === 'top') return { ...selectFold(folds, 0, page, 0), top: 0 };
  if (to === 'bottom') return selectFold(folds, page.folds.length - 1, page, page.lines.length);
  const by = movementDelta(to, page.height);
  return Math.abs(by) === 1 ? stepSelection(folds, by, page) : pageSelection(folds, by, page);
}

/**
 * Selects the adjacent entry, or scrolls by one line if that would skip lines that haven't been
 * shown.
 */
function stepSelection(folds: FoldState, by: number, page: FoldPage): FoldState {
  const index = page.folds.findIndex((fold) => fold.id === folds.selected);
  const next = page.folds[index + by] && selectFold(folds, index + by, page, folds.top);
  if (next && Math.abs(next.top - folds.top) <= page.height) return next;
  return { ...folds, top: clampTop(folds.top + by, page) };
}

function pageSelection(folds: FoldState, by: number, page: FoldPage): FoldState {
  const top = clampTop(folds.top + by, page);
  const inView = page.folds.findIndex((fold) => fold.end > top && fold.start < top + page.height);
  return { ...folds, top, selected: page.folds[inView]?.id ?? folds.selected };
}

/** This many lines are enough to see what a failure is about. */
const minFailureLines = 8;

/**
 * Scrolls to the top of the verdict, unless too little of the selected failure would be visible
 * there.
 */
export function scrollToFailure(folds: FoldState, page: FoldPage): FoldState {
  const fold = page.folds.find(({ id }) => id === folds.selected);
  if (!fold || Math.min(fold.end, fold.start + minFailureLines) <= page.height)
    return { ...folds, top: 0 };
  return scrollToSelected(folds, page);
}

/**
 * Scrolls just enough to show the selected entry. For an expanded group, that includes its first
 * test.
 */
export function scrollToSelected(folds: FoldState, page: FoldPage): FoldState {
  const index = page.folds.findIndex((fold) => fold.id === folds.selected);
  const fold = page.folds[index];
  if (!fold) return folds;
  const firstTest =
    isGroup(fold.id) && folds.expanded.includes(fold.id) ? page.folds[index + 1] : null;
  const shown = { ...fold, end: firstTest?.end ?? fold.end };
  return { ...folds, top: clampTop(topToReveal(shown, page, folds.top), page) };
}

/** Selects an entry and scrolls just enough to show it. If it's too tall, shows its nearer end. */
function selectFold(folds: FoldState, index: number, page: FoldPage, top: number): FoldState {
  const fold = page.folds[Math.max(0, index)];
  if (!fold) return { ...folds, top: clampTop(top, page) };
  return { ...folds, selected: fold.id, top: clampTop(topToReveal(fold, page, top), page) };
}

function topToReveal(fold: FoldPage['folds'][number], page: FoldPage, top: number): number {
  const bottomAlignedTop = fold.end - page.height;
  if (bottomAlignedTop > fold.start) return top > fold.start ? bottomAlignedTop : fold.start;
  return Math.max(bottomAlignedTop, Math.min(top, fold.start));
}
