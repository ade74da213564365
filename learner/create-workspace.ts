import { randomUUID } from 'node:crypto';
import { cpSync, existsSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { publicFiles } from '../exercises/index.ts';
import { UsageError } from '../platform/index.ts';
import { t } from '../text/messages.ts';
import { hasWorkspaceFiles } from './cloned-workspace.ts';
import { withDiskErrors } from './disk/disk-errors.ts';
import { withLock } from './disk/lock.ts';
import { chownRecursive, ensureOwnedDir, getOwnerForNewFile } from './disk/owner.ts';
import { replaceManagedFile } from './disk/replace-file.ts';
import { readIfExists } from './disk/try-read.ts';
import { listTrackedFiles } from './git.ts';
import { kitFile } from './launcher-script.ts';
import { linkLocalPackage } from './link-local-package.ts';
import { readLabel } from './mirror/mirror-store.ts';
import { detachMirror } from './mirror/sync-mirror.ts';
import {
  type CourseFile,
  findNewFiles,
  installFile,
  isMarkedInstalled,
  markInstalled,
  selectPermanent,
} from './new-files.ts';
import {
  type KitSource,
  listOutdatedScaffoldFiles,
  upgradeScaffoldFiles,
} from './upgrade-scaffold-files.ts';
import {
  enclosingWorkspace,
  infoPath,
  isWorkspace,
  statePath,
  type Workspace,
} from './workspace.ts';
import { filesAddedLater, workspaceFiles } from './workspace-files.ts';
import { checkVersion, readWorkspaceInfo, serializeWorkspaceInfo } from './workspace-info.ts';
import { isProgramRecorded, prepareNpx, recordProgram } from './workspace-launcher.ts';

/** Everything that the course installs in a workspace. */
export interface CourseContents extends KitSource {
  readonly exercises: readonly WorkspaceExercise[];
  /** The directory with the type declarations for `course/kit`, including index.d.ts. */
  readonly kitTypesDir: string;
  /** Identifies the build, because `git pull` can change the types without changing the version. */
  readonly buildId?: string | undefined;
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
  /** Files that already existed and were brought up to date, keeping the learner's edits. */
  readonly upgraded: readonly string[];
}

interface WriteOptions {
  /**
   * Whether the learner asked for this. If not, nothing outside `.course/` changes in a workspace
   * that git tracks. Git rejects a pull that would overwrite a modified or untracked file, even
   * with the same content, and another computer may have pushed that very change.
   */
  readonly requested: boolean;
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
export function createWorkspace(
  dir: string,
  contents: CourseContents,
  { requested }: WriteOptions = { requested: true },
): CreatedWorkspace {
  const path = resolve(dir);
  assertCourseFilesExist(contents);
  validateLocation(path);
  return withDiskErrors(path, () => {
    const isNew = !isWorkspace(path) && !hasWorkspaceFiles(path) && !readLabel(statePath(path));
    ensureOwnedDir(statePath(path));
    return withLock(statePath(path, 'workspace.lock'), () => {
      if (isNew) detachMirror(path);
      return populateWorkspace(path, contents, requested);
    });
  });
}

/**
 * Adds new exercises and types to a workspace created by an older course version. Doesn't restore
 * files that the learner deleted. `needsUpdate` is set if it left something for `course update`.
 */
export function refreshWorkspace(
  workspace: Workspace,
  contents: CourseContents,
  { requested }: WriteOptions = { requested: false },
): { created: string[]; needsUpdate?: true } {
  const { dir } = workspace;
  const unmarked = listUnmarkedFiles(workspace, contents);
  const added = findNewFiles(workspace, unmarked);
  const isBehind = added.length > 0 || listOutdatedScaffoldFiles(workspace, contents).length > 0;
  const isStateCurrent =
    isProgramRecorded(statePath(dir), contents.program) &&
    workspace.courseVersion === contents.courseVersion &&
    hasKitTypes(dir, contents);
  const writesFiles = requested || ((isBehind || !isStateCurrent) && !isTracked(dir));
  const created = writesFiles ? contents.exercises.filter((each) => added.includes(each)) : [];
  const present = unmarked.filter((each) => !added.includes(each));
  if (writesFiles || !isStateCurrent || selectPermanent(dir, present).length > 0) {
    assertCourseFilesExist(contents);
    withWorkspaceLock(dir, () => {
      if (writesFiles) {
        upgradeScaffoldFiles(workspace, contents);
        for (const file of added) installFile(workspace, file);
      }
      writeState(workspace, contents);
      writeWorkspaceInfo(dir, contents.courseVersion, workspace.id);
    });
  }
  prepareNpx(dir, contents.program);
  linkLocalPackage(dir);
  if (isBehind && !writesFiles) return { created: [], needsUpdate: true };
  return { created: created.map(({ file }) => file) };
}

/** Adds a new exercise that's waiting for `course update`, because the learner wants it now. */
export function installIfNew(workspace: Workspace, exercise: WorkspaceExercise): void {
  if (findNewFiles(workspace, [exercise]).length === 0) return;
  withWorkspaceLock(workspace.dir, () => installFile(workspace, exercise));
}

/** Runs `action` while holding the workspace lock. Disk errors become UsageErrors. */
export function withWorkspaceLock<T>(dir: string, action: () => T): T {
  return withDiskErrors(dir, () => withLock(statePath(dir, 'workspace.lock'), action));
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
  requested: boolean,
): CreatedWorkspace {
  const existing = readWorkspaceInfo(infoPath(dir));
  if (existing) checkVersion(dir, existing, contents.courseVersion);
  const workspace = {
    dir,
    id: existing?.id ?? randomUUID(),
    courseVersion: contents.courseVersion,
  };
  const isNew: Record<string, boolean> = {};
  let upgraded: string[] = [];
  if (requested || !isTracked(dir)) {
    const scaffold = Object.keys(workspaceFiles).map((file) => ({ file }));
    for (const each of [...contents.exercises, ...scaffold])
      isNew[each.file] = installFile(workspace, each);
    upgraded = upgradeScaffoldFiles(workspace, contents).filter((file) => file !== kitFile);
  }
  writeState(workspace, contents);
  rmSync(statePath(dir, 'tmp'), { recursive: true, force: true });
  writeWorkspaceInfo(dir, contents.courseVersion, workspace.id);
  prepareNpx(dir, contents.program);
  linkLocalPackage(dir);
  const files = Object.keys(isNew);
  return {
    workspace,
    created: files.filter((file) => isNew[file]),
    unchanged: files.filter((file) => !isNew[file] && !upgraded.includes(file)),
    upgraded,
  };
}

/** Updates the generated files in `.course/`. The caller must hold the workspace lock. */
function writeState(workspace: Workspace, contents: CourseContents): void {
  const { dir } = workspace;
  installKitTypes(dir, contents);
  for (const file of selectPermanent(dir, listUnmarkedFiles(workspace, contents)))
    markInstalled(workspace, file);
  recordProgram(statePath(dir), contents.program);
}

function listUnmarkedFiles(workspace: Workspace, { exercises }: CourseContents): CourseFile[] {
  return [...exercises, ...filesAddedLater].filter((file) => !isMarkedInstalled(workspace, file));
}

/** Returns whether git tracks the workspace. If git can't tell, assumes that it does. */
function isTracked(dir: string): boolean {
  return listTrackedFiles(dir)?.length !== 0;
}

function hasKitTypes(dir: string, { buildId = '' }: CourseContents): boolean {
  const types = statePath(dir, 'types');
  return existsSync(join(types, 'index.d.ts')) && readIfExists(join(types, 'build-id')) === buildId;
}

/**
 * Installs the kit's types, replacing the whole directory because the course owns it. The caller
 * must hold the workspace lock.
 */
function installKitTypes(dir: string, { kitTypesDir, buildId = '' }: CourseContents): void {
  const types = statePath(dir, 'types');
  const staging = statePath(dir, 'tmp', 'types');
  rmSync(staging, { recursive: true, force: true });
  cpSync(kitTypesDir, staging, { recursive: true });
  writeFileSync(join(staging, 'build-id'), buildId);
  chownRecursive(staging, getOwnerForNewFile(types));
  rmSync(types, { recursive: true, force: true });
  renameSync(staging, types);
}

function writeWorkspaceInfo(dir: string, courseVersion: string, id: string): void {
  const existing = readWorkspaceInfo(infoPath(dir));
  if (existing?.courseVersion === courseVersion) return;
  replaceManagedFile(infoPath(dir), serializeWorkspaceInfo({ id, ...existing, courseVersion }));
}
