import type { Stored } from 'course/kit';

/**
 * Marks a goal's namespace and the objects that the goal creates outside it. The value is the
 * goal's name. Leaving the goal deletes everything with this label.
 */
export const goalLabel = 'course/goal';

/**
 * An annotation on a goal's namespace with the space-separated URLs of its cluster-scoped objects.
 * It's needed because a learner who recreates one of them won't add the label.
 */
export const goalObjectsAnnotation = 'course/goal-objects';

export function hasGoalLabel({ metadata }: Stored): boolean {
  return Boolean(metadata.labels?.[goalLabel]);
}
