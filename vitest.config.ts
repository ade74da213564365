import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import type { ProvidedContext } from 'vitest';
import { defineConfig, type Plugin, type TestProjectInlineConfiguration } from 'vitest/config';
import { layerNames } from './test/import-rules.ts';
import { classifyTests, type TestFile } from './test/support/classify-tests.ts';
import { Sequencer } from './test/support/sequencer.ts';
import { shortRunFlags } from './test/support/short-run-flags.ts';

const resolvePath = (file: string) => fileURLToPath(new URL(file, import.meta.url));

const folders = [...layerNames, 'bench', 'scripts'];
const unitGlobs = [
  `{${folders}}/**/*.test.{ts,tsx}`,
  'test/*.test.ts',
  'test/{oracle,possible-input,support}/**/*.test.ts',
];
const testFiles = classifyTests(resolvePath('.'), [...folders, 'test/oracle']);
const listTests = (kind: TestFile['kind'], isolated: boolean) =>
  testFiles
    .filter((each) => each.kind === kind && each.needsIsolation === isolated)
    .map(({ path }) => path);
const isolatedUnit = listTests('unit', true);
const integration = listTests('integration', false);
const isolatedIntegration = listTests('integration', true);
/**
 * These tests need a real etcd. They live in the answer keys anyway, because each key is a single
 * directory that a school can replace.
 */
const answerKeyEtcdTests = 'grader/answer-keys/*/*/etcd.test.ts';
const siteTests = 'test/e2e/{site/**/*,differential/*}.test.ts';
/** These use no browser, or always Chromium. */
const singleRunSiteTests = 'test/e2e/**/{differential,frozen-arguments,in-node,links}.test.ts';
const alwaysExcluded = ['**/node_modules/**', '**/answer-keys/**/suite.test.ts', '**/fixture/**'];

/**
 * Disables the module cache for files with template-literal imports. Vite expands such an import
 * into a list of files, and a cached list would miss a new exercise or goal.
 */
const skipCacheForDynamicImports: Plugin = {
  name: 'skip-cache-for-dynamic-imports',
  configureVitest({ defineCacheKeyGenerator }) {
    defineCacheKeyGenerator(({ sourceCode }) =>
      /import\(\s*`/.test(sourceCode) ? false : undefined,
    );
  },
};

function defineProject(
  name: string,
  include: string[],
  { exclude = [], ...options }: TestProjectInlineConfiguration['test'] = {},
): TestProjectInlineConfiguration {
  return { test: { name, include, exclude: [...alwaysExcluded, ...exclude], ...options } };
}

/** Each browser is a project, so that one file's browsers can run in parallel or in different shards. */
function defineSiteProject(
  name: string,
  browser: ProvidedContext['browser'],
): TestProjectInlineConfiguration {
  return defineProject(name, [siteTests], {
    exclude: browser === 'chromium' ? [] : [singleRunSiteTests],
    globalSetup: ['test/e2e/site/build-site.ts'],
    provide: { browser },
  });
}

// The project's own tests. See CONTRIBUTING.md for the tiers, and vitest.suites.config.ts for the
// hidden suites.
export default defineConfig({
  plugins: [skipCacheForDynamicImports],
  oxc: { jsx: { development: false } },
  resolve: {
    alias: [
      { find: 'course/kit', replacement: resolvePath('./libraries/kit/index.ts') },
      { find: /^\..*\/built-file\.ts$/, replacement: resolvePath('./test/support/fresh-build.ts') },
    ],
  },
  test: {
    // Many tests mostly wait on child processes, so the cores can keep up with extra workers.
    // test/support/own-network.ts has networks for twelve.
    maxWorkers: Math.min(availableParallelism() + 2, 12),
    // Generous, because a busy machine is many times slower than an idle one. A test that takes
    // longer has hung.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    expect: { poll: { timeout: 30_000 } },
    // The switch for our own recorded files updates vitest's snapshots too.
    update: process.env.RECORD === '1',
    env: {
      // React runs in production mode, as it does when shipped.
      NODE_ENV: 'production',
      // Keeps tests independent of the developer's locale.
      LANG: 'C.UTF-8',
      LANGUAGE: '',
      LC_ALL: '',
      LC_CTYPE: '',
      LC_MESSAGES: '',
      COURSE_LANGUAGE: '',
    },
    setupFiles: ['test/support/own-data-directory.ts'],
    sequence: { sequencer: Sequencer },
    fsModuleCache: true,
    // Gives the grader its own copy of chai. Vitest's copy already has vitest's matchers, and adding
    // them a second time breaks `rejects.toThrow`.
    server: { deps: { inline: ['@vitest/expect', 'chai'] } },
    tags: [
      { name: 'slow', description: 'Files that take too long for npm test: npm run test:e2e' },
      { name: 'nightly', description: 'Extra cases of slow tests: npm run test:all' },
      { name: 'release', description: 'Nightly cases that npm run test:changed leaves out' },
      {
        name: 'skips-on-purpose',
        description: "Files that test skipping, so their skips don't count",
      },
    ],
    // From quick to slow, which is the order that `--bail` runs them in.
    projects: [
      defineProject('unit', unitGlobs, {
        exclude: [...isolatedUnit, ...integration, ...isolatedIntegration, answerKeyEtcdTests],
        isolate: false,
        execArgv: shortRunFlags,
      }),
      defineProject('unit-isolated', isolatedUnit),
      defineProject('integration', integration, { isolate: false }),
      defineProject('integration-isolated', isolatedIntegration),
      defineProject('e2e', ['test/e2e/**/*.test.ts', answerKeyEtcdTests], { exclude: [siteTests] }),
      defineSiteProject('e2e-site', 'chromium'),
      defineSiteProject('browser-firefox', 'firefox'),
      defineSiteProject('browser-webkit', 'webkit'),
      defineProject('soak', ['test/soak/*.test.ts']),
    ],
  },
});
