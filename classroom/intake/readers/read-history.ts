import { IntakeInterrupted, IntakeProblem } from '../intake-problem.ts';
import type { SourcedTime } from '../sourced-time.ts';
import type { GitObjects } from './git-objects.ts';
import { listBranches } from './refs.ts';

/** Older commits aren't searched, as if the clone were shallow. */
export const maxCommits = 2000;
/** An author date this much older than the commit date is worth pointing out. */
const rewrittenAfterSeconds = 3600;

/** Returns when `head` was committed. Throws IntakeProblem. */
export async function readCommitTime(git: GitObjects, head: string): Promise<SourcedTime> {
  // Unlike `git show`, this doesn't need the commit's parents.
  const [seconds] = (
    await git.text('rev-list', '--no-walk', '--timestamp', `${head}^{commit}`)
  ).split(' ');
  return { ms: Number(seconds) * 1000, source: 'commit' };
}

/**
 * Finds when each blob was first committed, on any branch and under any path. Matching by content
 * means that a rename, a merge or a revert doesn't count as a change. `headBlobs` are the blobs in
 * `head`. Any of `otherBlobs` that no commit contains is omitted.
 */
export async function dateBlobs(
  git: GitObjects,
  head: string,
  headBlobs: readonly string[],
  otherBlobs: readonly string[] = [],
): Promise<ReadonlyMap<string, SourcedTime>> {
  const branches = listBranches(git.refs).map(({ commit }) => commit);
  // A damaged branch must not hide the history of HEAD.
  const log = (await listObjects(git, [head, ...branches])) ?? (await listObjects(git, [head]));
  const times = parseObjects(log ?? '', new Set([...headBlobs, ...otherBlobs]), git.shallow);
  const undated = headBlobs.filter((id) => !times.has(id));
  if (undated.length === 0) return times;
  const detail = `commit ${head.slice(0, 7)}`;
  const bound: SourcedTime = { ...(await readCommitTime(git, head)), detail, isUpperBound: true };
  for (const id of undated) times.set(id, bound);
  return times;
}

/**
 * Lists commits, oldest first, each followed by the objects that no earlier commit had. Git visits each tree once and opens no
 * blob, so a crafted history can't multiply the work as it could for a diff. Returns null if the history is damaged.
 */
async function listObjects(git: GitObjects, tips: readonly string[]): Promise<string | null> {
  const list = async (...options: string[]) => {
    const walk = ['--objects', '--no-object-names', `--max-count=${maxCommits}`];
    const input = tips.map((id) => `${id}^{commit}\n`).join('');
    const args = ['rev-list', ...walk, ...options, '--ignore-missing', '--stdin'];
    return (await git.run(args, input)).toString('latin1');
  };
  try {
    const order = ['--in-commit-order', '--date-order', '--reverse', '--format=%ct %at %as %P'];
    // A partial clone may be missing old blobs, which is fine, but without a tree we can't know
    // what a commit contained.
    const log = await list(...order, '--missing=print');
    if (log.includes('\n?')) await list('--filter=blob:none', '--quiet');
    return log;
  } catch (error) {
    if (error instanceof IntakeInterrupted || !(error instanceof IntakeProblem)) throw error;
    return null;
  }
}

function parseObjects(
  log: string,
  wanted: ReadonlySet<string>,
  shallow: readonly string[],
): Map<string, SourcedTime> {
  const times = new Map<string, SourcedTime>();
  const commits = new Set<string>();
  let time: SourcedTime | undefined;
  for (const [, commit, header, object] of log.matchAll(/^commit (\w+)\n(.*)|^(\w+)$/gm)) {
    if (commit) {
      const [committed, authored, authorDay, ...parents] = header!.trimEnd().split(' ');
      const isRewritten = Number(committed) - Number(authored) > rewrittenAfterSeconds;
      const isCutOff = shallow.includes(commit) || parents.some((id) => !commits.has(id));
      commits.add(commit);
      time = {
        ms: Number(committed) * 1000,
        source: 'commit',
        commit: commit.slice(0, 7),
        detail: `commit ${commit.slice(0, 7)}${isRewritten ? ` (authored ${authorDay}, then rebased or amended)` : ''}`,
        ...(isCutOff && { isUpperBound: true }),
      };
    } else if (time && wanted.has(object!)) times.set(object!, time);
  }
  return times;
}
