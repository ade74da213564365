// Gives git the refs and objects of a student's repository, and nothing that leads out of it.

import {
  accessSync,
  constants,
  copyFileSync,
  lstatSync,
  mkdirSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { isForbidden, tryRead } from '../../../inputs/common/file-errors.ts';
import { encodePath, isInside, readDirectory } from '../file-name.ts';
import { describeBadPath, IntakeProblem } from '../intake-problem.ts';
import { isIrrelevantPath } from '../side-file.ts';
import type { Git } from './git.ts';
import { readSmallFile } from './read-small-file.ts';

const refFiles = ['HEAD', 'packed-refs', 'refs', 'reftable', 'shallow'];

/**
 * Loads a bare repository, or the `.git` of a working copy. Returns the name of its HEAD. Throws
 * IntakeProblem.
 */
export async function loadGitDirectory(git: Git, path: string): Promise<string> {
  try {
    const gitDir = lstatSync(encodePath(path)).isDirectory() ? path : await follow(git, path);
    // A linked worktree only has its own HEAD, and shares the rest with the main one.
    const isLinked = gitDir !== path && isLinkedWorktree(gitDir);
    const commonDir = isLinked ? dirname(dirname(gitDir)) : gitDir;
    const config = await readConfig(git, commonDir);
    git.init(getFormat(config, 'objectformat') ?? 'sha1', getFormat(config, 'refstorage'));
    linkObjects(join(commonDir, 'objects'), git.dir);
    copyRefs(commonDir, git.dir);
    if (isLinked) copyRefs(gitDir, join(git.dir, 'worktrees/linked'));
    return isLinked ? 'worktrees/linked/HEAD' : 'HEAD';
  } catch (error) {
    // A `.git` file can point anywhere, and the teacher must not be told to take that over.
    if (isForbidden(error) && !isInside(error.path, path))
      throw new IntakeProblem('its .git points to a repository that you may not read');
    throw new IntakeProblem(describeBadPath(error));
  }
}

/**
 * Finds the directory that the `.git` file of a worktree or a submodule points to. Anyone can point
 * to a classmate's repository, so the repository must also point back.
 */
async function follow(git: Git, gitFile: string): Promise<string> {
  const [, target] = /^gitdir: (.+)/.exec(readSmallFile(gitFile) ?? '') ?? [];
  const workTree = findRealPath(dirname(gitFile));
  const gitDir = workTree && target && findRealPath(resolve(workTree, target));
  if (gitDir) {
    const back = isLinkedWorktree(gitDir)
      ? readSmallFile(join(gitDir, 'gitdir'))?.replace(/\.git\s*$/, '')
      : (await readConfig(git, gitDir)).get('core.worktree');
    if (back && findRealPath(resolve(gitDir, back)) === workTree) return gitDir;
  }
  throw new IntakeProblem("its .git only points to a repository that isn't part of the submission");
}

function isLinkedWorktree(gitDir: string): boolean {
  return basename(dirname(gitDir)) === 'worktrees';
}

function findRealPath(path: string): string | null {
  return tryRead('forbidden', () => realpathSync.native(encodePath(path)));
}

/** Has git parse a config without applying it, and without the files that it includes. */
async function readConfig(git: Git, gitDir: string): Promise<ReadonlyMap<string, string>> {
  const text = readSmallFile(join(gitDir, 'config')) ?? '';
  const list = await git.text(['config', '--file=-', '--no-includes', '--list', '-z'], text);
  return new Map(list.split('\0').map((entry) => entry.split('\n', 2) as [string, string]));
}

/** A format goes into our own config, so it must be a plain word. */
function getFormat(config: ReadonlyMap<string, string>, extension: string): string | undefined {
  const format = config.get(`extensions.${extension}`);
  if (format === undefined || /^\w+$/.test(format)) return format;
  throw new IntakeProblem(`its config has an unsupported value for extensions.${extension}`);
}

/** Lets git read the objects, without writing anything among them. */
function linkObjects(objects: string, gitDir: string): void {
  if (listFiles(objects).length === 0) return;
  if (lstatSync(encodePath(join(objects, 'info/alternates')), { throwIfNoEntry: false }))
    throw new IntakeProblem(
      'its objects are stored in another repository, as after `git clone --reference`',
    );
  // The path itself can't go into the file, because a student can put a line break in it.
  symlinkSync(encodePath(resolve(objects)), join(gitDir, 'linked'), 'junction');
  writeFileSync(join(gitDir, 'objects/info/alternates'), '../linked\n');
}

function copyRefs(gitDir: string, target: string): void {
  for (const file of refFiles.flatMap((name) => listFiles(join(gitDir, name)))) {
    const copy = join(target, file.slice(join(gitDir).length));
    mkdirSync(encodePath(dirname(copy)), { recursive: true });
    copyFileSync(encodePath(file), encodePath(copy));
  }
  const tables = join(target, 'reftable/tables.list');
  if (listFiles(tables).length > 0 && !/^[\w.\n-]*$/.test(readSmallFile(tables) ?? '/'))
    throw new IntakeProblem('its reftable/tables.list names files in another folder');
}

/** Lists the branches whose files are damaged, as after a crash. Git leaves those out. */
export function listDamagedBranches({ dir }: Git): string[] {
  return listFiles(join(dir, 'refs'))
    .filter((file) => !isIrrelevantPath(basename(file)))
    .filter((file) => !/^(?:[\da-f]{40}|ref:)/.test(readSmallFile(file) ?? ''))
    .map((file) => file.slice(dir.length + 1).replaceAll('\\', '/'));
}

/** Lists the files at or below a path. Git would follow a link, so one is an error. */
function listFiles(path: string): string[] {
  const stat = lstatSync(encodePath(path), { throwIfNoEntry: false });
  if (stat?.isDirectory()) return readDirectory(path).flatMap((item) => listFiles(item.path));
  if (stat && !stat.isFile())
    throw new IntakeProblem(`${JSON.stringify(basename(path))} in it is a link or a device`);
  // Git would treat a forbidden object as a missing one.
  if (stat) accessSync(encodePath(path), constants.R_OK);
  return stat ? [path] : [];
}
