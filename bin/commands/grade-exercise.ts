import type { Exercise } from '../../exercises/index.ts';
import {
  findTypeErrors,
  type Grader,
  getExerciseSteps,
  type ResultRecord,
} from '../../grader/index.ts';
import type { LearnerSession } from '../../learner/index.ts';
import { keepGrading } from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { printText } from '../terminal.ts';

/** How one grading is done. */
export interface GradeOptions {
  readonly seed?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  /** See GradeRequest. */
  readonly processor?: number | undefined;
  /** See GradeRequest. */
  readonly onEarly?: ((early: ResultRecord) => void) | undefined;
}

/** Grades the learner's file of an exercise, because the learner asked for it, and keeps the verdict in the workspace. */
export async function gradeExercise(
  grader: Grader,
  session: LearnerSession,
  exercise: Exercise,
  options: GradeOptions = {},
): Promise<ResultRecord> {
  const { dir, id } = session.workspace;
  const record = await grader.grade({ exercise, root: dir, owner: id, ...options });
  try {
    keepGrading(session, record, getExerciseSteps(exercise), { asked: true, now: Date.now() });
  } catch (error) {
    // The verdict is what the learner asked for; that it was not kept is told beside it.
    if (!(error instanceof UsageError)) throw error;
    printText(`Couldn't save this verdict. ${error.message}\n${error.fix}\n`, process.stderr);
  }
  return record;
}

/** What the type checker says of a learner's file; see `typeErrors`. */
export type TypeCheck = () => Promise<ResultRecord['typeErrors']>;

/** Checks the types of the learner's file when it is called. */
export function typeCheck({ workspace }: LearnerSession, { file }: Exercise): TypeCheck {
  return async () => (await findTypeErrors(workspace.dir, [file]))?.get(file) ?? null;
}

/**
 * Begins to check the types of all these exercises at once, in one go, beside the grading: no verdict waits for it.
 * Gives what is said of one of them.
 */
export function typeCheckBeside(
  { workspace }: LearnerSession,
  exercises: readonly Exercise[],
): (exercise: Exercise) => TypeCheck {
  const checked = findTypeErrors(
    workspace.dir,
    exercises.map(({ file }) => file),
  );
  // A grading that fails is told first; nobody asks for the types then.
  checked.catch(() => {});
  return ({ file }) =>
    async () =>
      (await checked)?.get(file) ?? null;
}

/** The same record with what the type checker says; that comes a moment later. */
export async function withTypeErrors(
  record: ResultRecord,
  check: TypeCheck,
): Promise<ResultRecord> {
  return record.problem ? record : { ...record, typeErrors: await check() };
}
