import type { Exercise } from '../../exercises/index.ts';
import {
  evaluateSteps,
  getExerciseSteps,
  isEdited,
  isFailure,
  parseDeclarations,
  type ResultRecord,
} from '../../grader/index.ts';
import { hasStepTodo } from '../find-line-to-edit.ts';

/** What a workspace knows about the graded file. */
export interface FileHistory {
  readonly stub: string;
  readonly source: string;
  /** Returns whether another version of the file has earned this many points. */
  hasEarned(points: number): boolean;
}

/**
 * Returns the number of the current step if its tests only fail because the learner hasn't started
 * it. That happens where a step extends working code, which can't throw NotImplemented.
 *
 * If the step has functions of its own, it's started once one of them is edited. If it shares them
 * with an earlier step, it's started by the next edit after that step passes, or by removing its
 * TODO. A crash or a passing basic case also shows that there is code to judge.
 */
export function findUnstartedStep(
  exercise: Pick<Exercise, 'id' | 'steps' | 'points'>,
  { tests, status }: ResultRecord,
  history: FileHistory,
): number | undefined {
  const steps = evaluateSteps(getExerciseSteps(exercise), tests);
  const step = steps.find(({ state }) => state !== 'works');
  if (status !== 'failed' || !step || step.number === 1) return undefined;
  const ownTests = tests.filter(({ group }) => step.groups.includes(group));
  if (!ownTests.some(isFailure) || !hasStepTodo(exercise.id, history.source, step))
    return undefined;

  const stub = parseDeclarations(history.stub);
  const file = parseDeclarations(history.source);
  const edited = [...stub].filter(
    ([name, { steps }]) => steps.includes(step.number) && isEdited(name, stub, file),
  );
  if (edited.length === 0) return step.number;
  const pointsBefore = steps
    .slice(0, step.number - 1)
    .flatMap(({ groups }) => groups)
    .reduce((sum, group) => sum + exercise.points[group]!, 0);
  const isStarted =
    edited.some(([, { steps }]) => Math.min(...steps) === step.number) ||
    ownTests[0]!.status === 'passed' ||
    /^(Type|Reference|Range)Error: /.test(ownTests[0]!.received ?? '') ||
    history.hasEarned(pointsBefore);
  return isStarted ? undefined : step.number;
}
