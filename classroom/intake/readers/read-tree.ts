import { IntakeProblem } from '../intake-problem.ts';
import type { GitObjects } from './git-objects.ts';

/** An entry in a git commit's tree. */
export interface TreeEntry {
  readonly path: string;
  /** A `submodule` is a separate repository, so only its name is available here. */
  readonly kind: 'file' | 'submodule' | 'other';
  readonly id: string;
  readonly bytes: number;
}

const regularFileModes = new Set(['100644', '100755', '100664']);

/** Recursively lists a commit's entries. Throws IntakeProblem. */
export async function listTree(git: GitObjects, commit: string): Promise<TreeEntry[]> {
  const output = await git.run(['ls-tree', '-r', '-z', '--long', commit]);
  return output.toString('utf8').split('\0').filter(Boolean).map(parseLine);
}

/** Parses `<mode> <type> <id> <size>\t<path>`. */
function parseLine(line: string): TreeEntry {
  const tab = line.indexOf('\t');
  const [mode = '', type, id = '', size] = line.slice(0, tab).split(/ +/);
  const kind = type === 'commit' ? 'submodule' : regularFileModes.has(mode) ? 'file' : 'other';
  return { path: line.slice(tab + 1), kind, id, bytes: Number(size) };
}

/** Reads the contents of blobs or trees, in the order requested. Throws IntakeProblem. */
export async function readBlobs(
  git: GitObjects,
  ids: readonly string[],
  expectedType: 'blob' | 'tree' = 'blob',
): Promise<Buffer[]> {
  if (ids.length === 0) return [];
  const output = await git.run(['cat-file', '--batch'], `${ids.join('\n')}\n`);
  let offset = 0;
  // Each blob is printed as `<id> <type> <size>` and its content, both followed by a newline.
  return ids.map((id) => {
    const end = output.indexOf('\n', offset);
    const [actualId, type, size] = output.toString('utf8', offset, end).split(' ');
    if (actualId !== id || type !== expectedType)
      throw new IntakeProblem(`git can't find ${id} in it`);
    const start = end + 1;
    offset = start + Number(size) + 1;
    return output.subarray(start, offset - 1);
  });
}
