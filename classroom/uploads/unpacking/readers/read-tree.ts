import { toolFolders } from '../../../../grader/index.ts';
import { IntakeProblem } from '../intake-problem.ts';
import type { Git } from './git.ts';

/** An entry in a git commit's tree. */
export interface TreeEntry {
  readonly path: string;
  /** A `submodule` is a separate repository, so only its name is available here. */
  readonly kind: 'file' | 'submodule' | 'other';
  readonly id: string;
}

/**
 * Recursively lists the entries of a commit. A folder such as `node_modules` is represented by its
 * first entry. Throws IntakeProblem.
 */
export async function listTree(
  git: Git,
  commit: string,
  isWanted: (entry: TreeEntry) => boolean = () => true,
): Promise<TreeEntry[]> {
  const entries: TreeEntry[] = [];
  let toolFolder = '';
  for await (const lines of git.lines(['ls-tree', '-r', '-z', commit])) {
    for (const line of lines) {
      const [, mode, type, id = '', path = ''] = /^(\d+) (\w+) (\w+)\t(.*)/s.exec(line)!;
      if (toolFolder && path.startsWith(`${toolFolder}/`)) continue;
      const parts = path.split('/');
      toolFolder = parts.slice(0, parts.findIndex((part) => toolFolders.has(part)) + 1).join('/');
      const kind = type === 'commit' ? 'submodule' : mode!.startsWith('100') ? 'file' : 'other';
      if (isWanted({ path, kind, id })) entries.push({ path, kind, id });
    }
  }
  return entries;
}

/** Returns the sizes of objects in bytes, in order. That of a missing one is undefined. */
export async function readSizes(
  git: Git,
  objects: readonly { id: string }[],
): Promise<(number | undefined)[]> {
  if (objects.length === 0) return [];
  const lines = [''];
  const ids = objects.map(({ id }) => id);
  await git.request('--batch-check=%(objectsize)', ids, (chunk) => {
    lines.push(...`${lines.pop()}${chunk}`.split('\n'));
    return lines.length > ids.length;
  });
  return lines.slice(0, -1).map((line) => (/^\d+$/.test(line) ? Number(line) : undefined));
}

/** Reads an object's content. Throws IntakeProblem. */
export async function readObject(git: Git, id: string): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let header = '';
  let bytes = 0;
  // Git prints the size and the content, each followed by a newline, or else `<id> missing`.
  await git.request('--batch=%(objectsize)', [id], (chunk) => {
    chunks.push(chunk);
    bytes += chunk.length;
    if (!header.endsWith('\n')) header += chunk.subarray(0, chunk.indexOf('\n') + 1 || undefined);
    return header.endsWith('missing\n') || bytes > header.length + Number(header);
  });
  if (header.endsWith('missing\n'))
    throw new IntakeProblem(`git can't find ${id} in it. It's damaged, or a partial clone`);
  return Buffer.concat(chunks).subarray(header.length, -1);
}
