import { join } from 'node:path';
import type { Exercise } from '../exercises/index.ts';
import { courseRoot, courseVersion, kitTypes } from '../grader/index.ts';
import { UsageError } from '../platform/index.ts';
import { findClonedWorkspace } from './cloned-workspace.ts';
import { type CourseContents, createWorkspace, freshenWorkspace } from './create-workspace.ts';
import type { CourseOutline } from './outline/course-outline.ts';
import { currentExercise, type Outline } from './outline/outline.ts';
import { openProgress, type ProgressFile } from './progress/progress.ts';
import { tryFindWorkspace, type Workspace, type WorkspaceSearch } from './workspace.ts';

/** A learner at work: their workspace, their progress, and what the course has. */
export interface LearnerSession {
  readonly workspace: Workspace;
  readonly progress: ProgressFile;
  readonly catalog: readonly Exercise[];
  readonly outline: Outline;
  readonly news: SessionNews;
}

/** What the learner should know when the session opens. */
export interface SessionNews {
  /** Files of exercises that are new in the course; they were put into the workspace. */
  readonly created: readonly string[];
  /** Trouble with the progress file, and what was done about it. */
  readonly notice: string | null;
}

/** What a workspace is made from. */
export function courseContents(exercises: readonly Exercise[]): CourseContents {
  const program = join(courseRoot, 'dist', 'course.js');
  return { exercises, kitTypesDir: kitTypes, courseVersion, program };
}

/** A workspace that came without `.course/`, and is complete again. */
export interface CompletedClone {
  readonly workspace: Workspace;
  /** What has become of the learner's progress. */
  readonly progressNews: string;
}

/** Completes a workspace that came by `git clone`; nothing of the learner's is overwritten. Null where none has to be. */
export function completeClone(
  search: WorkspaceSearch,
  readExercises: () => readonly Exercise[],
): CompletedClone | null {
  const dir = findClonedWorkspace(search);
  if (dir === null || (search.flag === undefined && tryFindWorkspace(search))) return null;
  const { workspace, progressFrom } = createWorkspace(dir, courseContents(readExercises()));
  const progressNews = progressFrom
    ? `Restored your progress from the copy in ${progressFrom}.`
    : "Progress isn't stored in git. Run `npx course grade --all` to get credit for what you've solved.";
  return { workspace, progressNews };
}

/**
 * A session for a course that has been read and a workspace that has been found; its news are the caller's to say. `known` is one
 * that there is already.
 */
export function sessionWith(
  { catalog, outline }: CourseOutline,
  workspace: Workspace,
  known: string | null = null,
): LearnerSession {
  const { created } = freshenWorkspace(workspace, courseContents(catalog));
  const progress = openProgress(workspace);
  progress.read();
  const news = { created, notice: progress.takeNotice() ?? known };
  return { workspace, progress, catalog, outline, news };
}

/** The exercise that the learner is at. Throws UsageError when all have passed. */
export function findCurrentExercise({ outline, progress }: LearnerSession): Exercise {
  const current = currentExercise(outline, progress.read());
  if (current) return current;
  throw new UsageError(
    "You've passed every exercise, so there's no current one.",
    'Specify an exercise. Run "npx course list" to see them.',
  );
}
