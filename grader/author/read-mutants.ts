import { createRequire } from 'node:module';
import * as v from 'valibot';
import { AuthorError, validateContent } from '../../exercises/index.ts';
import { bundleSource } from '../bundle/bundle-source.ts';
import { runCode } from '../bundle/run-code.ts';
import type { Mutant } from './mutant.ts';

const mutantSchema = v.strictObject({
  name: v.pipe(
    v.string(),
    v.regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, 'use lowercase words joined by hyphens'),
  ),
  find: v.pipe(v.string(), v.minLength(1)),
  replace: v.string(),
  fails: v.array(v.string()),
  equivalent: v.optional(v.pipe(v.string(), v.minLength(20, 'give a convincing reason'))),
});

/** Loads and validates a mutants.ts file. Throws AuthorError if it's invalid. */
export async function readMutants(path: string): Promise<Mutant[]> {
  const { code } = await bundleSource(path, []);
  const { mutants } = runCode(code, 'mutants.js', createRequire(path));
  const list = validateContent(v.array(mutantSchema), mutants, path) as Mutant[];
  for (const { name, fails, equivalent } of list) {
    if (!equivalent && fails.length === 0)
      throw new AuthorError(path, `"${name}".fails`, 'is empty', 'name the test that must fail');
    if (list.filter((other) => other.name === name).length > 1)
      throw new AuthorError(path, `"${name}"`, 'appears twice', 'give each mutant a unique name');
  }
  return list;
}
