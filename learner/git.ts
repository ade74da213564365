import { spawnSync } from 'node:child_process';
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { listAncestorDirs } from './workspace.ts';

/**
 * Lists the files in `dir` that git tracks, relative to `dir`. Outside a repository there are none.
 * Returns null if git can't tell, for example because it isn't installed.
 */
export function listTrackedFiles(dir: string): string[] | null {
  return isInRepository(dir) ? listFiles(dir, ['ls-files', '-z']) : [];
}

/** Lists the files that a commit deleted from `dir` or renamed, relative to `dir`. */
export function listDeletedFiles(dir: string): string[] {
  const format = ['--format=', '--name-only', '--relative', '--no-show-signature', '-z'];
  return listFiles(dir, ['log', '--diff-filter=D', '--no-renames', ...format, '--', '.']) ?? [];
}

/** Returns the mode that git has for a file, such as `100644`, or null if it doesn't track it. */
export function readTrackedMode(dir: string, file: string): string | null {
  if (!isInRepository(dir)) return null;
  return runGit(dir, ['ls-files', '--stage', file])?.split(' ')[0] || null;
}

/** What all clones of a repository have in common. */
export interface RepositoryId {
  /** The first commit. */
  readonly root: string;
  /** The end of the remote's URL, such as `ada/my-cluster`, which is the same for SSH and HTTPS. */
  readonly origin?: string | undefined;
}

/** Identifies the repository that `dir` is in. Returns null if there is none, or it has no commits. */
export function identifyRepository(dir: string): RepositoryId | null {
  if (!isInRepository(dir)) return null;
  const root = runGit(dir, ['rev-list', '--max-parents=0', '--first-parent', 'HEAD', '--'])?.trim();
  if (!root) return null;
  const url = runGit(dir, ['config', 'remote.origin.url'])?.trim();
  const names = url?.replace(/(\.git)?\/?$/, '').split(/[/\\:@]/);
  return names ? { root, origin: names.slice(-2).join('/') } : { root };
}

/**
 * Returns a number that changes when the repository gains a commit or a remote, because git then
 * replaces files directly inside `.git/`. It's undefined if there is no such directory, as in a
 * worktree or a submodule.
 */
export function readGitStamp(dir: string): number | undefined {
  const path = findGitPath(dir);
  const stats = path === undefined ? undefined : statSync(path);
  return stats?.isDirectory() ? stats.ctimeMs : undefined;
}

function isInRepository(dir: string): boolean {
  return findGitPath(dir) !== undefined;
}

function findGitPath(dir: string): string | undefined {
  return listAncestorDirs(dir)
    .map((each) => join(each, '.git'))
    .find(existsSync);
}

function listFiles(dir: string, command: readonly string[]): string[] | null {
  return runGit(dir, command)?.split('\0').filter(Boolean) ?? null;
}

function runGit(dir: string, command: readonly string[]): string | null {
  // The workspace may be someone else's, and `core.fsmonitor` names a program for git to run.
  const args = ['-c', 'core.fsmonitor=', '-C', dir, ...command];
  const { status, stdout } = spawnSync('git', args, { encoding: 'utf8', windowsHide: true });
  return status === 0 ? stdout : null;
}
