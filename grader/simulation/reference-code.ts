import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, secretFiles } from '../../exercises/index.ts';
import { transformLearnerFile } from '../engine/submission/learner-code.ts';
import { MissingPartError } from './missing-part-error.ts';

/**
 * Compiles an exercise's reference solution to JavaScript. Throws MissingPartError if the answer
 * keys were withheld.
 */
export async function loadReferenceCode({ id, answerKey }: Exercise): Promise<string> {
  const path = join(answerKey, secretFiles.reference);
  if (!existsSync(path))
    throw new MissingPartError(
      `This copy of the course doesn't include the reference solution for ${id}.`,
      `To run it with your own file, add --with ${id}.`,
      false,
    );
  return (await transformLearnerFile(`${id}.ts`, readFileSync(path, 'utf8'))).code;
}
