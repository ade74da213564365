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
import { type UpdateStep, updateStep } from './update-plan.ts';

/** What an update does, or did, with one exercise. */
export interface ExerciseUpdate {
  readonly exercise: WorkspaceExercise;
  readonly step: UpdateStep;
}

/** What an update would do, exercise by exercise; those that are current are left out. */
export function planUpdate(workspace: Workspace, contents: CourseContents): ExerciseUpdate[] {
  return contents.exercises
    .map((exercise) => ({ exercise, step: planStep(workspace, exercise) }))
    .filter(({ step }) => step.kind !== 'current');
}

/**
 * Brings the course's present stubs and types into a workspace that an older course made. The learner's file is kept
 * before it is replaced, and the stub is remembered last: an update that was interrupted is completed by the next one.
 */
export function updateWorkspace(workspace: Workspace, contents: CourseContents): ExerciseUpdate[] {
  const updates = planUpdate(workspace, contents);
  refreshWorkspace(workspace, contents);
  for (const update of updates) if (update.step.kind !== 'new') bring(workspace, update);
  withDiskErrors(workspace.dir, () =>
    withLock(statePath(workspace.dir, 'workspace.lock'), () =>
      installKitTypes(workspace.dir, contents.kitTypesDir),
    ),
  );
  return updates;
}

function planStep(workspace: Workspace, exercise: WorkspaceExercise): UpdateStep {
  const given = textOf(savedStubPath(workspace, exercise));
  const fresh = freshStub(exercise);
  // Each start of the course asks this, and nearly always no learner's file has to be read for it.
  const mine = given === fresh ? null : textOf(learnerFile(workspace, exercise));
  return updateStep({ given, mine, fresh });
}

function bring(workspace: Workspace, { exercise, step }: ExerciseUpdate): void {
  const fresh = freshStub(exercise);
  const text = step.kind === 'merged' ? step.text : step.kind === 'updated' ? fresh : null;
  if (text !== null) replaceLearnerFile(workspace, exercise, text, 'update');
  withDiskErrors(workspace.dir, () =>
    withLock(statePath(workspace.dir, 'workspace.lock'), () =>
      replaceManagedFile(savedStubPath(workspace, exercise), fresh),
    ),
  );
}

function freshStub({ dir }: WorkspaceExercise): string {
  return readFileSync(join(dir, publicFiles.stub), 'utf8');
}

function textOf(path: string): string | null {
  return unlessMissing(() => readFileSync(path, 'utf8'), null);
}
