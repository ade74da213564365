import { readdirSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { suiteHashesPath } from '../grader/index.ts';
import { itemsOf } from '../learner/index.ts';
import type { Course } from './reading/course.ts';

/** The files that the workbench reads, as a pattern per directory. */
const filePatterns: Readonly<Record<string, RegExp>> = {
  // The grader consults the English brief when it explains a failure.
  exercises: /^[^/]+\/[^/]+\/(exercise\.json|brief\.md|stub\.ts)$/,
  'grader/answer-keys': /^[^/]+\/[^/]+\/reference\.ts$/,
  dist: /^kit-types\/.*\.d\.ts$/,
};

const builtFiles = ['dist/declared-types.json.gz', suiteHashesPath];

/**
 * Returns the course files that the workbench needs, keyed by path. Entries ending in
 * `.gz` aren't compressed yet.
 */
export function readCourseFiles(course: Course): Record<string, string> {
  const paths = Object.entries(filePatterns).flatMap(([dir, pattern]) => listFiles(dir, pattern));
  // Lessons have their own pages, so the workbench only needs their order and their takeaways.
  const lessonHeads = JSON.stringify(course.lessons, [
    'id',
    'component',
    'title',
    'summary',
    'minutes',
    'language',
  ]);
  const existenceOnlyPaths = listFiles('exercises', /^[^/]+\/[^/]+\/(simulation|scene)\.ts$/);
  return Object.fromEntries([
    ...['package.json', ...paths].map((path) => [path, readFileSync(path, 'utf8')]),
    ['exercise-titles.json', JSON.stringify(course.original ? getExerciseTitles(course) : {})],
    ['lessons/heads.json', lessonHeads],
    ...builtFiles.map((path) => [path, gunzipSync(readFileSync(path)).toString()]),
    ...existenceOnlyPaths.map((path) => [path, '']),
    ...listFiles('dist/simulations', /\.json\.gz$/).map((path) => [
      path,
      readSimulationMetadata(path),
    ]),
  ]);
}

/** Maps ids to titles, because the workbench has no translated briefs to take them from. */
function getExerciseTitles({ outline }: Course): Record<string, string> {
  const exercises = itemsOf(outline).filter((item) => item.kind === 'exercise');
  return Object.fromEntries(exercises.map(({ id, exercise }) => [id, exercise.title]));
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
