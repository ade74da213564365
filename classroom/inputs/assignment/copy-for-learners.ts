import type { Exercise } from '../../../exercises/index.ts';
import { assertWholeCourseIsMeant, parseAssignment } from './assignment.ts';

const teacherOnlyFields = ['excused', 'answerKeys'] as const;

/**
 * Returns an assignment.json without the teacher-only fields, so that students can see the
 * exercises and the deadline. Throws ClassInputError.
 */
export function copyForLearners(
  { text, path }: { readonly text: string; readonly path: string },
  catalog: readonly Exercise[],
): string {
  const assignment = parseAssignment(text, path, catalog);
  const config = JSON.parse(text) as Record<string, unknown>;
  if (!config.exercises) assertWholeCourseIsMeant(assignment, path);
  for (const field of teacherOnlyFields) delete config[field];
  return `${JSON.stringify(config, null, 2)}\n`;
}
