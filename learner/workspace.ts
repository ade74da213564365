import { accessSync, constants, existsSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { quoteWord, UsageError } from '../platform/index.ts';
import { onDisk } from './disk/disk-trouble.ts';
import { checkVersion, readInfo } from './workspace-info.ts';

/** The learner's folder, found and fit for use. Nothing in it says where it lies, so it can be moved. */
export interface Workspace {
  /** Absolute. */
  readonly dir: string;
  readonly id: string;
  /** The course that made it or freshened it last. */
  readonly courseVersion: string;
}

/** Where to look for a workspace. */
export interface WorkspaceSearch {
  /** The folder one is in, absolute. */
  readonly from: string;
  /** What `--workspace` said. */
  readonly flag?: string | undefined;
  /** With it, a workspace of a newer course is refused. */
  readonly courseVersion?: string;
}

/** The folder, below the workspace, with all that is not the learner's own text. */
export const stateFolder = '.course';

/** Name of the workspace that `course init` makes when it is given none. */
export const defaultWorkspace = 'my-cluster';

/** A path below `.course/`, absolute. */
export function statePath(dir: string, ...parts: string[]): string {
  return join(dir, stateFolder, ...parts);
}

/** The learner's file of an exercise, absolute. */
export function learnerFile(workspace: Workspace, exercise: { readonly file: string }): string {
  return join(workspace.dir, ...exercise.file.split('/'));
}

/** The stub as it was given to the learner, absolute: what diff, reset and update compare with. */
export function givenStub(workspace: Workspace, exercise: { readonly file: string }): string {
  return statePath(workspace.dir, 'stubs', ...exercise.file.split('/'));
}

/** Throws UsageError when the learner's file of an exercise is not there. */
export function checkLearnerFile(
  workspace: Workspace,
  exercise: { readonly id: string; readonly file: string },
): void {
  if (existsSync(learnerFile(workspace, exercise))) return;
  throw new UsageError(
    `${exercise.file} is missing from ${workspace.dir}.`,
    `Run \`npx course reset ${exercise.id}\` to recreate the stub, or \`npx course undo\` to restore a file that a reset replaced.`,
  );
}

/**
 * Finds the workspace: the one named by `--workspace`, else the nearest folder upward with `.course/`, else `./my-cluster`.
 * Throws UsageError when there is none, or when it is half made, cannot be written to, or belongs to a newer course.
 */
export function findWorkspace(search: WorkspaceSearch): Workspace {
  const found = tryFindWorkspace(search);
  if (found) return found;
  throw new UsageError(
    `No workspace found in ${search.from}, its parent directories, or its ${defaultWorkspace}/ subdirectory.`,
    'Run `npx course init` to create one here. If you already have one, go there or pass --workspace DIR.',
  );
}

/** The same, but null where nothing was named and nothing found: the time to offer `course init`. */
export function tryFindWorkspace(search: WorkspaceSearch): Workspace | null {
  if (search.flag !== undefined) return openNamed(resolve(search.from, search.flag), search);
  const candidates = [
    ...listFoldersUpward(search.from),
    join(search.from, defaultWorkspace),
  ].filter((dir) => isFolder(statePath(dir)));
  // A folder `.course` of something else, in the home folder say, must not hide a real workspace.
  const whole = candidates.find((dir) => existsSync(infoPath(dir)));
  const dir = whole ?? candidates[0];
  return dir === undefined ? null : openWorkspace(dir, search);
}

/** The whole workspace that a folder lies in or is. */
export function enclosingWorkspace(from: string): string | undefined {
  return listFoldersUpward(from).find((dir) => existsSync(infoPath(dir)));
}

/** Path of the file that is written last when a workspace is made. */
export function infoPath(dir: string): string {
  return statePath(dir, 'workspace.json');
}

function openNamed(dir: string, search: WorkspaceSearch): Workspace {
  if (!existsSync(dir))
    throw new UsageError(
      `The directory ${dir} doesn't exist.`,
      `Did you move it? To create a new workspace, run \`npx course init ${quotePath(dir, search.from)}\`.`,
    );
  if (!isFolder(dir))
    throw new UsageError(
      `${dir} is a file, not a workspace.`,
      'Point --workspace to the directory that `npx course init` created.',
    );
  if (!isFolder(statePath(dir)))
    throw new UsageError(
      `${dir} isn't a workspace: it has no ${stateFolder}/ directory.`,
      `Run \`npx course init ${quotePath(dir, search.from)}\` to turn it into one. It won't overwrite anything.`,
    );
  return openWorkspace(dir, search);
}

function openWorkspace(dir: string, { from, courseVersion }: WorkspaceSearch): Workspace {
  const info = readInfo(infoPath(dir));
  if (!info)
    throw new UsageError(
      `${dir} is an incomplete workspace: ${stateFolder}/workspace.json is missing or unreadable.`,
      `Run \`npx course init ${quotePath(dir, from)}\` to repair it. It won't overwrite your files.`,
    );
  if (courseVersion !== undefined) checkVersion(dir, info, courseVersion);
  onDisk(dir, () => accessSync(statePath(dir), constants.W_OK));
  return { dir, id: info.id, courseVersion: info.courseVersion };
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false;
}

/** A folder and all above it, the nearest first. */
export function listFoldersUpward(from: string): string[] {
  const above = dirname(from);
  return above === from ? [from] : [from, ...listFoldersUpward(above)];
}

/** As a person would type it. */
export function quotePath(dir: string, from: string): string {
  const near = relative(from, dir) || '.';
  return quoteWord(near.startsWith('..') ? dir : near);
}
