import { getAwaitedStep, isFailure } from '../../../../../grader/index.ts';
import { type Line, type Span, span } from '../../../../../text/index.ts';
import type { ResultRecord, TestResult } from '../../../ports.ts';
import { clampTop, type Movement, stepsBy } from '../../../text/page.ts';

/** A part of the verdict: lines that belong together; one with an `id` can be selected. */
export interface Fold {
  readonly id: string | null;
  readonly lines: readonly Line[];
}

/** The verdict's remarks: which one is selected, which are unfolded, which line is at the top. */
export interface Folds {
  readonly selected: string | null;
  readonly unfolded: readonly string[];
  readonly top: number;
}

/** The verdict laid out: where each selectable part starts and ends. */
export interface FoldPage {
  readonly lines: readonly Line[];
  readonly folds: readonly { readonly id: string; readonly start: number; readonly end: number }[];
  /** Rows that are seen of `lines`. */
  readonly height: number;
  /** What stays at the lower edge, below those rows. */
  readonly foot: readonly Line[];
}

/** Puts the parts below each other. */
export function foldPageOf(
  parts: readonly Fold[],
  rows: number,
  foot: readonly Line[] = [],
): FoldPage {
  const lines: Line[] = [];
  const folds: { id: string; start: number; end: number }[] = [];
  for (const part of parts) {
    const start = lines.length;
    lines.push(...part.lines);
    if (part.id !== null) folds.push({ id: part.id, start, end: lines.length });
  }
  return { lines, folds, height: rows - foot.length, foot };
}

/** The rows that these parts take. */
export function countRows(parts: readonly Fold[]): number {
  return parts.reduce((sum, { lines }) => sum + lines.length, 0);
}

/** The fold of a group; a test's fold has the test's id, which holds a `>`. */
export function groupFold(group: string): string {
  return `group ${group}`;
}

/** The folds that are not about a test. */
export const typeErrorsId = 'type errors';
export const outputId = 'output';

const wholeValues = 'values of ';

/** The fold of both values of a test as a whole. */
export function valuesFold(test: string): string {
  return wholeValues + test;
}

/** Is this test, or something of it, what is selected? */
export function isSelected({ id }: TestResult, { selected }: Folds): boolean {
  return selected === id || selected === valuesFold(id);
}

function isGroup(id: string): boolean {
  return id.startsWith(groupFold(''));
}

/** The test that is shown first. */
export function firstFailure({ tests }: ResultRecord): TestResult | undefined {
  return tests.find(isFailure);
}

/** The group that is written next: the first one that waits. */
export function firstWaiting({ tests }: ResultRecord): string | undefined {
  return tests.find(getAwaitedStep)?.group;
}

/** Is there still something wrong in this fold? */
export function failsIn({ tests }: ResultRecord, id: string): boolean {
  return tests.some((test) => isFailure(test) && (test.id === id || groupFold(test.group) === id));
}

/** Failures whose remark begins below what is seen: those of a folded group, each of an unfolded one. */
export function failuresBelow(record: ResultRecord, folds: Folds, page: FoldPage): number {
  const edge = clampTop(folds.top, page) + page.height;
  const below = new Set(page.folds.filter(({ start }) => start >= edge).map(({ id }) => id));
  return record.tests.filter((test) => isFailure(test) && below.has(remarkOf(test, folds))).length;
}

function remarkOf({ id, group }: TestResult, { unfolded }: Folds): string {
  return unfolded.includes(groupFold(group)) ? id : groupFold(group);
}

/** Tells whether a part is unfolded. */
export function foldSign(open: boolean): Span {
  return span(open ? '▾ ' : '▸ ', 'muted');
}

/** The selection after a movement. In a part that is much taller than the screen, it scrolls first. */
export function moveSelection(folds: Folds, to: Movement, page: FoldPage): Folds {
  if (to === 'top') return { ...selectFold(folds, 0, page, 0), top: 0 };
  if (to === 'bottom') return selectFold(folds, page.folds.length - 1, page, page.lines.length);
  const by = stepsBy(to, page.height);
  return Math.abs(by) === 1 ? stepSelection(folds, by, page) : pageSelection(folds, by, page);
}

/** The next remark; nearer it scrolls only where lines would be passed over that nobody has seen. */
function stepSelection(folds: Folds, by: number, page: FoldPage): Folds {
  const at = page.folds.findIndex((fold) => fold.id === folds.selected);
  const next = page.folds[at + by] && selectFold(folds, at + by, page, folds.top);
  if (next && Math.abs(next.top - folds.top) <= page.height) return next;
  return { ...folds, top: clampTop(folds.top + by, page) };
}

function pageSelection(folds: Folds, by: number, page: FoldPage): Folds {
  const top = clampTop(folds.top + by, page);
  const inView = page.folds.findIndex((fold) => fold.end > top && fold.start < top + page.height);
  return { ...folds, top, selected: page.folds[inView]?.id ?? folds.selected };
}

/** So many lines of a failure tell what it is about. */
const telling = 8;

/** The beginning of the verdict, unless the selected failure would hardly be seen there. */
export function showFailure(folds: Folds, page: FoldPage): Folds {
  const fold = page.folds.find(({ id }) => id === folds.selected);
  if (!fold || Math.min(fold.end, fold.start + telling) <= page.height) return { ...folds, top: 0 };
  return scrollToSelected(folds, page);
}

/** Scrolls as little as shows all of the selected part; of an unfolded group, also the first of its tests. */
export function scrollToSelected(folds: Folds, page: FoldPage): Folds {
  const at = page.folds.findIndex((fold) => fold.id === folds.selected);
  const fold = page.folds[at];
  if (!fold) return folds;
  const inside = isGroup(fold.id) && folds.unfolded.includes(fold.id) ? page.folds[at + 1] : null;
  const shown = { ...fold, end: inside?.end ?? fold.end };
  return { ...folds, top: clampTop(topFor(shown, page, folds.top), page) };
}

/** Selects a part and scrolls as little as shows all of it; of one that is too tall, the nearer end. */
function selectFold(folds: Folds, at: number, page: FoldPage, top: number): Folds {
  const fold = page.folds[Math.max(0, at)];
  if (!fold) return { ...folds, top: clampTop(top, page) };
  return { ...folds, selected: fold.id, top: clampTop(topFor(fold, page, top), page) };
}

function topFor(fold: FoldPage['folds'][number], page: FoldPage, top: number): number {
  const atEnd = fold.end - page.height;
  if (atEnd > fold.start) return top > fold.start ? atEnd : fold.start;
  return Math.max(atEnd, Math.min(top, fold.start));
}
