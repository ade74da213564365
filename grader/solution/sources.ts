import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { listEntries, SourceTree } from './source-tree.ts';
import { SubmissionFolder } from './submission-folder.ts';

/** The contents of learner files, by their path in the workspace, with forward slashes. */
export type Sources = ReadonlyMap<string, Buffer>;

/** Files that are too large to grade are still kept and handed in, up to this size. */
const maxKeptBytes = 256 * 1024 * 1024;

/** Opens a workspace or an upload on disk. */
export function openSourceTree(dir: string): SourceTree {
  return new SourceTree(new SubmissionFolder(dir, maxKeptBytes));
}

/**
 * Returns the contents of a solution's files, starting with `file`. Omits unreadable ones. With
 * `overrides`, it returns what the solution would be if those files were written.
 */
export function readSources(dir: string, file: string, overrides: Sources = new Map()): Sources {
  const disk = new SubmissionFolder(dir, maxKeptBytes);
  const tree = new SourceTree({
    list: (folder) => [...disk.list(folder), ...listEntries([...overrides.keys()], folder)],
    read: (path) => overrides.get(path) ?? disk.read(path),
  });
  const sources = new Map<string, Buffer>();
  for (const [path, { content }] of tree.readSolution(file)) {
    if (!(content instanceof Error)) sources.set(path, content);
  }
  return sources;
}

/**
 * Hashes all that a solution contributes to its verdict. The hash stays the same if the exercise's
 * file is renamed, or the whole solution is moved.
 */
export function hashSolution(tree: SourceTree, entry: string): string {
  const hash = createHash('sha256');
  for (const { content, imports } of tree.readSolution(entry, { runtimeOnly: true }).values()) {
    const bytes = content instanceof Error ? '' : content;
    const targets = imports
      .filter(({ isTypeOnly }) => !isTypeOnly)
      .map(({ file, rejected }) => [file && posix.relative(`/${entry}`, `/${file}`), !rejected]);
    hash.update(JSON.stringify([bytes.length, targets]).normalize()).update(bytes);
  }
  return hash.digest('hex').slice(0, 32);
}
