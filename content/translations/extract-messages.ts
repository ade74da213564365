import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';

const sourcePattern = /\.tsx?$|\/exercise\.json$/;
const testPattern = /\.test\.tsx?$|\/(?:answer-keys|fixture|testing)\//;

const stringLiteral = /'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"/.source;
/** Captures the id in a call to `t`, `msg` or `plural`. */
const callPattern = new RegExp(
  String.raw`\b(?:t\(|msg\(|plural\(\s*(?:${stringLiteral}),)\s*(${stringLiteral})`,
  'g',
);

/** The translatable fields of `exercise.json`. An exercise's title comes from its brief. */
interface ExerciseTexts {
  readonly does?: string;
  readonly milestone?: { readonly title: string };
  readonly steps?: object;
  readonly points?: object;
}

/** Returns the ids of the messages in the given source files, or in the whole course. */
export function extractMessages(
  root: string,
  paths: readonly string[] = listFiles(root),
): Set<string> {
  const sources = paths.filter((path) => sourcePattern.test(path) && !testPattern.test(path));
  return new Set(
    sources.flatMap((path) => {
      const text = readFileSync(join(root, path), 'utf8');
      return path.endsWith('.json') ? extractFromExercise(JSON.parse(text)) : extractFromCode(text);
    }),
  );
}

/**
 * Lists the files of every layer. All but the front ends and the libraries have an `index.ts`, and
 * unlike a learner's workspace, none has a package.json.
 */
function listFiles(root: string): string[] {
  return readdirSync(root)
    .filter(
      (dir) => ['bin', 'libraries', 'web'].includes(dir) || existsSync(join(root, dir, 'index.ts')),
    )
    .filter((dir) => !existsSync(join(root, dir, 'package.json')))
    .flatMap((dir) =>
      readdirSync(join(root, dir), { recursive: true, encoding: 'utf8' }).map(
        (path) => `${dir}/${path.replaceAll(sep, '/')}`,
      ),
    )
    .sort();
}

function extractFromCode(code: string): string[] {
  return Array.from(code.matchAll(callPattern), ([, literal]) =>
    literal!.slice(1, -1).replace(/\\(.)/g, (_, escaped) => (escaped === 'n' ? '\n' : escaped)),
  );
}

function extractFromExercise(exercise: ExerciseTexts): string[] {
  const titles = listStepTitles(exercise).map((title) => `step::${title}`);
  const { milestone } = exercise;
  if (milestone?.title) titles.push(`milestone::${milestone.title}`);
  return exercise.does ? [exercise.does, ...titles] : titles;
}

/** Returns the English titles of an exercise's steps and test groups. */
export function listStepTitles({ steps, points }: ExerciseTexts): string[] {
  return Object.keys({ ...steps, ...points });
}
