import { warmUpId } from '../../content/index.ts';
import { itemsOf, type Outline, type OutlineItem } from './outline.ts';

/** The lesson and exercise ids listed by an assignment, a milestone or a week of the plan. */
export interface AssignedIds {
  readonly lessons: readonly string[];
  readonly exercises: readonly string[];
}

/**
 * Lists the assigned items in working order: the warm-up, then each lesson followed by its
 * exercises. An exercise's lesson is included automatically. Unknown ids are ignored.
 */
export function listAssignedItems(
  outline: Pick<Outline, 'components'>,
  ids: AssignedIds,
): OutlineItem[] {
  const items = itemsOf(outline);
  const exercises = items
    .filter((item) => item.kind === 'exercise')
    .filter(({ id }) => ids.exercises.includes(id))
    .sort((a, b) => ids.exercises.indexOf(a.id) - ids.exercises.indexOf(b.id));
  const warmUps = exercises.filter(({ exercise }) => exercise.component === warmUpId);
  const lessons = [...ids.lessons, ...exercises.map(({ exercise }) => exercise.lesson)];
  const byLesson = lessons.flatMap((lesson) => [
    ...items.filter(({ kind, id }) => kind === 'lesson' && id === lesson),
    ...exercises.filter(({ exercise }) => exercise.lesson === lesson),
  ]);
  return [...new Set([...warmUps, ...byLesson])];
}
