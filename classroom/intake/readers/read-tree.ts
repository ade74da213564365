import { intakeLimits } from '../intake-limits.ts';
import { IntakeProblem } from '../intake-problem.ts';
import type { Git } from './git.ts';

/** An entry in a git commit's tree. */
export interface TreeEntry {
  readonly path: string;
  /** A `submodule` is a separate repository, so only its name is available here. */
  readonly kind: 'file' | 'submodule' | 'other';
  readonly id: string;
}

/** Recursively lists the entries of a commit or a tree. Throws IntakeProblem. */
export async function listTree(git: Git, root: string): Promise<TreeEntry[]> {
  const output = await git.text(['ls-tree', '-r', '-z', root]);
  return [...output.matchAll(/(\d+) (\w+) (\w+)\t([^\0]*)\0/g)].map(([, mode, type, id, path]) => ({
    path: path!,
    kind: type === 'commit' ? 'submodule' : mode!.startsWith('100') ? 'file' : 'other',
    id: id!,
  }));
}

/** Returns the sizes of objects in bytes, by id. Omits those that are missing. */
export async function readSizes(git: Git, ids: readonly string[]): Promise<Map<string, number>> {
  if (ids.length === 0) return new Map();
  const output = await git.text(['cat-file', '--batch-check'], `${ids.join('\n')}\n`);
  return new Map([...output.matchAll(/^(\w+) \w+ (\d+)$/gm)].map(([, id, n]) => [id!, Number(n)]));
}

/** Reads the contents of objects, in the order requested. Throws IntakeProblem. */
export async function readObjects(git: Git, ids: readonly string[]): Promise<Buffer[]> {
  if (ids.length === 0) return [];
  const output = await git.run(['cat-file', '--batch'], `${ids.join('\n')}\n`);
  let offset = 0;
  // Each object is printed as `<id> <type> <size>` and its content, both followed by a newline.
  return ids.map((id) => {
    const end = output.indexOf('\n', offset);
    const [actualId, , size] = output.toString('utf8', offset, end).split(' ');
    if (actualId !== id || !size)
      throw new IntakeProblem(`git can't find ${id} in it. It's damaged, or a partial clone`);
    const start = end + 1;
    offset = start + Number(size) + 1;
    return output.subarray(start, offset - 1);
  });
}

/**
 * Reads objects by id. One that exceeds the limit for a file is null, and one that is missing, as
 * in a partial clone, is omitted.
 */
export async function readSmallObjects(
  git: Git,
  ids: readonly string[],
): Promise<ReadonlyMap<string, Buffer | null>> {
  const sizes = await readSizes(git, [...new Set(ids)]);
  const small = [...sizes.keys()].filter((id) => sizes.get(id)! <= intakeLimits.fileBytes);
  const objects = new Map<string, Buffer | null>([...sizes.keys()].map((id) => [id, null]));
  for (const [index, content] of (await readObjects(git, small)).entries())
    objects.set(small[index]!, content);
  return objects;
}
