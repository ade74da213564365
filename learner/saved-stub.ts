// Git, `undo` and the learner can put any version of a file in the workspace, so the stub that it
// came from is derived from its content. The copy in `.course/stubs/` is only the first candidate.
import { createHash } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { publicFiles } from '../exercises/index.ts';
import {
  addStubVersion,
  countStudentLines,
  findEqualStub,
  findOrigin,
  listStubVersions,
  readStubHistory,
  serializeStubHistory,
  stubHistoryFile,
} from '../exercises/stub-updates/index.ts';
import { maxLoadedBytes } from '../grader/index.ts';
import { UsageError } from '../platform/index.ts';
import { t } from '../text/messages.ts';
import { unlessMissing } from './disk/disk-errors.ts';
import { replaceManagedFile } from './disk/replace-file.ts';
import { readIfExists } from './disk/try-read.ts';
import { learnerFile, savedStubPath, statePath, type Workspace } from './workspace.ts';

/** A longer file isn't a solution, and would take too long to compare. */
const maxComparedLength = 1_000_000;

interface ExerciseFile {
  readonly file: string;
  /** The exercise's public directory. Without it, only the workspace's own stubs are known. */
  readonly dir?: string;
}

/** Returns whether the learner's file is too large to load into memory. */
export function isTooLargeToLoad(workspace: Workspace, exercise: ExerciseFile): boolean {
  return unlessMissing(() => statSync(learnerFile(workspace, exercise)).size, 0) > maxLoadedBytes;
}

/** Reads the learner's file. Returns null if it's missing, or too large to load. */
export function readLearnerText(workspace: Workspace, exercise: ExerciseFile): string | null {
  if (isTooLargeToLoad(workspace, exercise)) return null;
  return readIfExists(learnerFile(workspace, exercise));
}

/**
 * Reads the baseline for `diff` and `reset`: the stub that the learner's file came from. It's the
 * current stub if the file is missing, or if an update left the learner to merge that stub by hand.
 * Throws UsageError if no stub is known.
 */
export function readSavedStub(
  workspace: Workspace,
  exercise: ExerciseFile & { readonly id: string },
): Buffer {
  const stubs = listKnownStubs(workspace, exercise);
  const current = readCurrentStub(exercise) ?? stubs[0];
  if (current === undefined)
    throw new UsageError(
      t('The stub for {id} is missing from the workspace {dir}.', {
        id: exercise.id,
        dir: workspace.dir,
      }),
      t("Run `npx course init '{dir}'` to restore missing files. It won't overwrite anything.", {
        dir: workspace.dir,
      }),
    );
  const text = readLearnerText(workspace, exercise);
  if (text === null || text.length > maxComparedLength) return Buffer.from(current);
  const origin = findOrigin(text, stubs);
  const isLeft =
    existsSync(conflictPath(workspace, exercise, origin)) && !findEqualStub(text, [origin]);
  return Buffer.from(isLeft ? current : origin);
}

/** Counts the lines that the learner added to the stub or changed. Null if the file is missing or huge. */
export function countOwnLines(workspace: Workspace, exercise: ExerciseFile): number | null {
  const text = readLearnerText(workspace, exercise);
  if (text === null || text.length > maxComparedLength) return null;
  return countStudentLines(findOrigin(text, listKnownStubs(workspace, exercise)), text);
}

/** Returns whether the learner's file equals any version of its stub, ignoring formatting. */
export function isUntouched(workspace: Workspace, exercise: ExerciseFile): boolean {
  const text = readLearnerText(workspace, exercise);
  return text !== null && isStub(workspace, exercise, text);
}

/** Returns whether the exercise's file exists and is more than the stub. */
export function isStarted(workspace: Workspace, exercise: ExerciseFile): boolean {
  return existsSync(learnerFile(workspace, exercise)) && !isUntouched(workspace, exercise);
}

/** Returns whether `text` equals any version of the exercise's stub, ignoring formatting. */
export function isStub(workspace: Workspace, exercise: ExerciseFile, text: string): boolean {
  if (text === readCurrentStub(exercise)) return true;
  return findEqualStub(text, listKnownStubs(workspace, exercise)) !== undefined;
}

/** Lists every version of a stub that the workspace or the course knows, the most likely first. */
export function listKnownStubs(workspace: Workspace, exercise: ExerciseFile): string[] {
  const stubs = [
    readIfExists(savedStubPath(workspace, exercise)),
    readCurrentStub(exercise),
    ...listStubVersions(readStubHistory(statePath(workspace.dir, stubHistoryFile)), exercise.file),
    ...listReleasedStubs(exercise),
  ];
  return [...new Set(stubs)].filter((stub) => stub !== null);
}

function listReleasedStubs({ dir, file }: ExerciseFile): string[] {
  return dir ? listStubVersions(readStubHistory(join(dir, '..', '..', stubHistoryFile)), file) : [];
}

/** Returns whether the stub has changed since this workspace installed or last updated it. */
export function hasNewerStub(workspace: Workspace, exercise: ExerciseFile): boolean {
  const saved = readIfExists(savedStubPath(workspace, exercise));
  return saved !== null && saved !== readCurrentStub(exercise);
}

/**
 * Replaces the saved stubs with the current ones. The old ones move to the workspace's history,
 * because the site, or a school's fork, may not have them. The caller must hold the workspace lock.
 */
export function saveCurrentStubs(workspace: Workspace, exercises: readonly ExerciseFile[]): void {
  const changed = exercises.filter((exercise) => hasNewerStub(workspace, exercise));
  if (changed.length === 0) return;
  const path = statePath(workspace.dir, stubHistoryFile);
  let history = readStubHistory(path);
  for (const { file } of changed)
    history = addStubVersion(history, file, readIfExists(savedStubPath(workspace, { file }))!);
  replaceManagedFile(path, serializeStubHistory(history));
  for (const exercise of changed)
    replaceManagedFile(savedStubPath(workspace, exercise), readCurrentStub(exercise)!);
}

/**
 * Returns the path of a marker that exists once `update` has reported that it can't take this file
 * from `origin` to the current stub.
 */
export function conflictPath(workspace: Workspace, exercise: ExerciseFile, origin: string): string {
  const key = JSON.stringify([exercise.file, origin, readCurrentStub(exercise)]);
  return statePath(workspace.dir, 'conflicts', createHash('sha256').update(key).digest('hex'));
}

export function readCurrentStub({ dir }: ExerciseFile): string | null {
  return dir === undefined ? null : readIfExists(join(dir, publicFiles.stub));
}
