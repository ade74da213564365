import type { Exercise } from '../../exercises/index.ts';
import { parseAssignment } from './assignment.ts';

/** What concerns only the teacher. */
const secret = ['excused', 'answerKeys'] as const;

/** An assignment.json as learners can have it, to see what counts and until when. Throws ClassInputError. */
export function copyForLearners(text: string, path: string, catalog: readonly Exercise[]): string {
  parseAssignment(text, path, catalog);
  const given = JSON.parse(text.replace(/^\uFEFF/, '')) as Record<string, unknown>;
  for (const field of secret) delete given[field];
  return `${JSON.stringify(given, null, 2)}\n`;
}
