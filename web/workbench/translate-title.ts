import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';

let titles: Readonly<Record<string, string>> | undefined;

/** Returns the exercise with its title in the page's language. The catalog stays English. */
export function translateTitle(exercise: Exercise): Exercise {
  titles ??= JSON.parse(readFileSync(join(courseRoot, 'exercise-titles.json'), 'utf8'));
  return { ...exercise, title: titles![exercise.id] ?? exercise.title };
}
