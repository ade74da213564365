import { posix } from 'node:path';
import { listModulePaths } from '../../grader/index.ts';
import { listBareTokens } from '../../text/index.ts';
import type { FileCommit } from '../intake/collected-files.ts';
import type { HandInTime } from '../intake/hand-in-time.ts';
import type { TakenIn } from '../intake/take-in.ts';
import type { ReadAttempt } from './arrival.ts';

type ReadText = (path: string) => string;

/**
 * Dates work from a git repository by the last change to its graded files. A platform's time takes precedence. `whole` is the
 * entry that holds the attempt, because imports can reach all of it.
 */
export function dateByCommits(
  attempt: ReadAttempt,
  whole: TakenIn,
  exercises: readonly string[],
  readText: ReadText,
): ReadAttempt {
  const { time, work } = attempt;
  if (time === null || time.source === 'platform' || work.commits.size === 0) return attempt;
  const commits: HandInTime[] = [];
  const edits: HandInTime[] = [];
  for (const path of listGradedFiles({ ...attempt, work: whole }, exercises, readText)) {
    const commit = findCommit(work, path);
    if (commit) {
      const role = commit.time.isUpperBound ? 'the oldest one available with' : 'which changed';
      commits.push({ ...commit.time, detail: `${commit.time.detail}, ${role} ${path}` });
    }
    if (commit && !commit.isModified) continue;
    const { ms, source } = work.times.get(path) ?? time;
    // The attempt's time is capped by that of its archive, in case the learner's clock was wrong.
    const detail = `the file time of ${path}, which isn't committed`;
    edits.push({ ms: source === time.source ? Math.min(ms, time.ms) : ms, source, detail });
  }
  const [committed, edited] = [findLatest(commits), findLatest(edits)];
  if (edited && (!committed || edited.ms > committed.ms))
    return { ...attempt, time: { ...edited, ...(committed && { notBefore: committed }) } };
  return { ...attempt, time: committed ?? time };
}

/** The files of the assignment's exercises, and all that they import. A stub earns nothing, so it can't make other work late. */
function listGradedFiles(
  { found, work }: ReadAttempt,
  exercises: readonly string[],
  readText: ReadText,
): ReadonlySet<string> {
  const present = exercises.filter((id) => found.files.has(id));
  const started = present.filter((id) => !found.untouched.has(id));
  const files = new Set((started.length > 0 ? started : present).map((id) => found.files.get(id)!));
  // The loop also visits the files that it adds.
  for (const file of files)
    for (const specifier of listImports(readText(file))) {
      const candidates = listModulePaths(posix.join(posix.dirname(file), specifier));
      const imported = candidates.find((path) => work.files.has(path));
      if (imported) files.add(imported);
    }
  return files;
}

/** The relative specifiers that are loaded at run time, so not those of `import type`. */
function listImports(code: string): string[] {
  const statements = listBareTokens(code)
    .join(' ')
    .replace(/\b(?:import|export) type (?:\{[^{}]*\}|\* as \w+|\w+) from '[^']*'/g, '');
  return [...statements.matchAll(/\b(?:from|import) '(\.{1,2}\/[^']*)'/g)].map(([, path]) => path!);
}

/** A file that came out of a committed archive has the commit of that archive. */
function findCommit({ commits, wrapper }: TakenIn, path: string): FileCommit | undefined {
  const isInside = (archive: string) =>
    [path, wrapper + path].some((name) => `/${name}`.includes(`/${archive}/`));
  return commits.get(path) ?? [...commits].find(([archive]) => isInside(archive))?.[1];
}

function findLatest(times: readonly HandInTime[]): HandInTime | undefined {
  return times.toSorted((a, b) => a.ms - b.ms).at(-1);
}
