import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineConfig, type Plugin } from 'vitest/config';
import { declaredTypes } from './grader/engine/declared/declared-types.ts';
import { shortRunFlags } from './test/support/short-run-flags.ts';

// Runs the hidden suites under plain vitest, for exercise authors:
// npx vitest run --config vitest.suites.config.ts <part of a path>
// $COURSE_SUBMISSION selects the code under test: a file, or a directory of
// `<component>/<exercise>.ts` files. It defaults to the reference solutions, in which case
// test/possible-input/ also validates the input that the suites pass to them.

const root = fileURLToPath(new URL('.', import.meta.url));
const fixture = join(root, 'grader/engine/testing/fixture');
const submission = process.env.COURSE_SUBMISSION;

const answerKeys = [root, fixture].map((course) => join(course, 'grader/answer-keys'));

const narrowedPrefix = '\0narrowed:';

/**
 * Resolves `#exercise/...` to the submission, with its results narrowed to their declared types as
 * in the sandbox, and `#reference/...` to the reference solution.
 */
const gradedFilePlugin: Plugin = {
  name: 'graded-file',
  enforce: 'pre',
  resolveId(source) {
    const [, kind, id] = /^#(exercise|reference)\/(.+)$/.exec(source) ?? [];
    if (!id) return null;
    return kind === 'exercise' ? narrowedPrefix + id : findReferenceFile(id);
  },
  load: (name) =>
    name.startsWith(narrowedPrefix)
      ? generateNarrowedModule(name.slice(narrowedPrefix.length))
      : null,
};

function generateNarrowedModule(id: string): string {
  const path = findSubmittedFile(id) ?? findReferenceFile(id);
  const file = JSON.stringify(path);
  const dirs = [root, fixture].map((course) => join(course, 'exercises', id));
  const types = declaredTypes({ dir: dirs.find((dir) => existsSync(dir)) ?? dirs[0]! });
  const watched = submission ? [] : listExportedFunctions(readFileSync(path!, 'utf8'));
  const names = new Set([...Object.keys(types), ...watched]);
  return `
    import { narrowExports } from '/grader/boundary/declared/narrow-exports.ts';
    import { watchInput } from '/test/possible-input/watch-input.ts';
    import * as file from ${file};
    export * from ${file};
    export const { ${[...names]} } = narrowExports(${submission ? 'file' : 'watchInput(file)'}, ${JSON.stringify(types)});`;
}

function listExportedFunctions(code: string): string[] {
  return code.match(/(?<=^export (?:async )?(?:function\*?|class) )\w+/gm) ?? [];
}

function findSubmittedFile(id: string): string | null {
  if (!submission) return null;
  if (statSync(submission).isFile()) return submission;
  const path = join(submission, `${id}.ts`);
  return existsSync(path) ? path : null;
}

function findReferenceFile(id: string): string | null {
  const paths = answerKeys.map((folder) => join(folder, id, 'reference.ts'));
  return paths.find((path) => existsSync(path)) ?? null;
}

export default defineConfig({
  plugins: [gradedFilePlugin],
  resolve: {
    alias: {
      'course/kit': join(root, 'libraries/kit/index.ts'),
      '#cases': join(root, 'grader/engine/random-cases.ts'),
      '#lifelike': join(root, 'grader/engine/lifelike.ts'),
      '#suite': join(root, 'grader/engine/tools/suite-tools.ts'),
    },
  },
  test: {
    include: ['**/answer-keys/*/*/suite.test.ts'],
    // The engine also runs all suites in one thread. A process per suite would take three times as
    // long.
    isolate: false,
    execArgv: shortRunFlags,
    // Generous, because a busy machine is many times slower than an idle one.
    testTimeout: 60_000,
    setupFiles: [
      join(root, 'grader/engine/testing/fixed-seed.ts'),
      ...(submission ? [] : [join(root, 'test/possible-input/setup.ts')]),
    ],
  },
});
