import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineConfig, type Plugin, type TestProjectInlineConfiguration } from 'vitest/config';
import { sortTests, type TestFile } from './test/support/sort-tests.ts';

const pathOf = (file: string) => fileURLToPath(new URL(file, import.meta.url));

const folders = [
  'bench',
  'bin',
  'classroom',
  'cluster',
  'content',
  'exercises',
  'grader',
  'learner',
  'platform',
  'scripts',
  'text',
  'web',
];
const unit = [
  `{${folders}}/**/*.test.{ts,tsx}`,
  'test/*.test.ts',
  'test/{oracle,possible-input,support}/**/*.test.ts',
];
const sorted = sortTests(pathOf('.'), [...folders, 'test/oracle']);
const listTests = (kind: TestFile['kind'], isLone: boolean) =>
  sorted.filter((each) => each.kind === kind && each.isLone === isLone).map(({ path }) => path);
const [lone, integration, loneIntegration] = [
  listTests('unit', true),
  listTests('integration', false),
  listTests('integration', true),
];
/** They need a real etcd, but an answer key is one folder, which a school can replace. */
const besideAnswerKeys = 'grader/answer-keys/*/*/etcd.test.ts';
const site = 'test/e2e/site/*.test.ts';
const noTests = ['**/node_modules/**', '**/answer-keys/**/suite.test.ts', '**/fixture/**'];

/** Vite lists the files that an import with a variable can mean. From the cache, this list would lack a new exercise or goal. */
const listImportsAnew: Plugin = {
  name: 'list-imports-anew',
  configureVitest({ experimental_defineCacheKeyGenerator }) {
    experimental_defineCacheKeyGenerator(({ sourceCode }) =>
      /import\(\s*`/.test(sourceCode) ? false : undefined,
    );
  },
};

function defineProject(
  name: string,
  include: string[],
  { exclude = [] as string[], isolate = true, globalSetup = [] as string[] } = {},
): TestProjectInlineConfiguration {
  return {
    extends: true,
    test: { name, include, exclude: [...noTests, ...exclude], isolate, globalSetup },
  };
}

// The course's own tests; CONTRIBUTING.md has their tiers. The hidden suites have vitest.suites.config.ts.
export default defineConfig({
  plugins: [listImportsAnew],
  oxc: { jsx: { development: false } },
  resolve: {
    alias: [
      { find: 'course/kit', replacement: pathOf('./exercises/kit/index.ts') },
      { find: /^\..*\/built-file\.ts$/, replacement: pathOf('./test/support/fresh-build.ts') },
    ],
  },
  test: {
    // Many tests wait for programs, so two cores serve three of them.
    maxWorkers: 3,
    // A busy machine takes many times as long as an idle one; more than this means that a test hangs.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    expect: { poll: { timeout: 30_000 } },
    // The workspaces of tests keep their second copies in that folder. React runs as it is shipped.
    env: {
      XDG_DATA_HOME: join(tmpdir(), `course-tests-${process.getuid?.()}`),
      NODE_ENV: 'production',
      // No test depends on the developer's language.
      LANG: 'C.UTF-8',
      LANGUAGE: '',
      LC_ALL: '',
      LC_CTYPE: '',
      LC_MESSAGES: '',
      COURSE_LANGUAGE: '',
    },
    setupFiles: ['test/support/load-tls-first.ts'],
    experimental: { fsModuleCache: true },
    tags: [{ name: 'nightly', description: 'One more case of a slow subject: npm run test:all' }],
    projects: [
      defineProject('unit', unit, {
        exclude: [...lone, ...integration, ...loneIntegration, besideAnswerKeys],
        isolate: false,
      }),
      defineProject('unit-isolated', lone),
      defineProject('integration', integration, { isolate: false }),
      defineProject('integration-isolated', loneIntegration),
      defineProject('e2e', ['test/e2e/**/*.test.ts', besideAnswerKeys], { exclude: [site] }),
      defineProject('e2e-site', [site], { globalSetup: ['test/e2e/site/build-site.ts'] }),
      defineProject('soak', ['test/soak/*.test.ts']),
    ],
  },
});
