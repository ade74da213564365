import type { Exercise } from '../../../../exercises/index.ts';
import type { SourceTree } from '../../../../grader/index.ts';
import { isToolingFile } from '../classify-path.ts';
import { containsCode } from '../side-file.ts';
import { getExportedNames } from './exported-names.ts';
import { normalizeFileName } from './normalize-file-name.ts';
import { getStub } from './stubs.ts';

/** How confidently a file matches an exercise. The lowest number wins. */
export const matchRank = { exactPath: 0, similarPath: 1, name: 2, exports: 3 } as const;

/** A file whose name or exports suggest an exercise. */
export interface Candidate {
  readonly exercise: Exercise;
  readonly path: string;
  readonly rank: number;
}

interface FileRoles {
  readonly candidates: readonly Candidate[];
  readonly helpers: ReadonlyMap<string, string>;
  readonly unrecognized: readonly string[];
}

/**
 * Uses imports to tell exercises from the helpers and tests that only look like them. A file at an
 * exercise's own path is always that exercise, as it is in the student's workspace.
 */
export function assignRoles(
  paths: readonly string[],
  lookalikes: readonly Candidate[],
  tree: SourceTree,
  readText: (path: string) => string,
): FileRoles {
  const solutions = new Map(paths.map((path) => [path, tree.readSolution(path)]));
  const imports = (from: string, path: string): boolean =>
    from !== path && solutions.get(from)!.has(path);
  const imported = new Set([...solutions.values()].flatMap((files) => [...files.keys()].slice(1)));
  const isTest = (path: string): boolean =>
    isToolingFile(path) ||
    /['"](?:vitest|node:test)['"/]/.test(readText(path)) ||
    (lookalikes.some((other) => imports(path, other.path)) && !containsCode(readText(path)));
  const isHelperOf = (owner: Candidate, { exercise, path, rank }: Candidate): boolean => {
    if (!imports(owner.path, path)) return false;
    if (owner.exercise === exercise) return owner.rank < rank || !imports(path, owner.path);
    // Among loose files, one exercise may import another under any name.
    return owner.rank === matchRank.exactPath && rank > matchRank.similarPath;
  };
  const plausible = lookalikes.filter(
    ({ exercise, path, rank }) =>
      rank === matchRank.exactPath ||
      mayImplement(readText(path), exercise) ||
      !(imported.has(path) || isTest(path)),
  );
  const candidates = plausible.filter(
    (each) => each.rank === matchRank.exactPath || !plausible.some((one) => isHelperOf(one, each)),
  );
  const owners = candidates.toSorted((a, b) => a.rank - b.rank).map(({ path }) => path);
  const helpers = new Map<string, string>();
  const unused: string[] = [];
  for (const path of paths.filter((each) => !owners.includes(each))) {
    const owner = owners.find((from) => imports(from, path));
    if (owner) helpers.set(path, owner);
    else if (!imported.has(path) && !isTest(path)) unused.push(path);
  }
  const mentioned = new Set(unused.length > 0 ? paths.map(readText).flatMap(listMentions) : []);
  const unrecognized = unused.filter((path) => !mentioned.has(normalizeFileName(path)));
  return { candidates, helpers, unrecognized };
}

function mayImplement(text: string, exercise: Exercise): boolean {
  const { exports } = getStub(exercise);
  return /\bexport\s*\*/.test(text) || [...getExportedNames(text)].some((one) => exports.has(one));
}

/**
 * Lists the file names in quoted paths. A file that a configuration or a commented-out import names
 * isn't part of a solution, but it isn't a misnamed exercise either.
 */
function listMentions(text: string): string[] {
  return Array.from(text.matchAll(/['"`]\.{1,2}\/([^'"`\n]+)['"`]/g), ([, path]) =>
    normalizeFileName(path!.replace(/\.js$/, '')),
  );
}
