// Works out when work in a git repository was submitted, for the late penalty. Only the graded
// files count, so a student who edits the README after the deadline isn't late.
//
// An entry is a file or folder in the teacher's submissions directory. It holds one or more
// attempts, which are separate uploads of the student's work. Every time has a `source` (platform,
// commit, archive or files) and a `detail` that tells the teacher where it came from.
import { posix } from 'node:path';
import { listModulePaths } from '../../grader/index.ts';
import { listNormalizedTokens } from '../../text/index.ts';
import type { FileCommit } from '../intake/file-collector.ts';
import type { AttemptContents } from '../intake/ingest-attempt.ts';
import type { SourcedTime } from '../intake/sourced-time.ts';
import type { LoadedAttempt } from './class-submissions.ts';

type ReadText = (path: string) => string;

/**
 * Returns the attempt with its `time` set to the last change to a graded file. The first rule that
 * applies wins:
 * 1. If the time is unknown or comes from the learning platform, or there are no commits, it stays
 *    as it is.
 * 2. If an uncommitted change is newer than every graded file's commit, that file's modification
 *    time is used. The newest commit is attached as `notBefore`, because copying a file resets its
 *    modification time but not its commit time.
 * 3. Otherwise, the newest commit that changed a graded file is used, if there is one.
 *
 * `entryContents` has the files of the whole entry, because a graded file may import one from
 * outside its attempt.
 */
export function dateByCommits(
  attempt: LoadedAttempt,
  entryContents: AttemptContents,
  exercises: readonly string[],
  readText: ReadText,
): LoadedAttempt {
  const { time, contents } = attempt;
  if (time === null || time.source === 'platform' || contents.commits.size === 0) return attempt;
  const commitTimes: SourcedTime[] = [];
  const uncommittedTimes: SourcedTime[] = [];
  for (const path of listGradedFiles(
    { ...attempt, contents: entryContents },
    exercises,
    readText,
  )) {
    const commit = findCommit(contents, path);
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
  const [latestCommit, latestUncommitted] = [findLatest(commitTimes), findLatest(uncommittedTimes)];
  if (latestUncommitted && (!latestCommit || latestUncommitted.ms > latestCommit.ms))
    return {
      ...attempt,
      time: { ...latestUncommitted, ...(latestCommit && { notBefore: latestCommit }) },
    };
  return { ...attempt, time: latestCommit ?? time };
}

/**
 * Lists the files that affect the grade: the assignment's exercise files and everything they
 * import. Exercises that are still the unchanged stub (the starter file) are left out, since they
 * earn nothing and shouldn't make other work late. If all of them are unchanged, they all count.
 */
function listGradedFiles(
  { matches, contents }: LoadedAttempt,
  exercises: readonly string[],
  readText: ReadText,
): ReadonlySet<string> {
  const submittedExercises = exercises.filter((id) => matches.files.has(id));
  const startedExercises = submittedExercises.filter((id) => !matches.untouched.has(id));
  const files = new Set(
    (startedExercises.length > 0 ? startedExercises : submittedExercises).map(
      (id) => matches.files.get(id)!,
    ),
  );
  // The loop also visits the files that it adds.
  for (const file of files)
    for (const specifier of listImports(readText(file))) {
      const candidates = listModulePaths(posix.join(posix.dirname(file), specifier));
      const imported = candidates.find((path) => contents.files.has(path));
      if (imported) files.add(imported);
    }
  return files;
}

/**
 * Lists the relative import specifiers that are loaded at run time, which excludes `import type`.
 */
function listImports(code: string): string[] {
  const statements = listNormalizedTokens(code)
    .join(' ')
    .replace(/\b(?:import|export) type (?:\{[^{}]*\}|\* as \w+|\w+) from '[^']*'/g, '');
  return [...statements.matchAll(/\b(?:from|import) '(\.{1,2}\/[^']*)'/g)].map(([, path]) => path!);
}

/**
 * Finds the last commit that changed a file. A file extracted from a committed archive, such as a
 * zip in the repository, gets the archive's commit.
 */
function findCommit(
  { commits, archivePrefix }: AttemptContents,
  path: string,
): FileCommit | undefined {
  const isInArchive = (archive: string) =>
    [path, archivePrefix + path].some((name) => `/${name}`.includes(`/${archive}/`));
  return commits.get(path) ?? [...commits].find(([archive]) => isInArchive(archive))?.[1];
}

function findLatest(times: readonly SourcedTime[]): SourcedTime | undefined {
  return times.toSorted((a, b) => a.ms - b.ms).at(-1);
}
