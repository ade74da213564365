import type { EvaluatedStep } from '../../../../grader/index.ts';
import {
  type DiffLine,
  type ExerciseText,
  firstFailure,
  type ResetTarget,
  type TestTrace,
  type VersionSummary,
} from '../../../../presenter/index.ts';
import type { Position, ResultRecord, SimulationMoment } from '../../ports.ts';
import { createReadingState, type ReadingState } from '../../text/page-search.ts';
import type { FoldState } from './verdict/fold-page.ts';
import { firstWaitingGroup, groupFoldId, outputId } from './verdict/fold-page.ts';

/**
 * The state of the exercise screen, which has a brief pane (the task), a verdict pane (the test
 * results) and an optional overlay. `folds` tracks which of the verdict's groups and failures are
 * selected and expanded.
 */
export interface ExerciseState {
  readonly kind: 'exercise';
  readonly id: string;
  /** Null until the text has loaded. */
  readonly text: ExerciseText | null;
  readonly pane: 'brief' | 'verdict';
  /** Whether the learner has switched panes, rather than the screen. */
  readonly hasChosenPane: boolean;
  /** The brief's scroll position and search. */
  readonly reading: ReadingState;
  /** Text to scroll to once the brief has loaded. */
  readonly pendingSearch: string | null;
  /** The last verdict, with failures in later steps shown as waiting. */
  readonly record: ResultRecord | null;
  readonly steps: readonly EvaluatedStep[];
  /**
   * A picture of the learner's code running in an in-memory cluster, for exercises that have one.
   * Recomputed after each grading.
   */
  readonly preview: SimulationPreview | null;
  /** What goes wrong in the scene until the next step is written. It's about the latest save. */
  readonly symptom: string | null;
  /**
   * Becomes `slow` after a short delay. Until then, the previous verdict is shown unchanged to
   * avoid flicker.
   */
  readonly grading: 'no' | 'started' | 'slow';
  /** An internal error that prevented grading and isn't the learner's fault. */
  readonly error: string | null;
  readonly folds: FoldState;
  readonly overlay: Overlay | null;
  readonly overlayTop: number;
  /** Whether a verdict arrived while an overlay or the brief covered it. */
  readonly hasUnseenVerdict: boolean;
  /** Whether the learner is waiting for the next verdict, because they asked or were away editing. */
  readonly expectsVerdict: boolean;
  /** The syntax error in a save that didn't replace the last failure, which may be half a line. */
  readonly syntaxError: ResultRecord['problem'];
  /** The furthest step that the brief has been scrolled to. */
  readonly shownStep: number;
  readonly reset: PendingReset | null;
  /** Whether there is a reset to undo. */
  readonly canUndo: boolean;
}

/** One request to replace the files. Compared by identity, so a canceled one's review is ignored. */
export interface ResetRequest {
  readonly target: ResetTarget;
}

/**
 * A reset that goes ahead once it's both accepted and reviewed. If the review has warnings, they
 * replace it as an overlay, which needs a new answer.
 */
export interface PendingReset {
  readonly request: ResetRequest;
  /** Only a reset to the stub starts out as a question. */
  readonly isAccepted: boolean;
  readonly isReviewed: boolean;
}

/** The list of saved versions, above the diff of the selected one. */
export interface VersionsOverlay {
  readonly kind: 'versions';
  readonly versions: readonly VersionSummary[];
  /** An index into `versions`. */
  readonly selected: number;
  /** Null until the diff has loaded. */
  readonly lines: readonly DiffLine[] | null;
  readonly isDiffFocused: boolean;
}

/** A moment from the exercise's simulation, run with the learner's file. */
export interface SimulationPreview extends Pick<SimulationMoment, 'picture' | 'sentences'> {
  /** Whether the file has been graded again since, in which case a new preview is coming. */
  readonly isStale?: boolean;
}

/** A panel that covers the brief and the verdict. */
export type Overlay =
  | { readonly kind: 'hints'; readonly group: string; readonly revealed: number }
  | {
      readonly kind: 'diff';
      readonly against: 'stub' | 'reference';
      readonly lines: readonly DiffLine[];
    }
  | VersionsOverlay
  | {
      readonly kind: 'warnings';
      readonly request: ResetRequest;
      readonly warnings: readonly string[];
      /** False at first, so that a `y` that was typed ahead can't accept the warnings. */
      readonly canAccept: boolean;
    }
  | { readonly kind: 'term'; readonly term: string }
  | { readonly kind: 'solution'; readonly text: string }
  | { readonly kind: 'guide'; readonly id: string; readonly isAnswerShown: boolean }
  | ({ readonly kind: 'trace' } & TestTrace);

/** Creates the initial state. `record` is the exercise's last verdict. */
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
    hasChosenPane: false,
    reading: createReadingState(position),
    pendingSearch: null,
    record,
    steps: [],
    preview: null,
    symptom: null,
    grading: 'no',
    error: null,
    folds: initialFolds(record),
    overlay: null,
    overlayTop: 0,
    hasUnseenVerdict: false,
    expectsVerdict: false,
    syntaxError: null,
    shownStep: 1,
    reset: null,
    canUndo: false,
  };
}

export function choosePane(state: ExerciseState, pane: ExerciseState['pane']): ExerciseState {
  return { ...state, pane, hasChosenPane: true, hasUnseenVerdict: false };
}

export function openOverlay(state: ExerciseState, overlay: Overlay): ExerciseState {
  return { ...state, overlay, overlayTop: 0 };
}

export function closeOverlay(state: ExerciseState): ExerciseState {
  return { ...state, overlay: null, hasUnseenVerdict: false };
}

/** Returns the selected version, if the list of saved versions is open and not empty. */
export function getSelectedVersion({ overlay }: ExerciseState): VersionSummary | undefined {
  return overlay?.kind === 'versions' ? overlay.versions[overlay.selected] : undefined;
}

/** Shows the grading indicator, if grading is still running. */
export function showGradingIndicator(state: ExerciseState): ExerciseState {
  return state.grading === 'started' ? { ...state, grading: 'slow' } : state;
}

/**
 * Selects and expands the first failure and its group. If nothing fails, selects the next group to
 * implement and expands the printed output, since there is no failure to show it in.
 */
export function initialFolds(record: ResultRecord | null): FoldState {
  const first = record ? firstFailure(record) : undefined;
  const next = record ? firstWaitingGroup(record) : undefined;
  const output = record?.tests.some((test) => test.output) ? [outputId] : [];
  if (!first) return { selected: next ? groupFoldId(next) : null, expanded: output, top: 0 };
  return { selected: first.id, expanded: [groupFoldId(first.group), first.id], top: 0 };
}

/** Expands or collapses the selected entry. */
export function toggleFold(folds: FoldState): FoldState {
  const { selected, expanded } = folds;
  if (selected === null) return folds;
  return expanded.includes(selected)
    ? { ...folds, expanded: expanded.filter((id) => id !== selected) }
    : { ...folds, expanded: [...expanded, selected] };
}
