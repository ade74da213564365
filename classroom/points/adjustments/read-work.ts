import { realpathSync } from 'node:fs';
import { basename } from 'node:path';
import type { Exercise } from '../../../exercises/index.ts';
import type { LoadedAttempt } from '../../authors/attempts/class-submissions.ts';
import { describeAttemptProblems } from '../../authors/attempts/describe-attempt.ts';
import { describeOtherAssignment } from '../../authors/attempts/other-assignment.ts';
import { readUploads } from '../../authors/attempts/read-uploads.ts';
import { Answers } from '../../inputs/assignment/answers.ts';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import { listAssignable } from '../../inputs/assignment/project.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { fileExists } from '../../inputs/common/file-errors.ts';
import type { AttemptPart } from '../../uploads/unpacking/attempt.ts';
import { getEntryKind } from '../../uploads/unpacking/entry.ts';

export interface Storage {
  readonly trees: string;
  readonly catalog: readonly Exercise[];
}

const howToSeparate = 'Pass only the one that should count, or add each with its own time.';

/**
 * Reads the files and folders that arrived together as one upload, as if they were side by side in
 * a folder. Throws ClassInputError.
 */
export async function readWork(
  paths: readonly string[],
  rules: GradingRules,
  storage: Storage,
): Promise<LoadedAttempt> {
  const hasSeveral = paths.length > 1;
  const parts = paths.map((path) => toPart(path, hasSeveral));
  assertDistinctNames(paths);
  const { path } = parts[0]!.entry;
  const exercises = rules.exercises.map(({ id }) => id);
  const { combined, uploads } = await readUploads(
    { path, parts },
    { ...storage, dir: path, answers: new Answers() },
    exercises,
  );
  const { contents, matches } = combined;
  const name = parts.map(({ entry }) => entry.name).join(', ');
  if (contents.forbidden)
    throw new ClassInputError(
      `Can't add "${name}": ${contents.problem}.`,
      `${contents.forbidden.fix}, then run the same command again.`,
    );
  if (hasSeveral) {
    for (const id of exercises) assertOneVersion(combined, id);
  }
  const problems = describeAttemptProblems(combined, exercises);
  if (parts.some(({ file }) => contents.skippedFiles.includes(file)))
    problems.unshift(...contents.remarks.map((remark) => `${remark}.`));
  if (!hasSeveral && uploads.length > 1) problems.push('It contains several versions of the work.');
  if (problems.length === 0 && exercises.some((id) => matches.files.has(id)))
    return hasSeveral ? { ...combined, name, kind: 'folder' } : combined;
  const assigned = listAssignable(storage.catalog).filter(({ id }) => exercises.includes(id));
  problems.unshift(...describeOtherAssignment([combined], rules.title, assigned));
  throw new ClassInputError(
    `Can't add "${name}": ${problems.join(' ') || "it has none of the assignment's exercises."}`,
    "Pass zip files or folders with the student's work, or .ts files named after their exercises.",
  );
}

function toPart(given: string, hasSeveral: boolean): AttemptPart {
  if (!fileExists(given))
    throw new ClassInputError(`There is no file or folder ${given}.`, 'Check the path.');
  const path = realpathSync(given);
  const name = basename(given);
  const entry = { name, stem: name, path, kind: getEntryKind(path, name), modifiedMs: 0 };
  return { entry, file: hasSeveral ? name : '' };
}

function assertDistinctNames(paths: readonly string[]): void {
  for (const [first, second] of Map.groupBy(paths, (path) =>
    basename(path).toLowerCase(),
  ).values()) {
    if (second)
      throw new ClassInputError(
        `Can't add both ${first} and ${second}, because they have the same name.`,
        howToSeparate,
      );
  }
}

/** Identical copies and unchanged stubs aren't versions. */
function assertOneVersion({ matches }: LoadedAttempt, exercise: string): void {
  const { files, ambiguous, duplicates } = matches;
  const [first, second] = [files, ambiguous, duplicates].flatMap((map) => map.get(exercise) ?? []);
  if (second)
    throw new ClassInputError(
      `Can't add both "${first}" and "${second}", because they're different solutions to ${exercise}.`,
      howToSeparate,
    );
}
