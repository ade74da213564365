import { existsSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import {
  type Assignment,
  handInNote,
  readAssignment,
  readAssignmentFile,
} from '../../classroom/index.ts';
import type { Exercise } from '../../exercises/index.ts';
import { courseVersion, openGrader, type ResultRecord } from '../../grader/index.ts';
import {
  describeHandIn,
  findImports,
  findSignature,
  type HandInPart,
  isUntouched,
  type LearnerSession,
  learnerFile,
  makeZip,
  usualAssignment,
  type Workspace,
} from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { openSession } from '../session.ts';
import { printText } from '../terminal.ts';
import { gradeExercise } from './grade-exercise.ts';

interface HandInOptions {
  readonly assignment?: string;
  readonly from?: string;
  readonly out?: string;
  readonly workspace?: string;
}

/** Makes the one file to upload, after each exercise in it was graded once more, and says what is in it. */
export async function handIn(options: HandInOptions): Promise<ExitCode> {
  const session = await openSession(options.workspace);
  const { workspace } = session;
  const assignment = await findAssignment(session, options.assignment);
  const wanted = assignment?.exercises.map(({ exercise }) => exercise) ?? session.catalog;
  const begun = wanted.filter((exercise) => isBegun(workspace, exercise));
  if (begun.length === 0)
    throw new UsageError(
      `You haven't started any exercise${assignment ? ` from "${assignment.title}"` : ''} in ${workspace.dir}.`,
      assignment
        ? `The assignment covers ${wanted.map(({ id }) => id).join(', ')}.`
        : 'To get started, run: npx course launch',
    );
  const path = chooseTarget(options.out, `${nameFile(assignment)}.zip`);
  const from = await findSignature(workspace, options.from);
  const records = await gradeAll(session, begun);
  const parts: HandInPart[] = wanted
    .filter((exercise) => assignment || begun.includes(exercise))
    .map((exercise) => ({ exercise, record: records.get(exercise.id) ?? null }));
  const files = begun.map(({ file }) => file);
  const now = new Date();
  const text = describeHandIn({ assignment, from, parts, now, courseVersion });
  await makeZip(path, {
    root: workspace.dir,
    files: [...files, ...findImports(workspace.dir, files)],
    notes: { [handInNote]: text },
    now,
  });
  printText(`${text}\nUpload this file as is:\n  ${path}\n`);
  printText(
    `${from ? 'To change the name on it' : 'To add your name'}: npx course hand-in --from "NAME, ID"\n`,
  );
  return exitCode.success;
}

async function findAssignment(
  { workspace, catalog }: LearnerSession,
  given: string | undefined,
): Promise<Assignment | null> {
  const usual = join(workspace.dir, usualAssignment);
  const path = given ?? (existsSync(usual) ? usual : undefined);
  return path === undefined ? null : readAssignment(readAssignmentFile(path), catalog);
}

/** Where the archive goes: `out` is its path, or a folder for it. Throws UsageError where that folder is missing. */
function chooseTarget(out: string | undefined, name: string): string {
  const given = resolve(out ?? '.');
  const path = isFolder(given) || out?.endsWith('/') ? join(given, name) : given;
  if (isFolder(path))
    throw new UsageError(`${path} is a directory.`, 'Pass a different name to --out.');
  if (isFolder(dirname(path))) return path;
  throw new UsageError(
    `Can't write the archive, because the directory ${dirname(path)} doesn't exist.`,
    'Create it, or pass a different path to --out.',
  );
}

function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

function isBegun(workspace: Workspace, exercise: Exercise): boolean {
  return existsSync(learnerFile(workspace, exercise)) && !isUntouched(workspace, exercise);
}

async function gradeAll(
  session: LearnerSession,
  exercises: readonly Exercise[],
): Promise<ReadonlyMap<string, ResultRecord>> {
  const grader = await openGrader();
  const records = new Map<string, ResultRecord>();
  try {
    for (const exercise of exercises)
      records.set(exercise.id, await gradeExercise(grader, session, exercise));
  } finally {
    await grader.close();
  }
  return records;
}

/** `hand-in-week-1`, in letters that every system keeps. */
function nameFile(assignment: Assignment | null): string {
  const title = (assignment?.title ?? '')
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
  return ['hand-in', title].filter(Boolean).join('-');
}
