import type { Exercise } from '../../exercises/index.ts';
import {
  findTypeErrors,
  type Grader,
  type ResultRecord,
  readSolutionFiles,
  withTraps,
} from '../../grader/index.ts';
import type { LearnerSession } from '../../learner/index.ts';

/** Returns the type errors in a learner's file and its imports. See `ResultRecord.typeErrors`. */
export type TypeCheck = () => Promise<ResultRecord['typeErrors']>;

/** Returns a function that type-checks the learner's file each time it's called. */
export function createTypeCheck(session: LearnerSession, exercise: Exercise): TypeCheck {
  return () => startTypeCheck(session, [exercise])(exercise)();
}

/**
 * Starts one background type check for all these exercises, so that no verdict has to wait for it.
 * Returns a function that looks up the result for one exercise.
 */
export function startTypeCheck(
  { workspace }: LearnerSession,
  exercises: readonly Exercise[],
): (exercise: Exercise) => TypeCheck {
  const solutions = new Map(
    exercises.map(({ file }) => {
      const { sources, problems } = readSolutionFiles(workspace.dir, file);
      // The compiler follows imports, so it would load a file of any size.
      return [file, problems.length > 0 ? [] : [...sources.keys()]];
    }),
  );
  const pendingErrors = findTypeErrors(workspace.dir, [...new Set([...solutions.values()].flat())]);
  // If grading throws, nothing awaits this promise, so avoid an unhandled rejection.
  pendingErrors.catch(() => {});
  return ({ file }) =>
    async () => {
      const checked = await pendingErrors;
      if (!checked?.has(file) || solutions.get(file)!.length === 0) return null;
      return solutions.get(file)!.flatMap((each) => checked.get(each) ?? []);
    };
}

interface DiagnosticsOptions {
  /** Finds out which lines a failed test ran. */
  readonly grader: Pick<Grader, 'grade'>;
  readonly check?: TypeCheck;
  readonly signal?: AbortSignal;
}

/** Adds what helps a person to read a verdict: type errors and language traps. */
export async function withDiagnostics(
  record: ResultRecord,
  session: LearnerSession,
  exercise: Exercise,
  { grader, check = createTypeCheck(session, exercise), signal }: DiagnosticsOptions,
): Promise<ResultRecord> {
  // The traps come second, so that a UI can draw the verdict before the parser blocks its thread.
  const withTypes = await withTypeErrors(record, check);
  return withTraps(withTypes, session.workspace.dir, exercise, grader, signal);
}

/** Waits for the type check and returns the record with its type errors added. */
export async function withTypeErrors(
  record: ResultRecord,
  check: TypeCheck,
): Promise<ResultRecord> {
  return record.problem ? record : { ...record, typeErrors: await check() };
}
