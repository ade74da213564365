import type { Stored } from 'course/kit';

/**
 * Marks what a goal has made outside its namespace, and that namespace itself. Its value is the goal's name.
 * Leaving the goal removes all that has it.
 */
export const goalLabel = 'course/goal';

/**
 * On a goal's namespace: the URLs of its objects without a namespace, with spaces between them.
 * A player who creates one of them again leaves the label out.
 */
export const ownObjectsAnnotation = 'course/goal-objects';

/** Whether a goal has made this object. */
export function isOfGoal({ metadata }: Stored): boolean {
  return Boolean(metadata.labels?.[goalLabel]);
}
