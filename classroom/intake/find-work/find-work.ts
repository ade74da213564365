import type { Exercise } from '../../../exercises/index.ts';
import { getExportedNames } from './exported-names.ts';
import { getBaseName, normalizeFileName } from './normalize-file-name.ts';
import { isUntouched, stubOf } from './stubs.ts';
import { whyUnfit } from './why-unfit.ts';

/** What a submission holds, as far as the course knows it. */
export interface FoundWork {
  /** Exercise -> its file. */
  readonly files: ReadonlyMap<string, string>;
  /** Exercises whose file is the stub, as learners get it. */
  readonly untouched: ReadonlySet<string>;
  /** Exercise -> its file, which holds no text that could be graded, and why. */
  readonly unfit: ReadonlyMap<string, { readonly path: string; readonly why: string }>;
  /** Exercise -> several different files that could all be it: none is chosen. */
  readonly unclear: ReadonlyMap<string, readonly string[]>;
  /** Exercise -> further files that look like it but lie in a less likely place. */
  readonly passedOver: ReadonlyMap<string, readonly string[]>;
  /** Files that belong to no exercise of the course and that no other file imports. */
  readonly others: readonly string[];
}

/** How sure it is that a file belongs to an exercise. The lowest number wins. */
const sureness = { place: 0, likePlace: 1, name: 2, exports: 3 } as const;

interface Claim {
  readonly exercise: Exercise;
  readonly path: string;
  readonly rank: number;
}

/**
 * Finds the exercises' files in a submission: `etcd/mvcc-store.ts` at its top or below the folder that holds most of them; else
 * a file of such a place or name, however it was copied or spelled; else one that exports what the exercise's stub exports.
 * `catalog` holds all exercises of the course. `readText` gives a file's text.
 */
export function findWork(
  catalog: readonly Exercise[],
  paths: readonly string[],
  readText: (path: string) => string,
): FoundWork {
  const prefix = likeliestPrefix(catalog, paths);
  const claims = paths.flatMap((path) => claimOf(path, catalog, prefix, readText) ?? []);
  const claimed = new Set(claims.map(({ path }) => path));
  const found = {
    files: new Map(),
    untouched: new Set<string>(),
    unfit: new Map(),
    unclear: new Map(),
    passedOver: new Map(),
  };
  for (const exercise of catalog) {
    const own = withoutCopies(
      claims.filter((claim) => claim.exercise === exercise),
      readText,
    );
    if (own.length === 0) continue;
    const rank = Math.min(...own.map((claim) => claim.rank));
    const best = own.filter((claim) => claim.rank === rank).map(({ path }) => path);
    const text = readText(best[0]!);
    const rest = own
      .filter((claim) => claim.rank !== rank && !isHelper(claim, text))
      .map(({ path }) => path);
    const why = whyUnfit(text);
    if (best.length > 1) found.unclear.set(exercise.id, best);
    else if (why) found.unfit.set(exercise.id, { path: best[0], why });
    else found.files.set(exercise.id, best[0]);
    if (best.length === 1 && isUntouched(text, exercise)) found.untouched.add(exercise.id);
    if (best.length === 1 && rest.length > 0) found.passedOver.set(exercise.id, rest);
  }
  const unclaimed = paths.filter((path) => !claimed.has(path));
  const imported = unclaimed.length > 0 ? importedNames(paths.map(readText)) : new Set();
  return { ...found, others: unclaimed.filter((path) => !imported.has(normalizeFileName(path))) };
}

function claimOf(
  path: string,
  catalog: readonly Exercise[],
  prefix: string | null,
  readText: (path: string) => string,
): Claim | null {
  const placed = catalog.find(({ file }) => prefix !== null && path === prefix + file);
  if (placed) return { exercise: placed, path, rank: sureness.place };
  const name = normalizeFileName(path);
  const named = catalog.filter((exercise) => nameOf(exercise) === name);
  const alike = named.find(
    ({ component }) => normalizeFileName(folderOf(path)) === normalizeFileName(component),
  );
  if (alike) return { exercise: alike, path, rank: sureness.likePlace };
  if (named.length === 1) return { exercise: named[0]!, path, rank: sureness.name };
  const exercise = exerciseByExports(named.length > 0 ? named : catalog, readText(path));
  return exercise && { exercise, path, rank: sureness.exports };
}

/** A file that the exercise's text imports can export the same names. */
function isHelper({ path, rank }: Claim, text: string): boolean {
  return rank === sureness.exports && importedNames([text]).has(normalizeFileName(path));
}

const names = new WeakMap<Exercise, string>();

/** An exercise's bare name. It is asked for with every file of every learner. */
function nameOf(exercise: Exercise): string {
  const name = names.get(exercise) ?? normalizeFileName(exercise.file);
  names.set(exercise, name);
  return name;
}

/** Names of the files that some texts import from beside them. */
function importedNames(texts: readonly string[]): ReadonlySet<string> {
  return new Set(
    texts.flatMap((text) =>
      [...text.matchAll(/['"`]\.{1,2}\/([^'"`\n]+)['"`]/g)].map(([, path]) =>
        normalizeFileName(path!.replace(/\.js$/, '')),
      ),
    ),
  );
}

/** The name of the folder that a file lies in; empty at the top. */
function folderOf(path: string): string {
  return getBaseName(path.slice(0, Math.max(0, path.lastIndexOf('/'))));
}

/** The one exercise of which the text exports at least half, and more than of any other. */
function exerciseByExports(exercises: readonly Exercise[], text: string): Exercise | null {
  const names = getExportedNames(text);
  if (names.size === 0) return null;
  const shares = exercises
    .map((exercise) => {
      const { exports } = stubOf(exercise);
      return {
        exercise,
        share: [...exports].filter((name) => names.has(name)).length / exports.size,
      };
    })
    .sort((a, b) => b.share - a.share);
  const [first, second] = shares;
  return first && first.share >= 0.5 && first.share > (second?.share ?? 0) ? first.exercise : null;
}

/** Of equal files the surest one is enough. An untouched stub or an empty file says nothing beside a file that was worked on. */
function withoutCopies(claims: readonly Claim[], readText: (path: string) => string): Claim[] {
  if (claims.length < 2) return [...claims];
  const seen = new Set<string>();
  const different = [...claims]
    .sort((a, b) => a.rank - b.rank)
    .filter(({ path }) => {
      const text = readText(path);
      return !seen.has(text) && seen.add(text);
    });
  const worked = different.filter(({ path, exercise }) => {
    const text = readText(path);
    return !isUntouched(text, exercise) && whyUnfit(text) === null;
  });
  return worked.length > 0 ? worked : different.slice(0, 1);
}

/** The workspace packed as a whole lies in some folder: the one that holds most of the exercises' files. */
function likeliestPrefix(exercises: readonly Exercise[], paths: readonly string[]): string | null {
  const counts = new Map<string, number>();
  for (const path of paths)
    for (const { file } of exercises)
      if (path === file || path.endsWith(`/${file}`)) {
        const prefix = path.slice(0, path.length - file.length);
        counts.set(prefix, (counts.get(prefix) ?? 0) + 1);
      }
  const [best] = [...counts].sort(
    ([a, m], [b, n]) => n - m || a.length - b.length || (a < b ? -1 : 1),
  );
  return best?.[0] ?? null;
}
