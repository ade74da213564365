import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { type Exercise, parseContentJson, secretFiles } from '../../exercises/index.ts';

const exemptionsSchema = v.record(
  v.string(),
  v.record(v.string(), v.pipe(v.string(), v.minLength(10, 'give a convincing reason'))),
);

/**
 * The contents of judged.json: for each accepted solution, the mutations that need no test, each
 * with a reason (it's equivalent, or harmless). The name of a function, class or constant exempts
 * every mutation inside it, which is useful for code that only older solutions contain.
 */
export type MutantExemptions = v.InferOutput<typeof exemptionsSchema>;

export function readMutantExemptions({ answerKey }: Exercise): MutantExemptions {
  const path = join(answerKey, secretFiles.judged);
  return existsSync(path)
    ? parseContentJson(exemptionsSchema, readFileSync(path, 'utf8'), path)
    : {};
}
