import { randomUUID } from 'node:crypto';
import { cpSync, existsSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { publicFiles } from '../exercises/index.ts';
import { UsageError } from '../platform/index.ts';
import { t } from '../text/messages.ts';
import { findClonedWorkspace } from './cloned-workspace.ts';
import { createFile } from './disk/create-file.ts';
import { withDiskErrors } from './disk/disk-errors.ts';
import { withLock } from './disk/lock.ts';
import { chownRecursive, ensureOwnedDir, getOwnerForNewFile } from './disk/owner.ts';
import { replaceManagedFile } from './disk/replace-file.ts';
import { restoreFromMirror } from './state-mirror.ts';
import { areScaffoldFilesCurrent, upgradeScaffoldFiles } from './upgrade-scaffold-files.ts';
import {
  enclosingWorkspace,
  infoPath,
  learnerFile,
  savedStubPath,
  statePath,
  type Workspace,
} from './workspace.ts';
import { filesAddedLater, workspaceFiles } from './workspace-files.ts';
import { checkVersion, readWorkspaceInfo, serializeWorkspaceInfo } from './workspace-info.ts';
import { hasLauncher, writeLauncher } from './workspace-launcher.ts';

/** Everything that the course installs in a workspace. */
export interface CourseContents {
  readonly exercises: readonly WorkspaceExercise[];
  /** The directory with the type declarations for `course/kit`, including index.d.ts. */
  readonly kitTypesDir: string;
  readonly courseVersion: string;
  /** The absolute path of the course's entry script, which `npx course` runs in the workspace. */
  readonly program: string;
}

/** The fields of a catalog exercise that a workspace needs. */
export interface WorkspaceExercise {
  readonly id: string;
  /** The absolute path of the exercise's public directory, which contains stub.ts. */
  readonly dir: string;
  /** The learner's file, relative to the workspace, with forward slashes. */
  readonly file: string;
}

/**
 * The result of `createWorkspace`. File paths are relative to the workspace, with forward slashes.
 */
export interface CreatedWorkspace {
  readonly workspace: Workspace;
  readonly created: readonly string[];
  /** Files that already existed and were left unchanged. */
  readonly unchanged: readonly string[];
  /** The directory that lost progress was restored from, if any. */
  readonly progressFrom: string | null;
}

/**
 * Creates a workspace, the directory that a learner works in. Each exercise gets a file that starts
 * as its stub, and `.course/` holds a copy of that stub, the types for `course/kit` and other files
 * that the course manages.
 *
 * It never overwrites the learner's files, so it can also repair an incomplete or damaged
 * workspace. Throws UsageError if `dir` is a file, is inside another workspace, isn't writable or
 * belongs to a newer course version.
 */
export function createWorkspace(dir: string, contents: CourseContents): CreatedWorkspace {
  const path = resolve(dir);
  assertCourseFilesExist(contents);
  validateLocation(path);
  return withDiskErrors(path, () => {
    const isClone = findClonedWorkspace({ from: path, flag: path }) !== null;
    ensureOwnedDir(statePath(path));
    return withLock(statePath(path, 'workspace.lock'), () => {
      const progressFrom = isClone ? restoreFromMirror(path) : null;
      return { ...populateWorkspace(path, contents), progressFrom };
    });
  });
}

/**
 * Adds new exercises and types to a workspace created by an older course version. Doesn't restore
 * files that the learner deleted.
 */
export function refreshWorkspace(
  workspace: Workspace,
  contents: CourseContents,
): { created: string[] } {
  const missing = contents.exercises.filter(
    (exercise) => !existsSync(savedStubPath(workspace, exercise)),
  );
  const missingFiles = filesAddedLater.filter(
    (file) => !existsSync(savedStubPath(workspace, { file })),
  );
  const isUpToDate =
    hasLauncher(workspace.dir, contents.program) &&
    areScaffoldFilesCurrent(workspace.dir) &&
    workspace.courseVersion === contents.courseVersion &&
    existsSync(kitTypesPath(workspace.dir));
  if (isUpToDate && missing.length + missingFiles.length === 0) return { created: [] };
  assertCourseFilesExist(contents);
  return withDiskErrors(workspace.dir, () =>
    withLock(statePath(workspace.dir, 'workspace.lock'), () => {
      upgradeScaffoldFiles(workspace.dir);
      writeLauncher(workspace.dir, contents.program);
      installKitTypes(workspace.dir, contents.kitTypesDir);
      const created = missing
        .filter((exercise) => installStub(workspace, exercise))
        .map(({ file }) => file);
      for (const file of missingFiles) installFile(workspace, file);
      writeWorkspaceInfo(workspace.dir, contents.courseVersion);
      return { created };
    }),
  );
}

/**
 * Checks that the course's own files exist. Throws a plain Error, because no advice about the
 * workspace would help.
 */
function assertCourseFilesExist({ exercises, kitTypesDir }: CourseContents): void {
  const requiredPaths = [
    join(kitTypesDir, 'index.d.ts'),
    ...exercises.map(({ dir }) => join(dir, publicFiles.stub)),
  ];
  const missing = requiredPaths.find((path) => !existsSync(path));
  if (missing)
    throw new Error(
      `${missing} is missing: the course isn't built, or the installation is incomplete`,
    );
}

function validateLocation(dir: string): void {
  if (existsSync(dir) && !statSync(dir).isDirectory())
    throw new UsageError(
      t('{path} is a file.', { path: dir }),
      t('Pass a different name to `npx course init`, or move that file.'),
    );
  const state = statePath(dir);
  if (existsSync(state) && !statSync(state).isDirectory())
    throw new UsageError(
      t('{path} is a file.', { path: state }),
      t('Move it somewhere else. The course needs that name for its own directory.'),
    );
  const enclosing = enclosingWorkspace(dirname(dir));
  if (enclosing)
    throw new UsageError(
      t('{dir} would be inside the existing workspace {enclosing}.', { dir, enclosing }),
      t('Choose a directory outside it, or use that workspace.'),
    );
}

function populateWorkspace(
  dir: string,
  contents: CourseContents,
): Omit<CreatedWorkspace, 'progressFrom'> {
  const existing = readWorkspaceInfo(infoPath(dir));
  if (existing) checkVersion(dir, existing, contents.courseVersion);
  const workspace = {
    dir,
    id: existing?.id ?? randomUUID(),
    courseVersion: contents.courseVersion,
  };
  const isNew: Record<string, boolean> = {};
  for (const exercise of contents.exercises)
    isNew[exercise.file] = installStub(workspace, exercise);
  for (const file of Object.keys(workspaceFiles)) isNew[file] = installFile(workspace, file);
  writeLauncher(dir, contents.program);
  installKitTypes(dir, contents.kitTypesDir);
  rmSync(statePath(dir, 'tmp'), { recursive: true, force: true });
  writeWorkspaceInfo(dir, contents.courseVersion, workspace.id);
  const files = Object.keys(isNew);
  return {
    workspace,
    created: files.filter((file) => isNew[file]),
    unchanged: files.filter((file) => !isNew[file]),
  };
}

/**
 * Writes the learner's file, then saves a copy of the stub, which marks it as installed. If a saved
 * stub already exists, it's used instead of the current one.
 */
function installStub(workspace: Workspace, exercise: WorkspaceExercise): boolean {
  const savedStub = savedStubPath(workspace, exercise);
  const stub = readFileSync(
    existsSync(savedStub) ? savedStub : join(exercise.dir, publicFiles.stub),
  );
  const isNew = createIfMissing(workspace.dir, learnerFile(workspace, exercise), stub);
  createIfMissing(workspace.dir, savedStub, stub);
  return isNew;
}

/** Writes a file other than an exercise. One of `filesAddedLater` is also marked as installed. */
function installFile(workspace: Workspace, file: string): boolean {
  const text = workspaceFiles[file]!;
  const isNew = createIfMissing(workspace.dir, join(workspace.dir, file), text);
  if (filesAddedLater.includes(file))
    createIfMissing(workspace.dir, savedStubPath(workspace, { file }), text);
  return isNew;
}

function createIfMissing(dir: string, path: string, data: string | Uint8Array): boolean {
  return createFile(path, data, statePath(dir, 'tmp'));
}

function kitTypesPath(dir: string): string {
  return statePath(dir, 'types', 'index.d.ts');
}

/**
 * Installs the kit's types, replacing the whole directory because the course owns it. The caller
 * must hold the workspace lock.
 */
export function installKitTypes(dir: string, from: string): void {
  const [types, staging] = [statePath(dir, 'types'), statePath(dir, 'tmp', 'types')];
  rmSync(staging, { recursive: true, force: true });
  cpSync(from, staging, { recursive: true });
  chownRecursive(staging, getOwnerForNewFile(types));
  rmSync(types, { recursive: true, force: true });
  renameSync(staging, types);
}

function writeWorkspaceInfo(dir: string, courseVersion: string, id: string = randomUUID()): void {
  const existing = readWorkspaceInfo(infoPath(dir));
  if (existing?.courseVersion === courseVersion) return;
  replaceManagedFile(infoPath(dir), serializeWorkspaceInfo({ id, ...existing, courseVersion }));
}
