import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { publicFiles } from '../../exercises/index.ts';
import { replaceLearnerFile } from '../backups/backups.ts';
import {
  type CourseContents,
  installKitTypes,
  refreshWorkspace,
  type WorkspaceExercise,
} from '../create-workspace.ts';
import { unlessMissing, withDiskErrors } from '../disk/disk-errors.ts';
import { withLock } from '../disk/lock.ts';
import { replaceManagedFile } from '../disk/replace-file.ts';
import { learnerFile, savedStubPath, statePath, type Workspace } from '../workspace.ts';
import { chooseUpdateStep, type UpdateStep } from './update-plan.ts';

/** The planned or applied update of one exercise. */
export interface ExerciseUpdate {
  readonly exercise: WorkspaceExercise;
  readonly step: UpdateStep;
}

/** Returns what an update would do to each exercise, omitting those that are up to date. */
export function planUpdate(workspace: Workspace, contents: CourseContents): ExerciseUpdate[] {
  return contents.exercises
    .map((exercise) => ({ exercise, step: planStep(workspace, exercise) }))
    .filter(({ step }) => step.kind !== 'current');
}

/**
 * Updates an older workspace to the current stubs and types. Each learner's file is backed up
 * before it's replaced, and the saved stub is written last, so the next update completes an
 * interrupted one.
 */
export function updateWorkspace(workspace: Workspace, contents: CourseContents): ExerciseUpdate[] {
  const updates = planUpdate(workspace, contents);
  refreshWorkspace(workspace, contents);
  for (const update of updates) if (update.step.kind !== 'new') applyUpdate(workspace, update);
  withDiskErrors(workspace.dir, () =>
    withLock(statePath(workspace.dir, 'workspace.lock'), () =>
      installKitTypes(workspace.dir, contents.kitTypesDir),
    ),
  );
  return updates;
}

function planStep(workspace: Workspace, exercise: WorkspaceExercise): UpdateStep {
  const oldStub = readIfExists(savedStubPath(workspace, exercise));
  const newStub = readCurrentStub(exercise);
  // This runs on every startup, so skip reading the learner's file in the usual case of an
  // unchanged stub.
  const learnerText = oldStub === newStub ? null : readIfExists(learnerFile(workspace, exercise));
  return chooseUpdateStep({ oldStub, learnerText, newStub });
}

function applyUpdate(workspace: Workspace, { exercise, step }: ExerciseUpdate): void {
  const newStub = readCurrentStub(exercise);
  const text = step.kind === 'merged' ? step.text : step.kind === 'updated' ? newStub : null;
  if (text !== null) replaceLearnerFile(workspace, exercise, text, 'update');
  withDiskErrors(workspace.dir, () =>
    withLock(statePath(workspace.dir, 'workspace.lock'), () =>
      replaceManagedFile(savedStubPath(workspace, exercise), newStub),
    ),
  );
}

function readCurrentStub({ dir }: WorkspaceExercise): string {
  return readFileSync(join(dir, publicFiles.stub), 'utf8');
}

function readIfExists(path: string): string | null {
  return unlessMissing(() => readFileSync(path, 'utf8'), null);
}
