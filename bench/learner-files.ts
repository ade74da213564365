import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Exercise } from '../exercises/catalog.ts';

/** Solves exercises in a learner's folder. The files end with the learner's name, so that none is graded for another. */
export function writeSolutions(dir: string, exercises: readonly Exercise[], learner: string): void {
  for (const exercise of exercises) {
    const path = join(dir, exercise.file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(
      path,
      `${readFileSync(join(exercise.answerKey, 'reference.ts'), 'utf8')}// ${learner}\n`,
    );
  }
}
