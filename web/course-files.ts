import { readdirSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { listLanguages } from '../exercises/index.ts';
import { originalLanguage } from '../text/index.ts';

/** The files that the UI reads, as a pattern per directory. */
const filePatterns: Readonly<Record<string, RegExp>> = {
  lessons: /\.(md|ya?ml)$/,
  exercises: /^[^/]+\/[^/]+\/(exercise\.json|(brief|hints|guide)(\.[\w-]+)?\.md|stub\.ts)$/,
  'cluster/goals': /^[^/]+\/[^/]+\.(json|md|yaml)$/,
  'grader/answer-keys': /^[^/]+\/[^/]+\/reference\.ts$/,
  dist: /^(lesson-index\.json|kit-types\/.*\.d\.ts)$/,
};

const declaredTypes = 'dist/declared-types.json.gz';

/**
 * Returns the course files that a page in this language needs, keyed by path. Entries ending in
 * `.gz` aren't compressed yet.
 */
export function readCourseFiles(language: string): Record<string, string> {
  const otherLanguages = listLanguages('.').filter(
    (tag) => tag !== language && tag !== originalLanguage,
  );
  const paths = Object.entries(filePatterns)
    .flatMap(([dir, pattern]) => listFiles(dir, pattern))
    .filter((path) => !otherLanguages.includes(path.split(/[./]/).at(-2)!));
  const existenceOnlyPaths = listFiles('exercises', /^[^/]+\/[^/]+\/(simulation|scene)\.ts$/);
  return Object.fromEntries([
    ...['package.json', ...paths].map((path) => [path, readFileSync(path, 'utf8')]),
    [declaredTypes, gunzipSync(readFileSync(declaredTypes)).toString()],
    ...existenceOnlyPaths.map((path) => [path, '']),
    ...listFiles('dist/simulations', /\.json\.gz$/).map((path) => [
      path,
      readSimulationMetadata(path),
    ]),
  ]);
}

/** Reads a built simulation without its code, which is loaded when it's played. */
function readSimulationMetadata(path: string): string {
  const built = JSON.parse(gunzipSync(readFileSync(path)).toString()) as object;
  return JSON.stringify({ ...built, code: undefined, inputs: undefined });
}

function listFiles(dir: string, pattern: RegExp): string[] {
  return readdirSync(dir, { recursive: true, encoding: 'utf8' })
    .map((name) => name.replaceAll('\\', '/'))
    .filter((name) => pattern.test(name))
    .sort()
    .map((name) => `${dir}/${name}`);
}
