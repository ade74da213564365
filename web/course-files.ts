import { readdirSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { listLanguages } from '../exercises/index.ts';
import { originalLanguage } from '../text/index.ts';

/** What the screens read, by folder. */
const texts: Readonly<Record<string, RegExp>> = {
  lessons: /\.(md|ya?ml)$/,
  exercises: /^[^/]+\/[^/]+\/(exercise\.json|(brief|hints|guide)(\.[\w-]+)?\.md|stub\.ts)$/,
  'cluster/goals': /^[^/]+\/[^/]+\.(json|md|yaml)$/,
  'grader/answer-keys': /^[^/]+\/[^/]+\/reference\.ts$/,
  dist: /^(lesson-index\.json|kit-types\/.*\.d\.ts)$/,
};

const declaredTypes = 'dist/declared-types.json.gz';

/** The course's folder as a page in this language needs it: texts by their paths. Those that end in `.gz` are not compressed yet. */
export function readCourseFiles(language: string): Record<string, string> {
  const others = listLanguages('.').filter((tag) => tag !== language && tag !== originalLanguage);
  const read = Object.entries(texts)
    .flatMap(([dir, pattern]) => listFiles(dir, pattern))
    .filter((path) => !others.includes(path.split(/[./]/).at(-2)!));
  const onlyLookedFor = listFiles('exercises', /^[^/]+\/[^/]+\/(simulation|scene)\.ts$/);
  return Object.fromEntries([
    ...['package.json', ...read].map((path) => [path, readFileSync(path, 'utf8')]),
    [declaredTypes, gunzipSync(readFileSync(declaredTypes)).toString()],
    ...onlyLookedFor.map((path) => [path, '']),
    ...listFiles('dist/simulations', /\.json\.gz$/).map((path) => [path, readHead(path)]),
  ]);
}

/** A simulation without its code, which is loaded when it is played. */
function readHead(path: string): string {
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
