// A repository's last on-time commit is an attempt, and so is each later version of the work, as if
// it had been uploaded. That covers any extension, and one granted later can never lower a grade.
import { join } from 'node:path';
import type { Exercise } from '../../../exercises/index.ts';
import { openSourceTree } from '../../../grader/index.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { isMarkedLate } from '../../uploads/times/time-evidence.ts';
import {
  findUpload,
  identifyUpload,
  type UploadRecord,
} from '../../uploads/times/upload-record.ts';
import { isTrusted } from '../../uploads/times/upload-time.ts';
import type { Snapshot } from '../../uploads/unpacking/commit-history.ts';
import { hasStarted } from '../../uploads/unpacking/exercise-files/match-exercise-files.ts';
import { hashBytes } from '../../uploads/unpacking/hash-tree.ts';
import { storeFiles } from '../../uploads/unpacking/ingest-attempt.ts';
import type { SourcedTime } from '../../uploads/unpacking/sourced-time.ts';
import {
  type LearnerSubmissions,
  type LoadedAttempt,
  listUploadTimes,
  type UploadFiles,
} from './class-submissions.ts';
import { dateByCommits } from './commit-times.ts';
import type { HistoryOptions } from './earlier-uploads.ts';
import { compareWork } from './same-work.ts';
import { loadFiles, restoreUpload } from './upload-history.ts';

/** Limits the grading that one repository can cause. Its current work is always graded. */
const maxVersions = 100;

/**
 * Finds the versions of the work that came before an upload's current one. `unchangedAt` is the time
 * of the commit that already had the current work, if there is one.
 */
export async function readCommitAttempts(
  upload: UploadFiles,
  snapshots: readonly Snapshot[],
  exercises: readonly Exercise[],
  catalog: readonly Exercise[],
): Promise<{ commits: LoadedAttempt[]; unchangedAt?: SourcedTime | undefined }> {
  const commits: LoadedAttempt[] = [];
  const isUnchanged = async (next: UploadFiles) =>
    commits.length > 0 && (await compareWork(commits.at(-1)!, next, exercises)).every(Boolean);
  for (const snapshot of snapshots) {
    const version = toAttempt(upload, snapshot, exercises, catalog);
    if (!version || (await isUnchanged(version))) continue;
    if (commits.length === maxVersions) break;
    commits.push(version);
  }
  const current = (await isUnchanged(upload)) ? commits.pop() : undefined;
  return { commits, unchangedAt: current?.evidence.found };
}

/** Stores a commit's solutions. Returns undefined if it has no work on the assignment. */
function toAttempt(
  { name, kind, path, relativePath, upload, trees }: UploadFiles,
  snapshot: Snapshot,
  exercises: readonly Exercise[],
  catalog: readonly Exercise[],
): LoadedAttempt | undefined {
  const { tree, files } = storeFiles(
    new Map(snapshot.files.map((one) => [one.path, one.content])),
    trees,
  );
  const loaded = loadFiles(tree, files, trees, catalog);
  if (!exercises.some(({ id }) => hasStarted(loaded.matches, id))) return undefined;
  const commits = new Map(
    snapshot.files.map((one) => [one.path, { time: snapshot.getTime(one.id), isModified: false }]),
  );
  const time = { ms: snapshot.committedMs, source: 'commit' } as const;
  const found = dateByCommits(
    { ...loaded, contents: { ...loaded.contents, commits, time } },
    openSourceTree(join(trees, tree)),
    exercises.map(({ id }) => id),
  );
  const key = hashBytes(`${tree}\n${snapshot.committedMs}`).slice(0, 12);
  const place = { name, kind, path, relativePath, upload };
  return { ...place, ...loaded, key, origin: 'commit', orderingTime: null, evidence: { found } };
}

/** Places the earlier commits of a student's repositories among their attempts, by time. */
export function insertCommits(
  learner: LearnerSubmissions,
  assignment: Assignment,
  options: HistoryOptions,
): LoadedAttempt[] {
  const attempts = [...learner.attempts];
  const times = listUploadTimes(learner, assignment);
  for (const [index, upload] of [...learner.attempts.entries()].reverse()) {
    // If the repository itself was handed in at a known time, so were all of its commits.
    const wasHandedIn = isTrusted(times[index]!) || isMarkedLate(upload.evidence);
    const others = attempts.filter((one) => one !== upload);
    for (const commit of wasHandedIn ? [] : (upload.commits ?? []))
      insertBefore(attempts, commit, upload, others);
    for (const commit of restoreCommits(upload, learner, options))
      insertBefore(attempts, commit, upload, attempts);
  }
  return attempts;
}

/** Commits stay attempts if their repository is from an earlier download, or the teacher chose them. */
function restoreCommits(
  { name, path, origin, contents }: LoadedAttempt,
  learner: LearnerSubmissions,
  { history, catalog, relation }: HistoryOptions,
): LoadedAttempt[] {
  const { uploads = [], chosen } = learner.history ?? {};
  const isNeeded = (one: UploadRecord): boolean =>
    origin === 'kept'
      ? one.origin === 'commit' && one.path === path
      : one.number === chosen && contents.commits.size > 0 && relation !== 'replacement';
  return uploads
    .filter((one) => one.name === name && one.evidence.found?.commit && isNeeded(one))
    .map((one) => restoreUpload({ ...one, origin: 'commit' }, history.trees, catalog));
}

/** Inserts a commit that isn't among `others`, before those that are newer and its repository. */
function insertBefore(
  attempts: LoadedAttempt[],
  commit: LoadedAttempt,
  repository: LoadedAttempt,
  others: readonly LoadedAttempt[],
): void {
  if (findUpload(others, identifyUpload(commit))) return;
  const getMs = ({ evidence }: LoadedAttempt) => (evidence.stated ?? evidence.found)?.ms ?? 0;
  const index = attempts.findIndex(
    (one) => one === repository || (others.includes(one) && getMs(one) > getMs(commit)),
  );
  attempts.splice(index, 0, { ...commit, id: repository.id! });
}
