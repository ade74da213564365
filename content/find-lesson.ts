import { UsageError } from '../platform/index.ts';
import { closestId } from '../text/index.ts';
import { t } from '../text/messages.ts';
import type { LessonHead } from './lesson.ts';

/**
 * Finds a lesson by ID, or by name alone if that's unambiguous. Otherwise throws a UsageError with
 * suggestions.
 */
export function findLesson<L extends LessonHead>(lessons: readonly L[], id: string): L {
  const exact = lessons.find((lesson) => lesson.id === id);
  if (exact) return exact;
  const matches = lessons.filter((lesson) => lesson.id.endsWith(`/${id}`));
  if (matches.length === 1) return matches[0]!;
  if (matches.length > 1)
    throw new UsageError(
      t('"{id}" matches {count} lessons.', { id, count: matches.length }),
      t('Specify one: {ids}.', { ids: matches.map((lesson) => lesson.id).join(t('items:: or ')) }),
    );
  const suggestion = closestId(
    id,
    lessons.map((lesson) => lesson.id),
  );
  throw new UsageError(
    t('There is no lesson "{id}".', { id }),
    suggestion === undefined
      ? t('This course has no lessons.')
      : t('Did you mean "{suggestion}"? Run `npx course list` to see them all.', { suggestion }),
  );
}
