import { existsSync } from 'node:fs';
import { findOrigin } from '../../exercises/stub-updates/index.ts';
import {
  type CourseContents,
  refreshWorkspace,
  type WorkspaceExercise,
  withWorkspaceLock,
} from '../create-workspace.ts';
import { createFile } from '../disk/create-file.ts';
import { findNewFiles } from '../new-files.ts';
import {
  conflictPath,
  isTooLargeToLoad,
  listKnownStubs,
  readCurrentStub,
  readLearnerText,
  saveCurrentStubs,
} from '../saved-stub.ts';
import { replaceFiles } from '../versions/replace-files.ts';
import { statePath, type Workspace } from '../workspace.ts';
import { chooseUpdateStep, type UpdateStep } from './update-plan.ts';

/** The planned or applied update of one exercise. */
export interface ExerciseUpdate {
  readonly exercise: WorkspaceExercise;
  readonly step: UpdateStep;
  /** The stub that the learner's file came from, or null for a new exercise. */
  readonly oldStub: string | null;
}

/**
 * Returns what an update would do to each exercise. Omits those that are up to date, and conflicts
 * that an update has already reported.
 */
export function planUpdate(workspace: Workspace, { exercises }: CourseContents): ExerciseUpdate[] {
  const added = findNewFiles(workspace, exercises);
  return exercises.flatMap((exercise): ExerciseUpdate[] =>
    added.includes(exercise)
      ? [{ exercise, step: { kind: 'new' }, oldStub: null }]
      : planExercise(workspace, exercise),
  );
}

/**
 * Updates an older workspace to the current stubs, types and other generated files. Each learner's
 * file is backed up before it's replaced, and the next update completes an interrupted one.
 */
export function updateWorkspace(workspace: Workspace, contents: CourseContents): ExerciseUpdate[] {
  const updates = planUpdate(workspace, contents);
  refreshWorkspace(workspace, contents, { requested: true });
  for (const update of updates) applyUpdate(workspace, update);
  withWorkspaceLock(workspace.dir, () => saveCurrentStubs(workspace, contents.exercises));
  return updates;
}

function planExercise(workspace: Workspace, exercise: WorkspaceExercise): ExerciseUpdate[] {
  // A later update finds the file's stub from its content, once it's code again.
  if (isTooLargeToLoad(workspace, exercise)) return [];
  const newStub = readCurrentStub(exercise);
  const learnerText = readLearnerText(workspace, exercise);
  if (newStub === null || learnerText === newStub) return [];
  const oldStub = findOrigin(learnerText ?? '', listKnownStubs(workspace, exercise));
  const step = chooseUpdateStep({ oldStub, learnerText, newStub });
  const isReported = step.kind === 'left' && existsSync(conflictPath(workspace, exercise, oldStub));
  return step.kind === 'current' || isReported ? [] : [{ exercise, step, oldStub }];
}

function applyUpdate(workspace: Workspace, { exercise, step, oldStub }: ExerciseUpdate): void {
  const { dir } = workspace;
  if (step.kind === 'merged' || step.kind === 'updated') {
    const text = step.kind === 'merged' ? step.text : readCurrentStub(exercise)!;
    // There's nothing to ask, because a merge keeps the learner's edits and the stub's signatures.
    const files = new Map([[exercise.file, Buffer.from(text)]]);
    replaceFiles(workspace, { exercise, files, reason: 'update', expected: [exercise.file] });
  }
  if (step.kind === 'left')
    withWorkspaceLock(dir, () =>
      createFile(conflictPath(workspace, exercise, oldStub!), exercise.file, statePath(dir, 'tmp')),
    );
}
