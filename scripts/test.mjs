// Runs a test tier for `npm test`, `npm run test:e2e` or `npm run test:all`. Continues after
// failures, then lists them and prints the totals.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { parseArgs } from 'node:util';

const { values, positionals: filters } = parseArgs({
  options: {
    tier: { type: 'string', default: 'quick' },
    shard: { type: 'string', default: '1/1' },
    except: { type: 'string' },
    testNamePattern: { type: 'string', short: 't' },
  },
  allowPositionals: true,
});
const [shard, shards] = values.shard.split('/').map(Number);
if (!(shard >= 1 && shard <= shards)) {
  console.error(`There is no shard "${values.shard}". The second of four is --shard=2/4.`);
  process.exit(2);
}

const folder = mkdtempSync(join(tmpdir(), 'course-test-'));
const report = join(folder, 'report.json');
const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
const vitest = (...args) => ['vitest', 'run', ...args, ...reporters];
const authorCheck = (...args) => ['node', 'dist/course.js', 'author', 'check', ...args];
const notNightly = '--tags-filter=!nightly';

const build = { build: ['node', 'scripts/build-when-old.mjs'] };
const checks = {
  lint: ['biome', 'check', '--error-on-warnings', '.'],
  // Use the full path, because the site's TypeScript 6 also provides a `tsc`.
  types: ['node', 'node_modules/typescript/bin/tsc', '-p', '.'],
  'unused code': ['knip'],
  'suites under plain vitest': vitest('--config', 'vitest.suites.config.ts'),
};
const tiers = {
  quick: {
    ...build,
    ...checks,
    'unit tests': vitest('--project=unit*', notNightly),
    'author check': authorCheck('lessons', 'etcd/mvcc-store'),
  },
  e2e: {
    ...build,
    'integration tests': vitest('--project=integration*', notNightly),
    'end-to-end tests': vitest('--project=e2e*', notNightly),
    'author check': authorCheck('--no-mutants'),
  },
  all: {
    ...build,
    ...(shard === 1 && checks),
    'all tests': vitest(`--shard=${values.shard}`),
    'author check': authorCheck('lessons', ...listExercisesOfShard()),
  },
};

const results = Object.entries(chooseSteps(tiers[values.tier]))
  .filter(([name]) => name !== values.except)
  .map(runStep);
rmSync(folder, { recursive: true, force: true });
const passed = results.reduce((sum, each) => sum + each.passed, 0);
const failures = results.flatMap((each) => each.failures);
console.log(['', ...failures.map((failure) => `Failed: ${failure}`)].join('\n'));
console.log(`${passed} passed, ${failures.length} failed`);
process.exitCode = failures.length > 0 ? 1 : 0;

/**
 * Selects the steps, files or test names given on the command line. Named files and tests run
 * regardless of their tier.
 */
function chooseSteps(steps) {
  const pattern = values.testNamePattern === undefined ? [] : ['-t', values.testNamePattern];
  if (filters.length + pattern.length === 0) return steps;
  const files = filters.filter((name) => !Object.hasOwn(steps, name));
  return {
    ...Object.fromEntries(Object.entries(steps).filter(([name]) => filters.includes(name))),
    ...(files.length + pattern.length > 0 && { 'named tests': vitest(...files, ...pattern) }),
  };
}

/**
 * Runs a step, and returns the number of passed tests and a line per failure. A step without a
 * report counts as one test.
 */
function runStep([name, [program, ...args]]) {
  console.log(`\n== ${name}`);
  rmSync(report, { force: true });
  const started = performance.now();
  const { status, error } = spawnSync(program, args, { stdio: ['ignore', 'inherit', 'inherit'] });
  const seconds = ((performance.now() - started) / 1000).toFixed(1);
  console.log(
    `== ${name}: ${status === 0 ? 'ok' : `FAILED (${error ?? status})`} after ${seconds} s`,
  );
  const { numPassedTests, testResults } = existsSync(report)
    ? JSON.parse(readFileSync(report, 'utf8'))
    : { numPassedTests: status === 0 ? 1 : 0, testResults: [] };
  const failures = testResults.flatMap(listFailuresOfFile);
  if (status !== 0 && failures.length === 0) failures.push(`the step "${name}"`);
  return { passed: numPassedTests, failures };
}

/**
 * A file that fails outside its tests, in an import or a hook for example, counts as one failure.
 */
function listFailuresOfFile({ name, status, message, assertionResults }) {
  const describe = (title, error = '') =>
    `${relative('.', name)} > ${title}: ${error.split('\n')[0]}`;
  const failures = assertionResults
    .filter((test) => test.status === 'failed')
    .map((test) => describe(test.fullName, test.failureMessages[0]));
  return status === 'failed' && failures.length === 0 ? [describe('the file', message)] : failures;
}

function listExercisesOfShard() {
  return readdirSync('exercises', { recursive: true })
    .flatMap((path) => /^([^/]+\/[^/]+)\/exercise\.json$/.exec(path)?.[1] ?? [])
    .sort()
    .filter((_, index) => index % shards === shard - 1);
}
