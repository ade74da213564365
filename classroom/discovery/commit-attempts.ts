// A repository's last on-time commit is an attempt, and so is each later version of the work, as if
// it had been uploaded. That covers any extension, and one granted later can never lower a grade.
import { join } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import { openSourceTree, SourceTree } from '../../grader/index.ts';
import { decodeText } from '../../text/index.ts';
import type { Assignment } from '../assignment/assignment.ts';
import { classifyPath } from '../intake/classify-path.ts';
import type { Snapshot } from '../intake/commit-history.ts';
import { hasStarted, matchExerciseFiles } from '../intake/exercise-files/match-exercise-files.ts';
import { hashBytes } from '../intake/hash-tree.ts';
import { storeFiles } from '../intake/ingest-attempt.ts';
import type { SourcedTime } from '../intake/sourced-time.ts';
import { isMarkedLate } from '../times/time-evidence.ts';
import { findUpload, identifyUpload, type UploadRecord } from '../times/upload-record.ts';
import { isTrusted } from '../times/upload-time.ts';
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
  let previous: { snapshot: Snapshot; paths: readonly string[] } | undefined;
  for (const snapshot of snapshots) {
    if (previous && hasSameFiles(previous.snapshot, snapshot, previous.paths)) continue;
    previous = { snapshot, paths: listSolutionFiles(snapshot, exercises, catalog) };
    const version = toAttempt(upload, snapshot, previous.paths, exercises, catalog);
    if (!version || (await isUnchanged(version))) continue;
    if (commits.length === maxVersions) break;
    commits.push(version);
  }
  const current = (await isUnchanged(upload)) ? commits.pop() : undefined;
  return { commits, unchangedAt: current?.evidence.found };
}

/** Most commits after a deadline are about another week, and don't need a closer look. */
function hasSameFiles(
  { files: a }: Snapshot,
  { files: b }: Snapshot,
  paths: readonly string[],
): boolean {
  return (
    paths.length > 0 &&
    [...b.keys()].every((path) => a.has(path)) &&
    paths.every((path) => a.get(path)?.content === b.get(path)?.content)
  );
}

function listSolutionFiles(
  { files }: Snapshot,
  exercises: readonly Exercise[],
  catalog: readonly Exercise[],
): string[] {
  const read = (path: string) => files.get(path)!.content;
  const tree = SourceTree.fromPaths([...files.keys()], read);
  const candidates = [...files.keys()].filter((path) => 'keep' in classifyPath(path));
  const matches = matchExerciseFiles(catalog, candidates, (path) => decodeText(read(path)), tree);
  const entries = exercises.flatMap(({ id }) => matches.files.get(id) ?? []);
  return [...new Set(entries.flatMap((entry) => [...tree.readSolution(entry).keys()]))];
}

/** Stores a commit's solutions. Returns undefined if it has no work on the assignment. */
function toAttempt(
  { name, kind, path, relativePath, upload, trees }: UploadFiles,
  snapshot: Snapshot,
  paths: readonly string[],
  exercises: readonly Exercise[],
  catalog: readonly Exercise[],
): LoadedAttempt | undefined {
  const { tree, files } = storeFiles(
    new Map(paths.map((one) => [one, snapshot.files.get(one)!.content])),
    trees,
  );
  const loaded = loadFiles(tree, files, trees, catalog);
  if (!exercises.some(({ id }) => hasStarted(loaded.matches, id))) return undefined;
  const commits = new Map(
    paths.map((one) => [one, { time: snapshot.files.get(one)!.time, isModified: false }]),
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
      : one === chosen && contents.commits.size > 0 && relation !== 'replacement';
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
  attempts.splice(index, 0, commit);
}
