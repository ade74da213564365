import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineConfig, type Plugin } from 'vitest/config';
import { declaredTypes } from './grader/engine/declared/declared-types.ts';

// The hidden suites under plain vitest, as an author runs them: npx vitest run --config vitest.suites.config.ts <part of a path>
// $COURSE_SUBMISSION names what they test: a file, or a folder of files `<component>/<exercise>.ts`. By default the references,
// and then test/possible-input/ also checks what the suites give them.

const root = fileURLToPath(new URL('.', import.meta.url));
const fixture = join(root, 'grader/engine/testing/fixture');
const submission = process.env.COURSE_SUBMISSION;

const answerKeys = [root, fixture].map((course) => join(course, 'grader/answer-keys'));

const narrowed = '\0narrowed:';

/** Leads `#exercise/...` to the submission, with its results narrowed as in the box, and `#reference/...` to the reference. */
const graded: Plugin = {
  name: 'graded-file',
  enforce: 'pre',
  resolveId(source) {
    const [, what, id] = /^#(exercise|reference)\/(.+)$/.exec(source) ?? [];
    if (!id) return null;
    return what === 'exercise' ? narrowed + id : reference(id);
  },
  load: (name) => (name.startsWith(narrowed) ? narrowedCode(name.slice(narrowed.length)) : null),
};

function narrowedCode(id: string): string {
  const path = submitted(id) ?? reference(id);
  const file = JSON.stringify(path);
  const dirs = [root, fixture].map((course) => join(course, 'exercises', id));
  const types = declaredTypes({ dir: dirs.find((dir) => existsSync(dir)) ?? dirs[0]! });
  const watched = submission ? [] : listFunctions(readFileSync(path!, 'utf8'));
  const names = new Set([...Object.keys(types), ...watched]);
  return `
    import { narrowExports } from '/grader/boundary/declared/narrow-exports.ts';
    import { watchInput } from '/test/possible-input/watch-input.ts';
    import * as file from ${file};
    export * from ${file};
    export const { ${[...names]} } = narrowExports(${submission ? 'file' : 'watchInput(file)'}, ${JSON.stringify(types)});`;
}

function listFunctions(code: string): string[] {
  return code.match(/(?<=^export (?:async )?(?:function\*?|class) )\w+/gm) ?? [];
}

function submitted(id: string): string | null {
  if (!submission) return null;
  if (statSync(submission).isFile()) return submission;
  const path = join(submission, `${id}.ts`);
  return existsSync(path) ? path : null;
}

function reference(id: string): string | null {
  const paths = answerKeys.map((folder) => join(folder, id, 'reference.ts'));
  return paths.find((path) => existsSync(path)) ?? null;
}

export default defineConfig({
  plugins: [graded],
  resolve: {
    alias: {
      'course/kit': join(root, 'exercises/kit/index.ts'),
      '#cases': join(root, 'grader/engine/random-cases.ts'),
      '#lifelike': join(root, 'grader/engine/lifelike.ts'),
      '#suite': join(root, 'grader/engine/tools/suite-tools.ts'),
    },
  },
  test: {
    include: ['**/answer-keys/*/*/suite.test.ts'],
    // The engine runs them all in one thread, too; and a process for each would take three times as long.
    isolate: false,
    setupFiles: [
      join(root, 'grader/engine/testing/fixed-seed.ts'),
      ...(submission ? [] : [join(root, 'test/possible-input/setup.ts')]),
    ],
  },
});
