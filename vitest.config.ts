import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import type { ProvidedContext } from 'vitest';
import { defineConfig, type Plugin, type TestProjectInlineConfiguration } from 'vitest/config';
import { layerNames } from './test/import-rules.ts';
import SummaryReporter from './test/run/summary-reporter.ts';
import { shortRunFlags } from './test/support/short-run-flags.ts';

const resolvePath = (file: string) => fileURLToPath(new URL(file, import.meta.url));

const folders = `{${[...layerNames, 'bench', 'scripts', 'test']}}`;
const integrationTests = `${folders}/**/*.integration.test.{ts,tsx}`;
const isolatedTests = `${folders}/**/*.isolated.test.{ts,tsx}`;
const siteTests = 'test/e2e/{site/**/*,differential/*}.test.ts';
/** What depends most on the browser's engine. */
const crossBrowserTests = 'test/e2e/site/{editor,journey,points,storage,workbench}.test.ts';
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
  return defineProject(name, [browser === 'chromium' ? siteTests : crossBrowserTests], {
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
    // Files share a process, because importing the course takes longer than most of them do.
    isolate: false,
    globalSetup: ['test/run/global-setup.ts'],
    setupFiles: ['test/run/measure-cpu.ts', 'test/run/reset-environment.ts'],
    reporters: ['default', new SummaryReporter()],
    slowTestThreshold: 10_000,
    fsModuleCache: true,
    // Gives the grader its own copy of chai. Vitest's copy already has vitest's matchers, and adding
    // them a second time breaks `rejects.toThrow`.
    server: { deps: { inline: ['@vitest/expect', 'chai'] } },
    tags: [
      { name: 'nightly', description: 'Extra cases, which only npm run test:all runs' },
      {
        name: 'skips-on-purpose',
        description: "Files that test skipping, so their skips don't count",
      },
    ],
    projects: [
      defineProject('unit', [`${folders}/**/*.test.{ts,tsx}`], {
        exclude: [integrationTests, isolatedTests, 'test/e2e/**'],
        execArgv: shortRunFlags,
      }),
      defineProject('integration', [integrationTests]),
      defineProject('isolated', [isolatedTests], { isolate: true }),
      defineProject('e2e', ['test/e2e/**/*.test.ts'], {
        exclude: [siteTests, isolatedTests],
        maxConcurrency: 7,
      }),
      defineSiteProject('e2e-site', 'chromium'),
      defineSiteProject('browser-firefox', 'firefox'),
      defineSiteProject('browser-webkit', 'webkit'),
    ],
  },
});
