import { listFailures } from '../../../../grader/index.ts';
import { hasPassed, isSameItem, nextStep } from '../../../../learner/index.ts';
import {
  describeSolutionLock,
  findItem,
  getGroupHints,
  lookUpExercise,
  type VersionSummary,
} from '../../../../presenter/index.ts';
import type {
  MoveKeyContext,
  PlayKeyContext,
  SearchKeyContext,
  StepKeyContext,
} from '../../input/key-context.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { getPreviousItem } from '../../session/screen-context.ts';
import { scrollEdges, topLineAt } from '../../text/page.ts';
import { findMatchingLines } from '../../text/search.ts';
import { getWatchMode, type WatchKeyContext } from '../scene/watch-key.ts';
import { briefPage, overlayPage, verdictPage } from './exercise-pages.ts';
import { type ExerciseState, getSelectedVersion, type Overlay } from './exercise-state.ts';
import { findGroupWithoutHints } from './show-next-hint.ts';
import type { FoldState } from './verdict/fold-page.ts';
import { isSelected, moveSelection } from './verdict/fold-page.ts';

/**
 * The values that decide which of the exercise screen's keys are enabled and how they're labeled.
 * The screen shows the brief (the task) and the verdict (the test results), whose expandable
 * entries are called folds.
 */
export interface ExerciseKeyContext
  extends MoveKeyContext,
    SearchKeyContext,
    StepKeyContext,
    PlayKeyContext,
    WatchKeyContext {
  /** Whether there is no verdict yet. */
  readonly untouched: boolean;
  readonly hasFailingTest: boolean;
  /** Whether a test fails or the file can't run. */
  readonly isStuck: boolean;
  readonly hasPanes: boolean;
  readonly canUndo: boolean;
  /** Whether a reset's warnings have been showing for long enough to be accepted. */
  readonly canAccept: boolean;
  /** The selection in the list of saved versions, if it's open and not empty. */
  readonly version: VersionSummary | undefined;
  readonly isDiffFocused: boolean;
  readonly hasEditor: boolean;
  readonly hasLesson: boolean;
  /** The focused pane, whether its selection can be expanded, and whether it already is. */
  readonly pane: ExerciseState['pane'];
  readonly canExpand: boolean;
  readonly isExpanded: boolean;
  readonly hasHints: boolean;
  /** The name of the group that `h` would help with, if that group has no hints. */
  readonly groupWithoutHints: string | null;
  readonly hasMoreHints: boolean;
  /** Why the solution can't be shown yet, if it can't. */
  readonly solutionLock: string | null;
  readonly hasGuide: boolean;
  /** Whether the guide is open with its answer revealed. */
  readonly isAnswerShown: boolean;
  /** The overlay that covers the brief and the verdict, if any. */
  readonly overlay: Overlay['kind'] | null;
  /** Whether `d` would compare with the solution instead of the stub. */
  readonly comparesWithSolution: boolean;
}

export function getExerciseKeyContext(
  state: ExerciseState,
  context: ScreenContext,
): ExerciseKeyContext {
  const { id, text, record, reading, folds, pane, overlay } = state;
  const exercise = lookUpExercise(context.outline, id);
  const lesson = exercise && findItem(context.outline, { kind: 'lesson', id: exercise.lesson });
  return {
    ...getScrollEdges(state, context),
    hasPrevious: getPreviousItem(context, state) !== undefined,
    done: record?.status === 'passed',
    isNext: isSameItem(state, nextStep(context.outline, context.progress)),
    matches: reading.search
      ? findMatchingLines(briefPage(state, context).lines, reading.search.query).length
      : null,
    hasSimulation: exercise?.simulation != null,
    passed: hasPassed(context.progress, id),
    watchMode: getWatchMode(id, context),
    untouched: record === null,
    hasFailingTest: testToReplay(state) !== undefined,
    isStuck: testToReplay(state) !== undefined || Boolean(record?.problem),
    hasPanes: context.hasPanes,
    canUndo: state.canUndo,
    canAccept: overlay?.kind === 'warnings' && overlay.canAccept,
    version: getSelectedVersion(state),
    isDiffFocused: overlay?.kind === 'versions' && overlay.isDiffFocused,
    hasEditor: context.editor() !== null,
    hasLesson: lesson !== undefined,
    pane,
    canExpand: pane === 'verdict' && folds.selected !== null,
    isExpanded: folds.expanded.some((fold) => fold === folds.selected),
    hasHints: (text?.hints.length ?? 0) > 0,
    groupWithoutHints: overlay?.kind === 'hints' ? null : findGroupWithoutHints(state),
    hasMoreHints:
      overlay?.kind === 'hints' && overlay.revealed < getGroupHints(text, overlay.group).length,
    solutionLock: describeSolutionLock(id, text, context),
    hasGuide: text?.guide !== undefined,
    isAnswerShown: overlay?.kind === 'guide' && overlay.isAnswerShown,
    overlay: overlay?.kind ?? null,
    comparesWithSolution: nextDiffTarget(state, context) === 'reference',
  };
}

/** Returns whether the visible text, or the selection in the verdict, is at its top or its end. */
function getScrollEdges(state: ExerciseState, context: ScreenContext): MoveKeyContext {
  const { overlay, overlayTop, pane, reading, folds, reset } = state;
  if (reset) return { atTop: true, atEnd: true };
  if (overlay?.kind === 'versions' && !overlay.isDiffFocused)
    return {
      atTop: overlay.selected === 0,
      atEnd: overlay.selected >= overlay.versions.length - 1,
    };
  if (overlay) return scrollEdges(overlayPage(state, context), overlayTop);
  if (pane === 'brief') {
    const brief = briefPage(state, context);
    return scrollEdges(brief, topLineAt(reading.position, brief));
  }
  const verdict = verdictPage(state, context);
  const canMove = (to: 'up' | 'down') => !areSameFolds(folds, moveSelection(folds, to, verdict));
  return { atTop: !canMove('up'), atEnd: !canMove('down') };
}

function areSameFolds(a: FoldState, b: FoldState): boolean {
  return a.selected === b.selected && a.top === b.top;
}

/**
 * Returns what `d` compares with next. That's the stub until the exercise passes, and then
 * alternately the solution and the stub.
 */
export function nextDiffTarget(
  { id, overlay }: ExerciseState,
  { progress }: ScreenContext,
): 'stub' | 'reference' {
  const isComparingWithSolution = overlay?.kind === 'diff' && overlay.against === 'reference';
  return hasPassed(progress, id) && !isComparingWithSolution ? 'reference' : 'stub';
}

/** Returns the id of the selected failing test, or else of the first one. */
export function testToReplay({ record, folds }: ExerciseState): string | undefined {
  const failing = listFailures(record?.tests ?? []);
  return (failing.find((test) => isSelected(test, folds)) ?? failing[0])?.id;
}
