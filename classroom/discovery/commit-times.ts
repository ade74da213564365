import { posix } from 'node:path';
import { listModulePaths } from '../../grader/index.ts';
import { listNormalizedTokens } from '../../text/index.ts';
import type { FileCommit } from '../intake/file-collector.ts';
import type { AttemptContents } from '../intake/ingest-attempt.ts';
import type { SourcedTime } from '../intake/sourced-time.ts';
import type { LoadedAttempt } from './class-submissions.ts';

type ReadText = (path: string) => string;

/**
 * Sets the time of an attempt from a git repository to the last change to its graded files. A
 * platform's timestamp takes precedence. `entryContents` covers the whole entry, because imports
 * can reach outside the attempt.
 */
export function dateByCommits(
  attempt: LoadedAttempt,
  entryContents: AttemptContents,
  exercises: readonly string[],
  readText: ReadText,
): LoadedAttempt {
  const { time, contents } = attempt;
  if (time === null || time.source === 'platform' || contents.commits.size === 0) return attempt;
  const commits: SourcedTime[] = [];
  const edits: SourcedTime[] = [];
  for (const path of listGradedFiles(
    { ...attempt, contents: entryContents },
    exercises,
    readText,
  )) {
    const commit = findCommit(contents, path);
    if (commit) {
      const role = commit.time.isUpperBound ? 'the oldest one available with' : 'which changed';
      commits.push({ ...commit.time, detail: `${commit.time.detail}, ${role} ${path}` });
    }
    if (commit && !commit.isModified) continue;
    const { ms, source } = contents.times.get(path) ?? time;
    // The attempt's time is capped at its archive's time, in case the student's clock was wrong.
    const detail = `the file time of ${path}, which isn't committed`;
    edits.push({ ms: source === time.source ? Math.min(ms, time.ms) : ms, source, detail });
  }
  const [committed, edited] = [findLatest(commits), findLatest(edits)];
  if (edited && (!committed || edited.ms > committed.ms))
    return { ...attempt, time: { ...edited, ...(committed && { notBefore: committed }) } };
  return { ...attempt, time: committed ?? time };
}

/**
 * Lists the assignment's exercise files and everything they import. An unchanged stub earns
 * nothing, so it can't make other work late.
 */
function listGradedFiles(
  { matches, contents }: LoadedAttempt,
  exercises: readonly string[],
  readText: ReadText,
): ReadonlySet<string> {
  const present = exercises.filter((id) => matches.files.has(id));
  const started = present.filter((id) => !matches.untouched.has(id));
  const files = new Set(
    (started.length > 0 ? started : present).map((id) => matches.files.get(id)!),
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

/** Finds a file's commit. A file extracted from a committed archive gets the archive's commit. */
function findCommit(
  { commits, archivePrefix }: AttemptContents,
  path: string,
): FileCommit | undefined {
  const isInside = (archive: string) =>
    [path, archivePrefix + path].some((name) => `/${name}`.includes(`/${archive}/`));
  return commits.get(path) ?? [...commits].find(([archive]) => isInside(archive))?.[1];
}

function findLatest(times: readonly SourcedTime[]): SourcedTime | undefined {
  return times.toSorted((a, b) => a.ms - b.ms).at(-1);
}
