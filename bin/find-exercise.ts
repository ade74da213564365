import type { Exercise } from '../exercises/index.ts';
import { UsageError } from '../platform/index.ts';
import { closestId } from '../text/index.ts';

/** The exercise of that id; also by its name alone where that is unique. Throws UsageError with the nearest name. */
export function findExercise(catalog: readonly Exercise[], id: string): Exercise {
  const wanted = id.replace(/\.ts$/, '');
  const byName = catalog.filter((exercise) => exercise.id.endsWith(`/${wanted}`));
  const found =
    catalog.find((exercise) => exercise.id === wanted) ??
    (byName.length === 1 ? byName[0] : undefined);
  if (found) return found;
  const near = closestId(
    wanted,
    catalog.map((exercise) => exercise.id),
  );
  const question = near === undefined ? '' : `Did you mean ${near}? `;
  throw new UsageError(
    `There's no exercise named "${id}".`,
    `${question}Run "npx course list" to see the exercises.`,
  );
}
