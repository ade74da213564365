import { existsSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import {
  type Assignment,
  formatGradingInputs,
  formatScores,
  type GoalReport,
  graderVersion,
  handInFileName,
  isProject,
  readAssignment,
  readAssignmentFile,
  rememberedSignatureLine,
} from '../../classroom/index.ts';
import { readGoals } from '../../cluster/index.ts';
import type { Exercise } from '../../exercises/index.ts';
import {
  courseRoot,
  courseVersion,
  hashSolution,
  openSourceTree,
  projectDir,
  type ResultRecord,
  readSources,
} from '../../grader/index.ts';
import {
  collectProject,
  describeHandIn,
  describeLostPasses,
  findAssignments,
  type HandInPart,
  hasPassed,
  isReached,
  isStarted,
  isTooLargeToLoad,
  keepBetterArchive,
  type LearnerSession,
  resolveSubmitterName,
  warnOfLatePenalty,
  writeZip,
} from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { joinItems, t } from '../../text/messages.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { askIfAttended } from '../prompt.ts';
import { openSession } from '../session.ts';
import { printText } from '../terminal.ts';
import { withGrader } from '../with-grader.ts';
import { gradeExercise } from './grade-exercise.ts';

interface HandInOptions {
  readonly assignment?: string;
  readonly from?: string;
  readonly out?: string;
  readonly workspace?: string;
}

/**
 * Regrades the started exercises, packs them into a single zip file to submit, and prints a summary
 * of its contents.
 */
export async function handIn(options: HandInOptions): Promise<ExitCode> {
  const session = await openSession(options.workspace);
  const { workspace } = session;
  const { dir } = workspace;
  const assignment = await findAssignment(session, options.assignment);
  const assigned = assignment?.exercises.map(({ exercise }) => exercise) ?? session.catalog;
  const exercises = assigned.filter((exercise) => !isProject(exercise));
  const project = assigned.some(isProject) ? collectProject(dir) : undefined;
  if (!assignment && collectProject(dir).isStarted)
    printText(
      `${t("{dir} is only handed in for an assignment that lists it. Save your teacher's file in the workspace.", { dir: `${projectDir}/` })}\n\n`,
    );
  const started = exercises.filter((exercise) => isStarted(workspace, exercise));
  if (started.length === 0 && !project?.isStarted && assigned.length > 0)
    throw new UsageError(
      assignment
        ? t('You haven\'t started any exercise from "{title}" in {dir}.', {
            title: assignment.title,
            dir,
          })
        : t("You haven't started any exercise in {dir}.", { dir }),
      warnOfLostPasses(session, exercises, new Map()) ??
        (assignment
          ? t('The assignment covers {ids}.', { ids: joinItems(assigned.map(({ id }) => id)) })
          : t('To get started, run: npx course launch')),
    );
  const path = resolveArchivePath(options.out, `${getArchiveName(assignment)}.zip`);
  const { from, isRemembered } = await resolveSubmitterName(
    workspace,
    assignment,
    options.from,
    askIfAttended,
  );
  // Hash first, so that a save during the grading shows up as a change.
  const tree = openSourceTree(dir);
  const hashes = new Map(started.map(({ id, file }) => [id, hashSolution(tree, file)]));
  const records = await gradeAll(session, started);
  // A huge file could get the whole archive rejected, and the other exercises with it.
  const included = started.filter((exercise) => !isTooLargeToLoad(workspace, exercise));
  const parts: HandInPart[] = exercises
    .filter((exercise) => assignment || started.includes(exercise))
    .map((exercise) => ({
      exercise,
      record: records.get(exercise.id) ?? null,
      isIncluded: included.includes(exercise),
    }));
  const files = included.flatMap(({ file }) => [file, ...readSources(dir, file).keys()]);
  if (project?.isStarted) files.push(...project.files);
  const now = new Date();
  const goals = reportGoals(session, assignment?.goals ?? []);
  const { text, translation, scores } = describeHandIn({
    assignment,
    from,
    parts,
    project,
    goals,
    now,
    courseVersion,
  });
  const warning = await keepBetterArchive(path, scores, from);
  const note = [
    text,
    describeInputs(records, hashes),
    formatScores(scores),
    ...(isRemembered ? [rememberedSignatureLine] : []),
  ];
  await writeZip(path, {
    root: dir,
    files: [...new Set(files)],
    notes: { [handInFileName]: `${note.join('\n')}\n` },
    now,
  });
  printText(`${translation}\n`);
  if (goals.reached.length + goals.notReached.length > 0)
    printText(
      `${t('The archive tells your teacher which of these goals you reached. They earn no points.')}\n`,
    );
  printText(`${t('Upload this file as is:')}\n  ${path}\n`);
  printSignature(from, isRemembered);
  const lateWarning = assignment && warnOfLatePenalty(assignment, now);
  for (const each of [warning, warnOfLostPasses(session, exercises, records), lateWarning]) {
    if (each) printText(`\n${each}\n`);
  }
  return exitCode.success;
}

function printSignature(from: string, isRemembered: boolean): void {
  if (isRemembered)
    printText(t('The archive is signed "{from}", as saved from an earlier hand-in.\n', { from }));
  else if (from) printText(t('The archive is signed "{from}".\n', { from }));
  printText(
    from
      ? t('To change the name on it: npx course hand-in --from "NAME, ID"\n')
      : t('To add your name: npx course hand-in --from "NAME, ID"\n'),
  );
  printText(t("In a team, pass every member's name to --from, again for each assignment.\n"));
}

function describeInputs(
  records: ReadonlyMap<string, ResultRecord>,
  hashes: ReadonlyMap<string, string>,
): string {
  return Array.from(records, ([id, { submission, suite, seed }]) =>
    formatGradingInputs(submission.file, {
      submission: hashes.get(id)!,
      suite: suite.hash,
      seed,
      version: graderVersion,
    }),
  ).join('\n');
}

/** Covers only the assigned goals, and leaves out any that this version of the course lacks. */
function reportGoals({ progress }: LearnerSession, assigned: readonly string[]): GoalReport {
  const known = assigned.length > 0 ? readGoals(courseRoot).map(({ name }) => name) : [];
  const names = assigned.filter((name) => known.includes(name));
  const history = progress.read();
  const reached = names.filter((name) => isReached({ name }, history));
  return { reached, notReached: names.filter((name) => !reached.includes(name)) };
}

/** An earlier archive can't reveal every loss, because it may be gone too, or never have existed. */
function warnOfLostPasses(
  { workspace, progress }: LearnerSession,
  exercises: readonly Exercise[],
  records: ReadonlyMap<string, ResultRecord>,
): string | null {
  const history = progress.read();
  const lost = exercises.filter(
    ({ id }) => hasPassed(history, id) && records.get(id)?.status !== 'passed',
  );
  return describeLostPasses(workspace, lost);
}

async function findAssignment(
  { workspace, catalog, outline }: LearnerSession,
  explicitPath: string | undefined,
): Promise<Assignment | null> {
  if (explicitPath !== undefined) {
    // The map names the file in the workspace, which may not be the current directory.
    const path = [explicitPath, join(workspace.dir, explicitPath)].find((one) => existsSync(one));
    return readAssignment(await readAssignmentFile(path ?? explicitPath), catalog);
  }
  const { chosen, invalid } = await findAssignments(workspace.dir, catalog, Date.now());
  // A file with another name may not be an assignment at all, so it only causes a warning.
  const damaged = invalid.find(({ name }) => name === 'assignment.json');
  if (!chosen && damaged) throw damaged.error;
  if (outline.assignmentError) printText(`${outline.assignmentError}\n`);
  if (outline.assignmentChoice)
    printText(
      `${outline.assignmentChoice}\n${t('To submit another one, pass --assignment FILE.')}\n\n`,
    );
  return chosen?.assignment ?? null;
}

/**
 * Returns the archive's path. `out` may name the file or its directory. Throws UsageError if the
 * directory doesn't exist.
 */
function resolveArchivePath(out: string | undefined, name: string): string {
  const outPath = resolve(out ?? '.');
  const path = isFolder(outPath) || out?.endsWith('/') ? join(outPath, name) : outPath;
  if (isFolder(path))
    throw new UsageError(
      t('{path} is a directory.', { path }),
      t('Pass a different name to --out.'),
    );
  if (isFolder(dirname(path))) return path;
  throw new UsageError(
    t("Can't write the archive, because the directory {dir} doesn't exist.", {
      dir: dirname(path),
    }),
    t('Create it, or pass a different path to --out.'),
  );
}

function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

async function gradeAll(
  session: LearnerSession,
  exercises: readonly Exercise[],
): Promise<ReadonlyMap<string, ResultRecord>> {
  const records = new Map<string, ResultRecord>();
  await withGrader(async (grader) => {
    for (const exercise of exercises)
      records.set(exercise.id, await gradeExercise(grader, session, exercise));
  });
  return records;
}

/** Returns a portable base name for the archive, such as `hand-in-week-1`. */
function getArchiveName(assignment: Assignment | null): string {
  const title = (assignment?.title ?? '')
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
  return ['hand-in', title].filter(Boolean).join('-');
}
