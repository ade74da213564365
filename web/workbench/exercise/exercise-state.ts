import {
  type Action,
  evaluateBySteps,
  getFocusedStep,
  type OpenHints,
  type SteppedRecord,
} from '../../../bin/index.ts';
import { isFailure } from '../../../grader/index.ts';
import type { Outline, Progress } from '../../../learner/index.ts';

/** What the workbench shows for an exercise. `record` is null while the file is still the stub. */
export interface ExerciseState extends SteppedRecord {
  readonly isGrading: boolean;
  /** Whether the file has changed since `record`, and its verdict is being held back. */
  readonly isOutdated: boolean;
  /** Why the file couldn't be graded. It's never the learner's fault. */
  readonly error: string | null;
  readonly hints: OpenHints | null;
}

export type ExerciseAction =
  | Action
  | { readonly type: 'verdict-held' }
  | { readonly type: 'hints-changed'; readonly hints: OpenHints | null };

const idle = { isGrading: false, isOutdated: false, error: null } as const;

export function createExerciseState(verdict: SteppedRecord): ExerciseState {
  return { ...verdict, ...idle, hints: null };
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
      return { ...verdict, ...idle, hints: isSolved ? null : state.hints };
    }
    case 'stub-graded':
      return { ...state, ...idle, record: null, steps: [] };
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
 * thought, so only good news is shown without being asked for.
 */
export function shouldHoldVerdict(next: SteppedRecord, shown: SteppedRecord): boolean {
  const { status, problem, tests, submission } = next.record!;
  if (status === 'passed' || submission.hash === shown.record?.submission.hash) return false;
  const stepOf = (verdict: SteppedRecord) =>
    verdict.record?.status === 'passed' ? Infinity : (getFocusedStep(verdict)?.number ?? 1);
  if (stepOf(next) > stepOf(shown)) return false;
  return problem !== null || tests.some(isFailure);
}
