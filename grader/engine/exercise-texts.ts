import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, publicFiles } from '../../exercises/index.ts';
import type { ExerciseTexts } from '../verdict/short-form/glossary.ts';

/**
 * Reads the stub and the brief, which failure messages take their terms from. Grading works without
 * them too.
 */
export function readExerciseTexts({ dir }: Exercise): ExerciseTexts {
  const read = (file: string) =>
    existsSync(join(dir, file)) ? readFileSync(join(dir, file), 'utf8') : '';
  return { stub: read(publicFiles.stub), brief: read(publicFiles.brief) };
}
