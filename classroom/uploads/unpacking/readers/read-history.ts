import { join } from 'node:path';
import { assertUnreadable } from '../intake-problem.ts';
import type { SourcedTime } from '../sourced-time.ts';
import { type Git, oldGitMessage } from './git.ts';
import { readSmallFile } from './read-small-file.ts';
import type { Repository } from './repository.ts';

/** Older commits aren't searched, as if the clone were shallow. */
export const maxCommits = 2000;
/** An author date this much older than the commit date is worth pointing out. */
const rewrittenAfterSeconds = 3600;

/** When the objects in a repository were committed. */
export interface CommitTimes {
  readonly head: SourcedTime;
  /** Returns whether an object is in the part of the history that could be searched. */
  has(id: string): boolean;
  /** Dates an object in HEAD or its ancestors. At worst, it's known to be no newer than HEAD. */
  get(id: string): SourcedTime;
}

/**
 * Finds when each of `ids` was first committed, on any branch and under any path. Matching by content
 * means that a rename, a merge or a revert doesn't count as a change. Throws IntakeProblem.
 */
export async function readCommitTimes(
  { git, head, branches }: Repository,
  ids: ReadonlySet<string>,
): Promise<CommitTimes> {
  // Unlike `git show`, this doesn't need the commit's parents.
  const line = await git.text(['rev-list', '--no-walk', '--timestamp', `${head}^{commit}`]);
  const time: SourcedTime = { ms: Number.parseInt(line, 10) * 1000, source: 'commit' };
  const tips = [head, ...branches.map(({ commit }) => commit)];
  const fullLog = await listObjects(git, ids, tips);
  // A damaged branch must not hide the rest of the history, but it may have had any blob first.
  const log =
    fullLog ??
    (await listObjects(git, ids, tips, '--ignore-missing')) ??
    (await listObjects(git, ids, [head]));
  const shallow = readSmallFile(join(git.dir, 'shallow')) ?? '';
  const times = parseObjects(log ?? '', (commit) => !fullLog || shallow.includes(commit));
  const bound = { ...time, detail: `commit ${head.slice(0, 7)}`, isUpperBound: true };
  return { head: time, has: (id) => times.has(id), get: (id) => times.get(id) ?? bound };
}

/**
 * Lists commits, oldest first, each followed by those of `ids` that no earlier commit had. Git visits
 * each tree once and opens no blob, so a crafted history can't multiply the work as it could for a
 * diff. Returns null if the history is damaged.
 */
async function listObjects(
  git: Git,
  ids: ReadonlySet<string>,
  tips: readonly string[],
  ...flags: string[]
): Promise<string | null> {
  const walk = ['rev-list', '--objects', '--date=short', `--max-count=${maxCommits}`];
  const input = tips.map((id) => `${id}^{commit}\n`).join('');
  const order = ['--in-commit-order', '--date-order', '--reverse', '--format=@%ct %at %ad %P'];
  const log: Buffer[] = [];
  let isPartial = false;
  try {
    for await (const lines of git.lines(
      [...walk, ...flags, ...order, '--missing=print', '--stdin'],
      input,
    )) {
      isPartial ||= lines.some((line) => line.startsWith('?'));
      const kept = lines.filter(
        (line) => /^(?:commit |@)/.test(line) || ids.has(line.slice(0, line.indexOf(' '))),
      );
      // Copy the lines, because a substring keeps the whole text in memory.
      if (kept.length > 0) log.push(Buffer.from(kept.join('\n')));
    }
    // A partial clone may be missing old blobs, which is fine, but without a tree we can't know
    // what a commit contained.
    if (isPartial)
      await git.text([...walk, ...flags, '--filter=blob:none', '--quiet', '--stdin'], input);
    return log.join('\n');
  } catch (error) {
    assertUnreadable(error);
    if (error.message === oldGitMessage) throw error;
    return null;
  }
}

function parseObjects(
  log: string,
  lacksHistory: (commit: string) => boolean,
): Map<string, SourcedTime> {
  const times = new Map<string, SourcedTime>();
  const commits = new Set<string>();
  let time: SourcedTime | undefined;
  for (const [, commit, header, object] of log.matchAll(/^commit (\w+)\n@(.*)|^(\w+) /gm)) {
    if (commit) {
      const [committed, authored, authorDay, ...parents] = header!.trimEnd().split(' ');
      const isRewritten = Number(committed) - Number(authored) > rewrittenAfterSeconds;
      const isCutOff = lacksHistory(commit) || parents.some((id) => !commits.has(id));
      commits.add(commit);
      time = {
        ms: Number(committed) * 1000,
        source: 'commit',
        commit: commit.slice(0, 7),
        detail: `commit ${commit.slice(0, 7)}${isRewritten ? ` (authored ${authorDay}, then rebased or amended)` : ''}`,
        ...(isCutOff && { isUpperBound: true }),
      };
    } else if (time) times.set(object!, time);
  }
  return times;
}
