import { courseVersion, graderRevision } from '../../../grader/index.ts';

/** Names the grading rules. A class never mixes results from two of these. */
export const graderVersion: string = `${courseVersion}+${graderRevision}`;

/** Returns the course's version within a `graderVersion`, which is the part that people know. */
export function toCourseVersion(version: string): string {
  return version.split('+')[0]!;
}
