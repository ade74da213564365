import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Exercise, secretFiles } from '../../exercises/index.ts';
import { transformLearnerFile } from '../engine/submission/learner-code.ts';
import { PartMissing } from './part-missing.ts';

/** The reference of an exercise as JavaScript. Throws PartMissing where the answer keys were withheld. */
export async function referenceCode({ id, answerKey }: Exercise): Promise<string> {
  const path = join(answerKey, secretFiles.reference);
  if (!existsSync(path))
    throw new PartMissing(
      `This copy of the course doesn't include the reference solution for ${id}.`,
      `To run it with your own file, add --with ${id}.`,
      false,
    );
  return (await transformLearnerFile(`${id}.ts`, readFileSync(path, 'utf8'))).code;
}
