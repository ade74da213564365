import { isFailure } from '../../../../grader/index.ts';
import type {
  MoveKeyContext,
  PlayKeyContext,
  SearchKeyContext,
  StepKeyContext,
} from '../../input/key-context.ts';
import { getAdjacentSteps } from '../../input/navigation-keys.ts';
import { findItem, hasPassed, lookUpExercise, type ScreenContext } from '../../session/world.ts';
import { edges, topOf } from '../../text/page.ts';
import { matchesIn } from '../../text/search.ts';
import { showingOf, type WatchFacts } from '../scene/watch-key.ts';
import { exercisePages } from './exercise-pages.ts';
import type { ExercisePages, ExerciseState, Sheet } from './exercise-state.ts';
import { findHintlessGroup } from './hint-ladder.ts';
import { rungsOf } from './sheet-blocks.ts';
import type { Folds } from './verdict/fold-page.ts';
import { isSelected, moveSelection } from './verdict/fold-page.ts';

/** What the keys of an exercise look at. */
export interface ExerciseFacts
  extends MoveKeyContext,
    SearchKeyContext,
    StepKeyContext,
    PlayKeyContext,
    WatchFacts {
  /** Is there no verdict yet, does a test fail? */
  readonly untouched: boolean;
  readonly failing: boolean;
  /** Is there a reset to be undone, an editor, a lesson of this exercise? */
  readonly undo: boolean;
  readonly editor: boolean;
  readonly lesson: boolean;
  /** Which pane has the keys, is something selected in it that unfolds, and is that unfolded? */
  readonly pane: ExerciseState['pane'];
  readonly foldable: boolean;
  readonly unfolded: boolean;
  /** Has it hints; which group would h help with that has none; has the open ladder more rungs? */
  readonly hints: boolean;
  readonly hintless: string | null;
  readonly rungs: boolean;
  /** Has it a guide, and is that open with its answer? */
  readonly guide: boolean;
  readonly answered: boolean;
  /** The sheet that lies over brief and verdict. */
  readonly sheet: Sheet['kind'] | null;
  /** Does d compare with the solution? */
  readonly compares: boolean;
}

/** The facts about an exercise as it is now. */
export function exerciseFacts(state: ExerciseState, context: ScreenContext): ExerciseFacts {
  const { id, text, record, reading, folds, pane, sheet } = state;
  const exercise = lookUpExercise(context.outline, id);
  const pages = exercisePages(state, context);
  const lesson = exercise && findItem(context.outline, { kind: 'lesson', id: exercise.lesson });
  return {
    ...edgesOf(state, pages),
    ...getAdjacentSteps(state, context),
    done: record?.status === 'passed',
    matches: reading.search ? matchesIn(pages.brief.lines, reading.search.query).length : null,
    hasSimulation: exercise?.simulation != null,
    passed: hasPassed(context.progress, id),
    noShell: context.noShell,
    showing: showingOf(id, context),
    untouched: record === null,
    failing: testToReplay(state) !== undefined,
    undo: state.canUndo,
    editor: context.editor() !== null,
    lesson: lesson !== undefined,
    pane,
    foldable: pane === 'verdict' && folds.selected !== null,
    unfolded: folds.unfolded.some((fold) => fold === folds.selected),
    hints: (text?.hints.length ?? 0) > 0,
    hintless: sheet?.kind === 'hints' ? null : findHintlessGroup(state),
    rungs: sheet?.kind === 'hints' && sheet.rungs < rungsOf(text, sheet.group).length,
    guide: text?.guide !== undefined,
    answered: sheet?.kind === 'guide' && sheet.isAnswered,
    sheet: sheet?.kind ?? null,
    compares: nextDiff(state, context) === 'reference',
  };
}

/** Where the text in front is, or of the verdict what is selected in it. */
function edgesOf(
  { sheet, sheetTop, pane, reading, folds }: ExerciseState,
  pages: ExercisePages,
): MoveKeyContext {
  if (sheet) return edges(pages.sheet, sheetTop);
  if (pane === 'brief') return edges(pages.brief, topOf(reading.position, pages.brief));
  const canMove = (to: 'up' | 'down') =>
    !areSameFolds(folds, moveSelection(folds, to, pages.verdict));
  return { atTop: !canMove('up'), atEnd: !canMove('down') };
}

function areSameFolds(one: Folds, other: Folds): boolean {
  return one.selected === other.selected && one.top === other.top;
}

/** d compares with the stub; after a pass with the solution, and d again with the stub. */
export function nextDiff(
  { id, sheet }: ExerciseState,
  { progress }: ScreenContext,
): 'stub' | 'reference' {
  const compared = sheet?.kind === 'diff' && sheet.against === 'reference';
  return hasPassed(progress, id) && !compared ? 'reference' : 'stub';
}

/** The selected failure, else the first. */
export function testToReplay({ record, folds }: ExerciseState): string | undefined {
  const failing = record?.tests.filter(isFailure);
  return (failing?.find((test) => isSelected(test, folds)) ?? failing?.[0])?.id;
}
