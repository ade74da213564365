import { courseVersion, graderRevision } from '../../grader/index.ts';

/** Names the grading rules. A class never mixes results from two of these. */
export const graderVersion: string = `${courseVersion}+${graderRevision}`;
