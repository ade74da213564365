import { UsageError } from '../platform/index.ts';
import { closestId } from '../text/index.ts';
import type { LessonHead } from './lesson.ts';

/** Finds a lesson by its id, or by its name where only one component has it. Throws UsageError with the nearest name. */
export function findLesson<L extends LessonHead>(lessons: readonly L[], id: string): L {
  const exact = lessons.find((lesson) => lesson.id === id);
  if (exact) return exact;
  const named = lessons.filter((lesson) => lesson.id.endsWith(`/${id}`));
  if (named.length === 1) return named[0]!;
  if (named.length > 1)
    throw new UsageError(
      `"${id}" matches ${named.length} lessons.`,
      `Specify one: ${named.map((lesson) => lesson.id).join(' or ')}.`,
    );
  const near = closestId(
    id,
    lessons.map((lesson) => lesson.id),
  );
  throw new UsageError(
    `There is no lesson "${id}".`,
    near === undefined
      ? 'This course has no lessons.'
      : `Did you mean "${near}"? Run \`npx course list\` to see them all.`,
  );
}
