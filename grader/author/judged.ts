import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { type Exercise, parseContentJson, secretFiles } from '../../exercises/index.ts';

const judgedSchema = v.record(
  v.string(),
  v.record(v.string(), v.pipe(v.string(), v.minLength(10, 'give a convincing reason'))),
);

/**
 * By accepted solution, the changes that need no test, each with the reason: it is equal in meaning, or hurts nobody. The name of a
 * function, class or constant stands for all changes in it, as in what only older solutions write.
 */
export type Judged = v.InferOutput<typeof judgedSchema>;

export function readJudged({ answerKey }: Exercise): Judged {
  const path = join(answerKey, secretFiles.judged);
  return existsSync(path) ? parseContentJson(judgedSchema, readFileSync(path, 'utf8'), path) : {};
}
