import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot } from './course-root.ts';

/** The course's version, from its package.json. */
export const courseVersion: string = (
  JSON.parse(readFileSync(join(courseRoot, 'package.json'), 'utf8')) as { version: string }
).version;

/**
 * Increase this when a change to the grader can give the same file and suite another verdict, so
 * that saved verdicts aren't reused. A clone's version stays the same between releases.
 */
export const graderRevision = 6;
