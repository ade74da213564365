import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { maxLoadedBytes } from '../max-file-size.ts';
import { isProjectEntry } from './project-paths.ts';
import { listEntries, SourceTree } from './source-tree.ts';
import { SubmissionFolder } from './submission-folder.ts';

/** The contents of learner files, by their path in the workspace, with forward slashes. */
export type Sources = ReadonlyMap<string, Buffer>;

/** A solution's files. */
export interface SolutionFiles {
  readonly sources: Sources;
  /** Why each of the others wasn't read, for example because it's too large. */
  readonly problems: readonly string[];
}

/** Opens a workspace or an upload on disk. */
export function openSourceTree(dir: string): SourceTree {
  return new SourceTree(new SubmissionFolder(dir, maxLoadedBytes));
}

/**
 * Returns the contents of a solution's files, starting with `file`. Omits unreadable ones. With
 * `overrides`, it returns what the solution would be if those files were written.
 */
export function readSources(dir: string, file: string, overrides?: Sources): Sources {
  return readSolutionFiles(dir, file, overrides).sources;
}

/** Like `readSources`, but also reports what it omits. */
export function readSolutionFiles(
  dir: string,
  file: string,
  overrides: Sources = new Map(),
): SolutionFiles {
  const disk = new SubmissionFolder(dir, maxLoadedBytes);
  const tree = new SourceTree({
    list: (folder) => [...disk.list(folder), ...listEntries([...overrides.keys()], folder)],
    read: (path) => overrides.get(path) ?? disk.read(path),
  });
  const sources = new Map<string, Buffer>();
  const problems: string[] = [];
  for (const [path, { content }] of tree.readSolution(file)) {
    if (content instanceof Error) problems.push(content.message);
    else sources.set(path, content);
  }
  return { sources, problems };
}

/**
 * Hashes all that a solution contributes to its verdict. The hash stays the same if the exercise's
 * file is renamed, or the whole solution is moved.
 */
export function hashSolution(tree: SourceTree, entry: string): string {
  const hash = createHash('sha256');
  for (const [path, { content, imports }] of tree.readSolution(entry, { runtimeOnly: true })) {
    // No imports record the names of a project's files.
    if (isProjectEntry(entry)) hash.update(JSON.stringify(posix.relative(`/${entry}`, `/${path}`)));
    const bytes = content instanceof Error ? '' : content;
    const targets = imports
      .filter(({ isTypeOnly }) => !isTypeOnly)
      .map(({ file, rejected }) => [file && posix.relative(`/${entry}`, `/${file}`), !rejected]);
    hash.update(JSON.stringify([bytes.length, targets]).normalize()).update(bytes);
  }
  return hash.digest('hex').slice(0, 32);
}
