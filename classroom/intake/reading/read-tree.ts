import { IntakeProblem } from '../intake-problem.ts';
import type { GitObjects } from './git-objects.ts';

/** What a commit holds under a path. */
export interface TreeEntry {
  readonly path: string;
  /** `submodule`: a repository of its own, of which only the name is here. */
  readonly kind: 'file' | 'submodule' | 'other';
  readonly id: string;
  readonly bytes: number;
}

const ordinaryModes = new Set(['100644', '100755', '100664']);

/** Lists all that a commit holds. Throws IntakeProblem. */
export async function listTree(git: GitObjects, commit: string): Promise<TreeEntry[]> {
  const listed = await git.run(['ls-tree', '-r', '-z', '--long', commit]);
  return listed.toString('utf8').split('\0').filter(Boolean).map(parseLine);
}

/** `<mode> <type> <id> <size>\t<path>` */
function parseLine(line: string): TreeEntry {
  const tab = line.indexOf('\t');
  const [mode = '', type, id = '', size] = line.slice(0, tab).split(/ +/);
  const kind = type === 'commit' ? 'submodule' : ordinaryModes.has(mode) ? 'file' : 'other';
  return { path: line.slice(tab + 1), kind, id, bytes: Number(size) };
}

/** Reads the contents of some files, in their order. Throws IntakeProblem. */
export async function readContents(git: GitObjects, ids: readonly string[]): Promise<Buffer[]> {
  if (ids.length === 0) return [];
  const output = await git.run(['cat-file', '--batch'], `${ids.join('\n')}\n`);
  let at = 0;
  // For each: `<id> <type> <size>\n<content>\n`.
  return ids.map((id) => {
    const end = output.indexOf('\n', at);
    const [known, type, size] = output.toString('utf8', at, end).split(' ');
    if (known !== id || type !== 'blob') throw new IntakeProblem(`git can't find ${id} in it`);
    const start = end + 1;
    at = start + Number(size) + 1;
    return output.subarray(start, at - 1);
  });
}
