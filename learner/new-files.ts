import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { createFile } from './disk/create-file.ts';
import { readIfExists } from './disk/try-read.ts';
import { listDeletedFiles, listTrackedFiles } from './git.ts';
import { readCurrentStub } from './saved-stub.ts';
import { learnerFile, savedStubPath, statePath, type Workspace } from './workspace.ts';
import { workspaceFiles } from './workspace-files.ts';

/** An exercise, or without `dir`, one of `workspaceFiles`. */
export interface CourseFile {
  readonly file: string;
  readonly dir?: string;
}

/**
 * Selects the files that the workspace has never had. A missing file that's marked as installed, or
 * that git knows, isn't new: the learner deleted it.
 */
export function findNewFiles<T extends CourseFile>(workspace: Workspace, files: readonly T[]): T[] {
  const missing = files.filter(
    (each) => !isMarkedInstalled(workspace, each) && !existsSync(learnerFile(workspace, each)),
  );
  const deleted = selectPermanent(workspace.dir, missing);
  return missing.filter((each) => !deleted.includes(each));
}

/**
 * Selects the files that can be marked as installed. Where git tracks the workspace, git must know
 * them first, so that a file is new again if `git clean` or `git stash -u` takes an update back.
 */
export function selectPermanent(dir: string, files: readonly CourseFile[]): CourseFile[] {
  if (files.length === 0) return [];
  const tracked = listTrackedFiles(dir) ?? [];
  if (tracked.length === 0) return files.filter(({ file }) => existsSync(join(dir, file)));
  const known = new Set([...tracked, ...listDeletedFiles(dir)]);
  return files.filter(({ file }) => known.has(file));
}

/** Creates a file, from its saved stub if there is one. Returns false if the file exists. */
export function installFile(workspace: Workspace, file: CourseFile): boolean {
  const text = readIfExists(savedStubPath(workspace, file)) ?? readOriginal(file);
  return createFile(learnerFile(workspace, file), text, statePath(workspace.dir, 'tmp'));
}

/** Saves a copy of the course's version of a file, unless one is already saved. */
export function markInstalled(workspace: Workspace, file: CourseFile): void {
  createFile(savedStubPath(workspace, file), readOriginal(file), statePath(workspace.dir, 'tmp'));
}

export function isMarkedInstalled(workspace: Workspace, file: CourseFile): boolean {
  return existsSync(savedStubPath(workspace, file));
}

function readOriginal(file: CourseFile): string {
  return readCurrentStub(file) ?? workspaceFiles[file.file]!;
}
