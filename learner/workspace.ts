import { accessSync, constants, existsSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { quoteShellArg, UsageError } from '../platform/index.ts';
import { t } from '../text/messages.ts';
import { withDiskErrors } from './disk/disk-errors.ts';
import {
  describeLostWorkspace,
  findLostWorkspace,
  type LostWorkspace,
  listKnownWorkspaces,
  listLostWorkspaces,
  listNearbyWorkspaces,
} from './mirror/lost-workspaces.ts';
import { toRealPath } from './mirror/mirror-store.ts';
import { infoPath, isWorkspace, stateFolder, statePath } from './state-path.ts';
import { checkVersion, readWorkspaceInfo } from './workspace-info.ts';

/**
 * The learner's directory of exercise files, validated and ready to use. It doesn't store its own
 * path, so it can be moved.
 */
export interface Workspace {
  /** An absolute path. */
  readonly dir: string;
  readonly id: string;
  /** The course version that created or last refreshed it. */
  readonly courseVersion: string;
}

/** Where to look for a workspace. */
export interface WorkspaceSearch {
  /** The absolute path of the current directory. */
  readonly from: string;
  /** The value of `--workspace`. */
  readonly flag?: string | undefined;
  /** If set, a workspace from a newer course version is rejected. */
  readonly courseVersion?: string;
  /** Accepts a workspace that can't be written to, as in an assistant's sandbox. */
  readonly toRead?: boolean | undefined;
}

export { infoPath, isWorkspace, stateFolder, statePath };

/** The default directory name for `course init`. */
export const defaultWorkspace = 'my-cluster';

/** Returns the absolute path of the learner's file for an exercise. */
export function learnerFile(workspace: Workspace, exercise: { readonly file: string }): string {
  return join(workspace.dir, ...exercise.file.split('/'));
}

/**
 * Returns the absolute path of the saved stub that the learner started from, which is the baseline
 * for diff, reset and update.
 */
export function savedStubPath(workspace: Workspace, exercise: { readonly file: string }): string {
  return statePath(workspace.dir, 'stubs', ...exercise.file.split('/'));
}

/** Throws UsageError if the learner's file for an exercise is missing. */
export function checkLearnerFile(
  workspace: Workspace,
  exercise: { readonly id: string; readonly file: string },
): void {
  if (existsSync(learnerFile(workspace, exercise))) return;
  throw new UsageError(
    t('{file} is missing from {dir}.', { file: exercise.file, dir: workspace.dir }),
    t(
      'Run `npx course reset {id}` to recreate the stub, or add `--to graded` to get back the version that was last graded.',
      { id: exercise.id },
    ),
  );
}

/**
 * Finds the workspace: the one named by `--workspace`, or else the nearest ancestor with
 * `.course/`, or else `./my-cluster`. Throws UsageError if it's missing, incomplete, not writable
 * or from a newer course version.
 */
export function findWorkspace(search: WorkspaceSearch): Workspace {
  const workspace = tryFindWorkspace(search);
  if (workspace) return workspace;
  throw noWorkspaceError(search.from);
}

/** Says that no workspace was found from this directory, and how to find, restore or create one. */
export function describeMissingWorkspace(from: string): string {
  const { message, fix } = noWorkspaceError(from);
  return `${message}\n${fix}`;
}

/** What may have become of a workspace that wasn't found. */
export interface EarlierWork {
  readonly lost: LostWorkspace | null;
  /** Workspaces that exist under another name or elsewhere, as the user would type them. */
  readonly nearby: readonly string[];
}

/** Looks for traces of the workspace `dir`, or by default, of any workspace in `from`. */
export function findEarlierWork(from: string, dir?: string): EarlierWork {
  const expected = dir ?? join(from, defaultWorkspace);
  return {
    lost: findLostWorkspace(expected) ?? (dir ? null : (listLostWorkspaces(from)[0] ?? null)),
    nearby: [...new Set([...listNearbyWorkspaces(expected), ...listKnownWorkspaces()])]
      .filter((other) => other !== toRealPath(expected))
      .slice(0, maxSuggestions)
      .map((other) => quotePath(other, from)),
  };
}

const maxSuggestions = 3;

/** Returns lines that say how to get back to earlier work, or none if there isn't any. */
export function describeEarlierWork({ lost, nearby }: EarlierWork, from: string): string[] {
  const pointers = nearby.map((dir) =>
    t("There's a workspace in {dir}. To use it, go there or pass --workspace {dir}.", { dir }),
  );
  if (!lost) return pointers;
  return [
    ...pointers,
    t('Your earlier workspace in {dir} is gone.', { dir: lost.dir }),
    describeLostWorkspace(lost),
    t('To restore it, run `npx course init {dir} --restore`.', { dir: quotePath(lost.dir, from) }),
  ];
}

/** Returns a line that says how to add the work of an earlier workspace at the same path, if any. */
export function describeEarlierWorkspace({ dir }: Workspace, from: string): string[] {
  if (!findLostWorkspace(dir)) return [];
  return [
    t(
      'Run `npx course init {dir} --restore` if you want the work from your earlier workspace here.',
      { dir: quotePath(dir, from) },
    ),
  ];
}

function withEarlierWork(fix: string, from: string, dir?: string): string {
  return [...describeEarlierWork(findEarlierWork(from, dir), from), fix].join('\n');
}

function noWorkspaceError(from: string): UsageError {
  return new UsageError(
    t('No workspace found in {dir}, its parent directories, or its {name}/ subdirectory.', {
      dir: from,
      name: defaultWorkspace,
    }),
    withEarlierWork(
      t(
        'Run `npx course init` to create one here. If you already have one, go there or pass --workspace DIR.',
      ),
      from,
    ),
  );
}

/**
 * Like `findWorkspace`, but returns null if no workspace was named or found, so that the caller can
 * offer `course init`.
 */
export function tryFindWorkspace(search: WorkspaceSearch): Workspace | null {
  if (search.flag !== undefined)
    return openNamedWorkspace(resolve(search.from, search.flag), search);
  const candidates = [...listAncestorDirs(search.from), join(search.from, defaultWorkspace)].filter(
    (dir) => isFolder(statePath(dir)),
  );
  // An unrelated `.course` directory, in the home directory for example, must not hide a real
  // workspace.
  const complete = candidates.find(isWorkspace);
  const dir = complete ?? candidates[0];
  return dir === undefined ? null : openWorkspace(dir, search);
}

/** Returns the nearest complete workspace at or above `from`. */
export function enclosingWorkspace(from: string): string | undefined {
  return listAncestorDirs(from).find(isWorkspace);
}

function openNamedWorkspace(dir: string, search: WorkspaceSearch): Workspace {
  if (!existsSync(dir))
    throw new UsageError(
      t("The directory {dir} doesn't exist.", { dir }),
      withEarlierWork(
        t('Did you move it? To create a new workspace, run `npx course init {dir}`.', {
          dir: quotePath(dir, search.from),
        }),
        search.from,
        dir,
      ),
    );
  if (!isFolder(dir))
    throw new UsageError(
      t('{dir} is a file, not a workspace.', { dir }),
      t('Point --workspace to the directory that `npx course init` created.'),
    );
  if (!isFolder(statePath(dir)))
    throw new UsageError(
      t("{dir} isn't a workspace: it has no {stateFolder}/ directory.", { dir, stateFolder }),
      withEarlierWork(
        t("Run `npx course init {dir}` to turn it into one. It won't overwrite anything.", {
          dir: quotePath(dir, search.from),
        }),
        search.from,
        dir,
      ),
    );
  return openWorkspace(dir, search);
}

function openWorkspace(dir: string, { from, courseVersion, toRead }: WorkspaceSearch): Workspace {
  const info = readWorkspaceInfo(infoPath(dir));
  if (!info)
    throw new UsageError(
      t(
        '{dir} is an incomplete workspace: {stateFolder}/workspace.json is missing or unreadable.',
        { dir, stateFolder },
      ),
      withEarlierWork(
        t("Run `npx course init {dir}` to repair it. It won't overwrite your files.", {
          dir: quotePath(dir, from),
        }),
        from,
        dir,
      ),
    );
  if (courseVersion !== undefined) checkVersion(dir, info, courseVersion);
  if (!toRead) withDiskErrors(dir, () => accessSync(statePath(dir), constants.W_OK));
  return { dir, id: info.id, courseVersion: info.courseVersion };
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false;
}

/** Lists a directory and its ancestors, nearest first. */
export function listAncestorDirs(from: string): string[] {
  const parent = dirname(from);
  return parent === from ? [from] : [from, ...listAncestorDirs(parent)];
}

/**
 * Formats a path as the user would type it in a shell: quoted, and relative if it's inside `from`.
 */
export function quotePath(dir: string, from: string): string {
  const relativePath = relative(from, dir) || '.';
  return quoteShellArg(relativePath.startsWith('..') ? dir : relativePath);
}
