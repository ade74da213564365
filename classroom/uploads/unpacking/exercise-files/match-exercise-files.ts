import type { Exercise } from '../../../../exercises/index.ts';
import { hashSolution, SourceTree } from '../../../../grader/index.ts';
import { projectExercise } from '../../../inputs/assignment/project.ts';
import { assignRoles, type Candidate, matchRank } from './assign-roles.ts';
import { getExportedNames } from './exported-names.ts';
import { matchProjects } from './match-projects.ts';
import { normalizeFileName } from './normalize-file-name.ts';
import { getStub, isUnchangedStub } from './stubs.ts';
import { validateSourceText } from './validate-source-text.ts';

/**
 * The result of matching a submission's files to the course's exercises. The maps are keyed by
 * exercise id.
 */
export interface ExerciseMatches {
  /** The path of each exercise's file. */
  readonly files: ReadonlyMap<string, string>;
  /** The hash of each of those files together with its imports. */
  readonly hashes: ReadonlyMap<string, string>;
  /** Maps the path of each imported file that isn't an exercise, and of a project's, to a file that needs it. */
  readonly helpers: ReadonlyMap<string, string>;
  /** The exercises whose file is the unchanged stub. */
  readonly untouched: ReadonlySet<string>;
  /** Matching files whose content can't be graded, with the reason. */
  readonly invalid: ReadonlyMap<string, { readonly path: string; readonly reason: string }>;
  /** Exercises with several different files that match equally well. None of them is chosen. */
  readonly ambiguous: ReadonlyMap<string, readonly string[]>;
  /** Other files that match an exercise but are in a less likely location. */
  readonly duplicates: ReadonlyMap<string, readonly string[]>;
  /** Files that are neither an exercise, a helper nor one of the student's own tests. */
  readonly unrecognized: readonly string[];
}

/** Returns whether an exercise has a file that isn't the unchanged stub. */
export function hasStarted({ files, untouched }: ExerciseMatches, id: string): boolean {
  return files.has(id) && !untouched.has(id);
}

/**
 * Matches a submission's files to exercises. Prefers the expected path, such as
 * `etcd/mvcc-store.ts`, at the root or under the folder that has the most exercise files. Falls
 * back to a similar path or name, ignoring spelling and copy suffixes, and then to a file that
 * exports the same names as the stub. `catalog` has every exercise in the course. Pass `tree` if
 * the files can import others besides `paths`.
 */
export function matchExerciseFiles(
  catalog: readonly Exercise[],
  paths: readonly string[],
  readText: (path: string) => string,
  tree: SourceTree = SourceTree.fromPaths(paths, (path) => Buffer.from(readText(path))),
): ExerciseMatches {
  const { entries, isUntouched, owners, strays } = matchProjects(paths, readText, tree);
  const rest = paths.filter((path) => !owners.has(path) && !strays.includes(path));
  const prefix = findWorkspacePrefix(catalog, rest);
  const lookalikes = rest.flatMap((path) => matchFile(path, catalog, prefix, readText) ?? []);
  const { candidates, helpers, unrecognized } = assignRoles(rest, lookalikes, tree, readText);
  const matches = {
    files: new Map(),
    untouched: new Set<string>(),
    invalid: new Map(),
    ambiguous: new Map(),
    duplicates: new Map(),
  };
  for (const exercise of catalog) {
    const exerciseCandidates = dedupeCandidates(
      candidates.filter((candidate) => candidate.exercise === exercise),
      readText,
      tree,
    );
    if (exerciseCandidates.length === 0) continue;
    const rank = Math.min(...exerciseCandidates.map((candidate) => candidate.rank));
    const best = exerciseCandidates
      .filter((candidate) => candidate.rank === rank)
      .map(({ path }) => path);
    const text = readText(best[0]!);
    const rest = exerciseCandidates
      .filter((candidate) => candidate.rank !== rank)
      .map(({ path }) => path);
    const reason = validateSourceText(text);
    if (best.length > 1) matches.ambiguous.set(exercise.id, best);
    else if (reason) matches.invalid.set(exercise.id, { path: best[0], reason });
    else matches.files.set(exercise.id, best[0]);
    if (best.length === 1 && isUnchangedStub(text, exercise)) matches.untouched.add(exercise.id);
    if (best.length === 1 && rest.length > 0) matches.duplicates.set(exercise.id, rest);
  }
  const { id: project } = projectExercise;
  if (entries.length > 1) matches.ambiguous.set(project, entries);
  else if (entries.length === 1) matches.files.set(project, entries[0]);
  else if (strays.length > 0) matches.invalid.set(project, { path: strays[0], reason: noScript });
  if (isUntouched) matches.untouched.add(project);
  const hashes = new Map(Array.from(matches.files, ([id, path]) => [id, hashSolution(tree, path)]));
  return { ...matches, hashes, helpers: new Map([...helpers, ...owners]), unrecognized };
}

