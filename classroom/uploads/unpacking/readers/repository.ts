import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { encodePath } from '../file-name.ts';
import { IntakeProblem } from '../intake-problem.ts';
import { Git } from './git.ts';
import { listDamagedBranches, loadGitDirectory } from './load-git-directory.ts';

/** A git ref, such as `refs/heads/main`, and the commit that it points to. */
interface Ref {
  readonly name: string;
  readonly commit: string;
}

/** A student's repository, while it's open. */
export interface Repository {
  readonly git: Git;
  /** The commit to grade. */
  readonly head: string;
  /** The local and remote-tracking branches. */
  readonly branches: readonly Ref[];
}

/**
 * Opens a git directory or a bundle, and passes it to `read`. Returns null if nothing was ever
 * committed. Throws IntakeProblem.
 */
export async function withRepository<Result>(
  path: string,
  kind: 'repository' | 'bundle',
  read: (repository: Repository) => Promise<Result>,
): Promise<Result | null> {
  const git = new Git();
  try {
    const refs = kind === 'bundle' ? await openBundle(git, path) : await openDirectory(git, path);
    const branches = refs.filter(({ name }) => /^refs\/(?:heads|remotes)\//.test(name));
    const head = chooseHead(refs, branches);
    if (head) return await read({ git, head, branches });
    const types = await git.text(['cat-file', '--batch-all-objects', '--batch-check']);
    if (types.includes(' commit ')) throw new IntakeProblem('it has commits, but no branch');
    return null;
  } finally {
    await git.close();
  }
}

/** Returns the hash algorithm that an object id comes from. */
export function getObjectFormat(id: string): 'sha1' | 'sha256' {
  return id.length === 64 ? 'sha256' : 'sha1';
}

async function openDirectory(git: Git, path: string): Promise<Ref[]> {
  const headName = await loadGitDirectory(git, path);
  const refs = await git.text(['for-each-ref', '--format=%(objectname) %(refname)']);
  const head = await git.text(['rev-parse', '--revs-only', headName]);
  // This fails if HEAD's branch is damaged, rather than still without a commit.
  if (!head) await git.text(['symbolic-ref', headName]);
  const damaged = listDamagedBranches(git).map((name) => ({ name, commit: '0'.repeat(40) }));
  return [...parseRefs(`${head} HEAD\n${refs}`), ...damaged];
}

async function openBundle(git: Git, path: string): Promise<Ref[]> {
  // Copy the bundle first, because a command-line argument can't carry a name that isn't UTF-8.
  const bundle = 'handed-in.bundle';
  copyFileSync(encodePath(path), join(git.dir, bundle));
  const refs = parseRefs(await git.text(['bundle', 'list-heads', bundle]));
  git.init(getObjectFormat(refs[0]?.commit ?? ''));
  writeFileSync(join(git.dir, 'HEAD'), 'ref: refs/heads/main\n');
  await git.text(['bundle', 'unbundle', bundle]);
  return refs;
}

function parseRefs(lines: string): Ref[] {
  return [...lines.matchAll(/^(\w+) (.+)$/gm)].map(([, id, name]) => ({
    name: name!,
    commit: id!,
  }));
}

/** Picks HEAD, or else main or master, or else the only branch. Throws IntakeProblem. */
function chooseHead(refs: readonly Ref[], branches: readonly Ref[]): string | undefined {
  const find = (wanted: string) => refs.find(({ name }) => name === wanted)?.commit;
  const head = find('HEAD') ?? find('refs/heads/main') ?? find('refs/heads/master');
  const commits = new Set(branches.map(({ commit }) => commit));
  if (head || commits.size <= 1) return head ?? branches[0]?.commit;
  throw new IntakeProblem(`it has no HEAD, main or master, only ${commits.size} other branches`);
}
