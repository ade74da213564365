// Works out when work in a git repository was submitted, for the late penalty. Only the graded
// files count, so a student who edits the README after the deadline isn't late.
//
// An entry is a file or folder in the teacher's submissions directory. It holds one or more
// attempts, which are separate uploads of the student's work. Every time has a `source` (platform,
// commit, archive or files) and a `detail` that tells the teacher where it came from.
import type { SourceTree } from '../../../grader/index.ts';
import type { TimeEvidence } from '../../uploads/times/time-evidence.ts';
import type { CommitHistory } from '../../uploads/unpacking/commit-history.ts';
import type { AttemptContents } from '../../uploads/unpacking/ingest-attempt.ts';
import type { SourcedTime } from '../../uploads/unpacking/sourced-time.ts';
import type { UploadFiles } from './class-submissions.ts';

/**
 * Returns the time of the last change to a graded file. The first rule that
 * applies wins:
 * 1. If the time is unknown or comes from the learning platform, or there are no commits, git
 *    has no say, and the result is undefined.
 * 2. If an uncommitted change is newer than every graded file's commit, that file's modification
 *    time is used. The newest commit is attached as `notBefore`, because copying a file resets its
 *    modification time but not its commit time.
 * 3. Otherwise, the newest commit that changed a graded file is used, if there is one.
 *
 * `tree` has the files of the whole entry, because a graded file may import one from
 * outside its attempt.
 */
export function dateByCommits(
  attempt: Pick<UploadFiles, 'contents' | 'matches'>,
  tree: SourceTree,
  exercises: readonly string[],
): SourcedTime | undefined {
  const { contents } = attempt;
  const { time } = contents;
  if (!isFromContents(time) || contents.commits.size === 0) return undefined;
  const commitTimes: SourcedTime[] = [];
  const uncommittedTimes: SourcedTime[] = [];
  for (const path of listGradedFiles(attempt, tree, exercises)) {
    const commit = findByFile(contents.commits, contents, path);
    if (commit) {
      // With an incomplete history, the file may be older than the commit that was found.
      const relationToFile = commit.time.isUpperBound
        ? 'the oldest one available with'
        : 'which changed';
      commitTimes.push({
        ...commit.time,
        detail: `${commit.time.detail}, ${relationToFile} ${path}`,
      });
    }
    if (commit && !commit.isModified) continue;
    // The file is uncommitted or was edited since its commit, so use its modification time.
    const { ms, source } = contents.times.get(path) ?? time;
    const detail = `the file time of ${path}, which isn't committed`;
    // A file can't be newer than the attempt's own time from the same source. For an archive, that
    // corrects a student's wrong clock.
    uncommittedTimes.push({
      ms: source === time.source ? Math.min(ms, time.ms) : ms,
      source,
      detail,
    });
  }
  const latestCommit = findLatest(commitTimes);
  const latestUncommitted = findLatest(uncommittedTimes);
  if (latestUncommitted && (!latestCommit || latestUncommitted.ms > latestCommit.ms))
    return { ...latestUncommitted, notBefore: latestCommit };
  return latestCommit ?? time;
}

/** Finds what git should have told us about the graded files, but couldn't. */
export function findHistoryGaps(
  attempt: Pick<UploadFiles, 'contents' | 'matches'>,
  tree: SourceTree,
  exercises: readonly string[],
  history: CommitHistory,
  gitTime: SourcedTime | undefined,
): Pick<TimeEvidence, 'historyProblem' | 'lacksVersions'> {
  const { contents, matches } = attempt;
  const { missing = [] } =
    history.find(exercises.flatMap((id) => matches.files.get(id) ?? [])) ?? {};
  if (!isFromContents(contents.time) || history.problems.size + missing.length === 0) return {};
  const paths = [...listGradedFiles(attempt, tree, exercises)];
  const [historyProblem] = paths.flatMap(
    (path) => findByFile(history.problems, contents, path) ?? [],
  );
  if (historyProblem) return { historyProblem };
  // Work that changed after the deadline may have had other files. If it didn't, most of what's
  // missing is about another week.
  const isChanged = gitTime !== undefined && gitTime.ms > history.sinceMs;
  const isGraded = (gap: string) => paths.some((path) => `/${path}`.endsWith(`/${gap}`));
  return missing.some((gap) => isChanged || isGraded(gap)) ? { lacksVersions: true } : {};
}

function isFromContents(time: SourcedTime | null): time is SourcedTime {
  return time !== null && time.source !== 'platform';
}

/**
 * Lists the files that affect the grade: the assignment's exercise files and everything they
 * import. Exercises that are still the unchanged stub (the starter file) are left out, since they
 * earn nothing and shouldn't make other work late. If all of them are unchanged, they all count.
 */
function listGradedFiles(
  { matches }: Pick<UploadFiles, 'contents' | 'matches'>,
  tree: SourceTree,
  exercises: readonly string[],
): ReadonlySet<string> {
  const submittedExercises = exercises.filter((id) => matches.files.has(id));
  const startedExercises = submittedExercises.filter((id) => !matches.untouched.has(id));
  return new Set(
    (startedExercises.length > 0 ? startedExercises : submittedExercises).flatMap((id) => [
      ...tree.readSolution(matches.files.get(id)!, { runtimeOnly: true }).keys(),
    ]),
  );
}

/**
 * Looks up what git knows about a file. A file extracted from a committed archive, such as a zip in
 * the repository, gets the archive's value.
 */
function findByFile<Value>(
  values: ReadonlyMap<string, Value>,
  { archivePrefix }: AttemptContents,
  path: string,
): Value | undefined {
  const isInArchive = (archive: string) =>
    [path, archivePrefix + path].some((name) => `/${name}`.includes(`/${archive}/`));
  return values.get(path) ?? [...values].find(([archive]) => isInArchive(archive))?.[1];
}

function findLatest(times: readonly SourcedTime[]): SourcedTime | undefined {
  return times.toSorted((a, b) => a.ms - b.ms).at(-1);
}
