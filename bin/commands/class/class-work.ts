import { availableParallelism } from 'node:os';
import { readAssignment, readAssignmentFile, workOnClasses } from '../../../classroom/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot, verifyCompiler } from '../../../grader/index.ts';
import { countNoun } from '../../../text/words.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { printText } from '../../terminal.ts';
import { classProgress } from './class-progress.ts';
import { demandBox } from './demand-box.ts';
import { listenForStop } from './stop-signal.ts';
import { tellLine } from './tell-line.ts';

/** What `course class work` was told. */
export interface ClassWorkOptions {
  readonly database: string;
  readonly assignment?: string;
  readonly jobs?: number;
  readonly sandbox: 'required' | 'auto';
}

/** Takes part in grading the classes of a database, until nothing is left to do. It can be ended at any time. */
export async function classWork(options: ClassWorkOptions): Promise<ExitCode> {
  await verifyCompiler();
  await demandBox(options.sandbox);
  const stop = listenForStop();
  const progress = classProgress();
  const { graded, refused, isDone } = await workOnClasses({
    database: options.database,
    sandbox: options.sandbox,
    signal: stop.signal,
    exercises: await listExercises(options.assignment),
    lanes: options.jobs ?? availableParallelism(),
    log(line) {
      progress.end();
      tellLine(line);
    },
    progress: progress.show,
  });
  progress.end();
  stop.release();
  printText(`${tellEnd(graded, isDone, refused.length > 0)}\n`);
  // Whoever runs many of these starts another one only for one that has failed.
  return isDone && refused.length === 0 ? exitCode.success : exitCode.notPassed;
}

function tellEnd(graded: number, isDone: boolean, hasRefused: boolean): string {
  const made = `This computer finished ${countNoun(graded, 'grading job')}.`;
  if (!isDone) return `${made} Stopped. Other workers can pick up the remaining jobs right away.`;
  if (hasRefused) return `${made} There's nothing left that it can grade.`;
  if (graded > 0) return `${made} There's nothing left to do.`;
  return 'There was nothing to grade here. Start workers while `class grade` is running.';
}

/** The course's exercises, some of them with tests of the school's own. */
async function listExercises(assignment: string | undefined) {
  const catalog = readCatalog(courseRoot);
  if (!assignment) return catalog;
  const { exercises } = await readAssignment(readAssignmentFile(assignment), catalog);
  const own = new Map(exercises.map(({ exercise }) => [exercise.id, exercise]));
  return catalog.map((exercise) => own.get(exercise.id) ?? exercise);
}
