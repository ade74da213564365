import { warmUpId } from '../../content/index.ts';
import { itemsOf, type Outline, type OutlineItem } from './outline.ts';

/** Ids, as an assignment or a week of the plan names them. */
export interface AssignedIds {
  readonly lessons: readonly string[];
  readonly exercises: readonly string[];
}

/**
 * What is assigned, in the order of work: each lesson, then its exercises. An exercise brings its lesson along, and the
 * warm-up comes first. Ids that the course does not have are left out.
 */
export function listAssignedItems(outline: Outline, ids: AssignedIds): OutlineItem[] {
  const items = itemsOf(outline);
  const exercises = items
    .filter((item) => item.kind === 'exercise')
    .filter(({ id }) => ids.exercises.includes(id))
    .sort((a, b) => ids.exercises.indexOf(a.id) - ids.exercises.indexOf(b.id));
  const first = exercises.filter(({ exercise }) => exercise.component === warmUpId);
  const lessons = [...ids.lessons, ...exercises.map(({ exercise }) => exercise.lesson)];
  const taught = lessons.flatMap((lesson) => [
    ...items.filter(({ kind, id }) => kind === 'lesson' && id === lesson),
    ...exercises.filter(({ exercise }) => exercise.lesson === lesson),
  ]);
  return [...new Set([...first, ...taught])];
}
