import type { Outline, Progress } from '../../../learner/index.ts';
import {
  evaluateBySteps,
  getFocusedStep,
  type OpenHints,
  type RunnerAction,
  type SteppedRecord,
} from '../../../presenter/index.ts';

/** What the workbench shows for an exercise. `record` is null while the file is still the stub. */
export interface ExerciseState extends SteppedRecord {
  /** The step to work on, or Infinity once all pass. A file that can't run doesn't change it. */
  readonly stepNumber: number;
  readonly isGrading: boolean;
  /** Whether the file has changed since `record`, and its verdict is being held back. */
  readonly isOutdated: boolean;
  /** Why the file couldn't be graded. It's never the learner's fault. */
  readonly error: string | null;
  readonly hints: OpenHints | null;
}

export type ExerciseAction =
  | RunnerAction
  | { readonly type: 'verdict-held' }
  | { readonly type: 'hints-changed'; readonly hints: OpenHints | null };

const idle = { isGrading: false, isOutdated: false, error: null } as const;

/** `openStep` is the first step that has never passed. */
export function createExerciseState(verdict: SteppedRecord, openStep = 1): ExerciseState {
  const stepNumber = verdict.record ? (stepOf(verdict) ?? openStep) : 1;
  return { ...verdict, ...idle, stepNumber, hints: null };
}

export function exerciseReducer(
  state: ExerciseState,
  action: ExerciseAction,
  course: { readonly outline: Outline; readonly progress: Progress },
): ExerciseState {
  switch (action.type) {
    case 'grading-started':
      return { ...state, isGrading: true };
    case 'graded': {
      const verdict = evaluateBySteps(action.record, course);
      const groupTests = action.record.tests.filter(({ group }) => group === state.hints?.group);
      const isSolved =
        groupTests.length > 0 && groupTests.every(({ status }) => status === 'passed');
      const stepNumber = stepOf(verdict) ?? state.stepNumber;
      return { ...verdict, ...idle, stepNumber, hints: isSolved ? null : state.hints };
    }
    case 'stub-graded':
      return { ...state, ...idle, record: null, steps: [], stepNumber: 1 };
    case 'verdict-held':
      return { ...state, ...idle, isOutdated: true };
    case 'grading-failed':
      return { ...state, ...idle, error: action.error };
    case 'hints-changed':
      return { ...state, hints: action.hints };
    default:
      return state;
  }
}

/**
 * Decides whether to hold back the verdict for an autosave. The learner may be in the middle of a
 * thought, so only progress is shown without being asked for.
 */
export function shouldHoldVerdict(next: SteppedRecord, shown: ExerciseState): boolean {
  return next.record?.status !== 'passed' && !advances(next, shown) && !isSameFile(next, shown);
}

/** Returns the number of the step that a verdict is about, or undefined if no tests ran. */
function stepOf(verdict: SteppedRecord): number | undefined {
  return verdict.record?.status === 'passed' ? Infinity : getFocusedStep(verdict)?.number;
}

function advances(next: SteppedRecord, { stepNumber }: ExerciseState): boolean {
  return (stepOf(next) ?? 0) > stepNumber;
}

function isSameFile(a: SteppedRecord, b: SteppedRecord): boolean {
  return a.record?.submission.hash === b.record?.submission.hash;
}
