import type { EvaluatedStep } from '../../../../grader/index.ts';
import type {
  DiffLine,
  ExerciseText,
  Position,
  ResultRecord,
  SimulationMoment,
  TestTrace,
} from '../../ports.ts';
import { type Movement, moveTop, type Page, positionAt, topOf } from '../../text/page.ts';
import {
  type Reading,
  type SearchAction,
  startReading,
  updateSearch,
} from '../../text/page-search.ts';
import type { Folds } from './verdict/fold-page.ts';
import {
  type FoldPage,
  firstFailure,
  firstWaiting,
  groupFold,
  moveSelection,
  scrollToSelected,
} from './verdict/fold-page.ts';

/** An exercise that is open: its brief on one side, its verdict on the other, sometimes a sheet over both. */
export interface ExerciseState {
  readonly kind: 'exercise';
  readonly id: string;
  /** Null until its text is read. */
  readonly text: ExerciseText | null;
  readonly pane: 'brief' | 'verdict';
  /** How far the brief is read, and what is searched in it. */
  readonly reading: Reading;
  /** Words to open the brief at, until it is read. */
  readonly seek: string | null;
  /** The last verdict, in which tests of later steps wait. */
  readonly record: ResultRecord | null;
  readonly steps: readonly EvaluatedStep[];
  /** What the learner's file does in a small cluster, where the exercise shows that; drawn anew after each grading. */
  readonly picture: Pictured | null;
  /** `slow` after a moment: until then the verdict before stays as it is, so that nothing flickers. */
  readonly grading: 'no' | 'started' | 'slow';
  /** Why there is no verdict, when that is not the learner's doing. */
  readonly trouble: string | null;
  readonly folds: Folds;
  readonly sheet: Sheet | null;
  readonly sheetTop: number;
  /** Did a verdict come while a sheet lay over it? */
  readonly unseen: boolean;
  /** Is the learner asked whether the stub shall be put back? */
  readonly confirming: boolean;
  /** Was it reset, so that the learner's file can come back? */
  readonly canUndo: boolean;
}

/** A moment of the exercise's simulation, played with the learner's file. */
export interface Pictured extends Pick<SimulationMoment, 'picture' | 'sentences'> {
  /** Was the file graded again since? Then the next picture is on its way. */
  readonly isOld?: boolean;
}

export type Sheet =
  | { readonly kind: 'hints'; readonly group: string; readonly rungs: number }
  | {
      readonly kind: 'diff';
      readonly against: 'stub' | 'reference';
      readonly lines: readonly DiffLine[];
    }
  | { readonly kind: 'term'; readonly term: string }
  | { readonly kind: 'solution'; readonly text: string }
  | { readonly kind: 'guide'; readonly id: string; readonly isAnswered: boolean }
  | ({ readonly kind: 'trace' } & TestTrace);

export type ExerciseAction =
  | { readonly type: 'move'; readonly to: Movement }
  | { readonly type: 'search'; readonly search: SearchAction }
  | { readonly type: 'unfold-or-fold' }
  | { readonly type: 'show-selected' };

/** The pages that the terminal's size gives to brief, verdict and sheet. */
export interface ExercisePages {
  readonly brief: Page;
  readonly verdict: FoldPage;
  readonly sheet: Page;
}

/** An exercise as it is when it opens; `record` is its last verdict. */
export function createExerciseState(
  id: string,
  record: ResultRecord | null,
  position: Position = { block: 0, line: 0 },
): ExerciseState {
  return {
    kind: 'exercise',
    id,
    text: null,
    pane: 'brief',
    reading: startReading(position),
    seek: null,
    record,
    steps: [],
    picture: null,
    grading: 'no',
    trouble: null,
    folds: foldsOf(record),
    sheet: null,
    sheetTop: 0,
    unseen: false,
    confirming: false,
    canUndo: false,
  };
}

/** The exercise after an action. `pages` lays out what it is asked for; only moving needs it. */
export function updateExercise(
  state: ExerciseState,
  action: ExerciseAction,
  pages: ExercisePages,
): ExerciseState {
  switch (action.type) {
    case 'move':
      return moveInExercise(state, action.to, pages);
    case 'search':
      return { ...state, reading: updateSearch(state.reading, action.search, pages.brief) };
    case 'unfold-or-fold':
      return { ...state, folds: toggleFold(state.folds) };
    case 'show-selected':
      return { ...state, folds: scrollToSelected(state.folds, pages.verdict) };
  }
}

/** A grading that is under way is seen; until then the verdict before stays as it is. */
export function showGrading(state: ExerciseState): ExerciseState {
  return state.grading === 'started' ? { ...state, grading: 'slow' } : state;
}

/** Movement keys go to what is in front: the sheet, else the pane that has the keys. */
function moveInExercise(state: ExerciseState, to: Movement, pages: ExercisePages): ExerciseState {
  if (state.sheet) return { ...state, sheetTop: moveTop(to, state.sheetTop, pages.sheet) };
  if (state.pane === 'verdict')
    return { ...state, folds: moveSelection(state.folds, to, pages.verdict) };
  const { brief } = pages;
  const top = moveTop(to, topOf(state.reading.position, brief), brief);
  return { ...state, reading: { ...state.reading, position: positionAt(top, brief) } };
}

/** The first failure is unfolded, and of the groups the one that it belongs to; where nothing fails, what is next is selected. */
export function foldsOf(record: ResultRecord | null): Folds {
  const first = record ? firstFailure(record) : undefined;
  const next = record ? firstWaiting(record) : undefined;
  if (!first) return { selected: next ? groupFold(next) : null, unfolded: [], top: 0 };
  return { selected: first.id, unfolded: [groupFold(first.group), first.id], top: 0 };
}

function toggleFold(folds: Folds): Folds {
  const { selected, unfolded } = folds;
  if (selected === null) return folds;
  return unfolded.includes(selected)
    ? { ...folds, unfolded: unfolded.filter((id) => id !== selected) }
    : { ...folds, unfolded: [...unfolded, selected] };
}