const noScript = `there is no script ${projectExercise.file} to start it`;

function matchFile(
  path: string,
  catalog: readonly Exercise[],
  prefix: string | null,
  readText: (path: string) => string,
): Candidate | null {
  const exact = catalog.find(({ file }) => prefix !== null && path === prefix + file);
  if (exact) return { exercise: exact, path, rank: matchRank.exactPath };
  const name = normalizeFileName(path);
  const named = catalog.filter((exercise) => getNormalizedName(exercise) === name);
  const parent = normalizeFileName(path.split('/').at(-2) ?? '');
  const similar = named.find(({ component }) => normalizeFileName(component) === parent);
  if (similar) return { exercise: similar, path, rank: matchRank.similarPath };
  if (named.length === 1) return { exercise: named[0]!, path, rank: matchRank.name };
  const exercise = findExerciseByExports(named.length > 0 ? named : catalog, readText(path));
  return exercise && { exercise, path, rank: matchRank.exports };
}

const names = new WeakMap<Exercise, string>();

/**
 * Returns an exercise's normalized file name. Cached, because it's needed for every file of every
 * student.
 */
export function getNormalizedName(exercise: Exercise): string {
  const name = names.get(exercise) ?? normalizeFileName(exercise.file);
  names.set(exercise, name);
  return name;
}

/**
 * Finds the exercise whose exports the text covers best. It must cover at least half of them, and
 * beat every other exercise.
 */
function findExerciseByExports(exercises: readonly Exercise[], text: string): Exercise | null {
  const names = getExportedNames(text);
  if (names.size === 0) return null;
  const shares = exercises
    .map((exercise) => {
      const { exports } = getStub(exercise);
      return {
        exercise,
        share: [...exports].filter((name) => names.has(name)).length / exports.size,
      };
    })
    .sort((a, b) => b.share - a.share);
  const [first, second] = shares;
  return first && first.share >= 0.5 && first.share > (second?.share ?? 0) ? first.exercise : null;
}

/**
 * Keeps only the best match among identical solutions. Also drops unchanged stubs and invalid files if
 * there's a file with real work.
 */
function dedupeCandidates(
  candidates: readonly Candidate[],
  readText: (path: string) => string,
  tree: SourceTree,
): Candidate[] {
  if (candidates.length < 2) return [...candidates];
  const seen = new Set<string>();
  const different = [...candidates]
    .sort((a, b) => a.rank - b.rank)
    .filter(({ path }) => {
      const text = readText(path);
      const hash = hashSolution(tree, path);
      // A stray copy of the file alone isn't another version.
      const isCopy = seen.has(tree.readSolution(path).size > 1 ? hash : text);
      return !isCopy && seen.add(text).add(hash);
    });
  const withWork = different.filter(({ path, exercise }) => {
    const text = readText(path);
    return !isUnchangedStub(text, exercise) && validateSourceText(text) === null;
  });
  return withWork.length > 0 ? withWork : different.slice(0, 1);
}

/** Finds the workspace's root in a submission, which is the folder with the most exercise files. */
function findWorkspacePrefix(
  exercises: readonly Exercise[],
  paths: readonly string[],
): string | null {
  const counts = new Map<string, number>();
  for (const path of paths) {
    for (const { file } of exercises) {
      if (path === file || path.endsWith(`/${file}`)) {
        const prefix = path.slice(0, path.length - file.length);
        counts.set(prefix, (counts.get(prefix) ?? 0) + 1);
      }
    }
  }
  const [best] = [...counts].sort(
    ([a, m], [b, n]) => n - m || a.length - b.length || (a < b ? -1 : 1),
  );
  return best?.[0] ?? null;
}
