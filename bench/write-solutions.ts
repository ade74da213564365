import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Exercise } from '../exercises/catalog.ts';

/**
 * Writes the reference solutions into a learner's directory. Each file ends with the learner's
 * name, so that one learner's result is never reused for another.
 */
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
