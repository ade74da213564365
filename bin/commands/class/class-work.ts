import { availableParallelism } from 'node:os';
import { readAssignment, readAssignmentFile, workOnClasses } from '../../../classroom/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { pluralize } from '../../../text/words.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { withInterrupt } from '../../interrupt.ts';
import { printText } from '../../terminal.ts';
import { logStatus } from './log-status.ts';
import { createProgressReporter } from './progress-reporter.ts';
import { requireGrader } from './require-grader.ts';

/** The options of `course class work`. */
export interface ClassWorkOptions {
  readonly database: string;
  readonly assignment?: string;
  readonly jobs?: number;
  readonly sandbox: 'required' | 'auto';
}

/**
 * Runs a worker that grades the classes in a database until no jobs are left. It's safe to stop at
 * any time.
 */
export async function classWork(options: ClassWorkOptions): Promise<ExitCode> {
  await requireGrader(options.sandbox);
  const exercises = await listExercises(options.assignment);
  const progress = createProgressReporter();
  const { graded, rejected, isDone } = await withInterrupt((signal) =>
    workOnClasses({
      database: options.database,
      sandbox: options.sandbox,
      signal,
      exercises,
      concurrency: options.jobs ?? availableParallelism(),
      log(line) {
        progress.end();
        logStatus(line);
      },
      onProgress: progress.show,
      onProjectProgress: progress.showProject,
    }),
  );
  progress.end();
  printText(`${describeOutcome(graded, isDone, rejected.length > 0)}\n`);
  // A job scheduler restarts only the workers that exit with a failure.
  if (!isDone) return exitCode.cancelled;
  return rejected.length === 0 ? exitCode.success : exitCode.notPassed;
}

function describeOutcome(graded: number, isDone: boolean, hasRejectedJobs: boolean): string {
  const summary = `This computer finished ${pluralize(graded, 'grading job')}.`;
  if (!isDone)
    return `${summary} Stopped. Other workers can pick up the remaining jobs right away.`;
  if (hasRejectedJobs) return `${summary} There's nothing left that it can grade.`;
  if (graded > 0) return `${summary} There's nothing left to do.`;
  return 'There was nothing to grade here. Start workers while `class grade` is running.';
}

/**
 * Returns the course's exercises, with the school's own tests in place of ours where the assignment
 * provides them, and the final project if it's assigned.
 */
async function listExercises(assignment: string | undefined) {
  const catalog = readCatalog(courseRoot);
  if (!assignment) return catalog;
  const { exercises } = await readAssignment(await readAssignmentFile(assignment), catalog);
  const customized = new Map(exercises.map(({ exercise }) => [exercise.id, exercise]));
  return [...catalog.filter(({ id }) => !customized.has(id)), ...customized.values()];
}
