// Runs the tests for `npm test`, `test:e2e`, `test:all` or `test:changed`. A failed build stops
// the run. Otherwise it continues after failures, and lists them at the end. Only `test:changed`
// stops at the first one, because someone is waiting to fix it.
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import { findClusterParts } from './find-cluster-parts.mjs';
import { findUsers } from './select-tests/find-users.mjs';
import { narrowSelection, selectTests } from './select-tests/select-tests.mjs';
import { summarizeReport } from './summarize-report.mjs';

const { values, positionals: filters } = parseArgs({
  options: {
    tier: { type: 'string', default: 'quick' },
    shard: { type: 'string', default: '1/1' },
    except: { type: 'string' },
    wide: { type: 'boolean', default: false },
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
const isFirstTier = values.tier === 'quick';
const reporters = [`--reporter=${isFirstTier ? 'dot' : 'default'}`, '--reporter=json'];
const vitest = (...args) => ['vitest', 'run', ...args, ...reporters];
const authorCheck = (...args) => ['node', 'dist/course.js', 'author', 'check', ...args];
const notNightly = '--tags-filter=!nightly';

const inShard = `--shard=${values.shard}`;
// Steps that can't be divided run in the first shard, or in the last one to even out the work.
const isFirstShard = shard === 1;
const isLastShard = shard === shards;
// Below the third tier, only these two exercises are checked with their mutants.
const smallExercise = 'start/warm-up';
const largeExercise = 'etcd/mvcc-store';

const build = { build: ['node', 'scripts/build-when-old.mjs'] };
const checks = {
  lint: ['biome', 'check', '--error-on-warnings', '.'],
  // Use the full path, because the site's TypeScript 6 also provides a `tsc`. Further checkers
  // would repeat some of each other's work, and take cores from the tests.
  types: ['node', 'node_modules/typescript/bin/tsc', '-p', '.', '--checkers', '1'],
  'unused code': ['knip'],
  'suites under plain vitest': vitest('--config', 'vitest.suites.config.ts'),
};
// Unit tests rarely wait, and each worker imports most of the course, so extra workers don't pay.
const unitWorkers = `--maxWorkers=${Math.min(availableParallelism(), 8)}`;
const tiers = {
  quick: {
    ...build,
    ...(isFirstShard && { ...checks, 'author check': authorCheck('lessons', smallExercise) }),
    'unit tests': vitest('--project=unit*', notNightly, unitWorkers, inShard),
  },
  e2e: {
    ...build,
    'integration tests': vitest('--project=integration*', notNightly, inShard),
    'end-to-end tests': vitest('--project=e2e*', notNightly, inShard),
    'author check': authorCheck(
      '--no-mutants',
      ...listExercisesOfShard().filter((id) => id !== smallExercise && id !== largeExercise),
    ),
    ...(isLastShard && { 'mutants of one exercise': authorCheck(largeExercise) }),
  },
  all: {
    ...build,
    ...(isFirstShard && checks),
    'all tests': vitest(inShard),
    'author check': authorCheck(...(isFirstShard ? ['lessons'] : []), ...listExercisesOfShard()),
  },
};

/** What `test:changed` would also run with `--wide`. */
const omissions = [];
const steps =
  values.tier === 'changed' ? await chooseChangedSteps(filters) : chooseSteps(tiers[values.tier]);
const chosen = Object.entries(steps).filter(([name]) => name !== values.except);
const results = [];
const slowestFileCount = 10;
const stop = new AbortController();
const hasFailed = () => results.some(({ failures }) => failures.length > 0);
await runSteps((name) => name in build);
// Spares each test file from hashing the sources again. See test/support/fresh-build.ts.
if (results.length > 0) process.env.COURSE_BUILD_IS_FRESH = '1';
// The other steps run beside the tests, and use the cores while those wait.
if (!hasFailed())
  await Promise.all([
    runSteps((name) => name.endsWith(' tests')),
    runSteps((name) => !name.endsWith(' tests') && !(name in build)),
  ]);
rmSync(folder, { recursive: true, force: true });
const passed = results.reduce((sum, each) => sum + each.passed, 0);
const failures = results.flatMap((each) => each.failures);
const files = results.flatMap((each) => each.files);
const skipped = files.reduce((sum, each) => sum + each.skipped, 0);
printSlowestFiles(files);
if (omissions.length > 0)
  console.log(`\nLeft out: ${omissions.join(', ')}.\nThe pull request runs them, or add --wide.`);
console.log('');
for (const each of files) {
  if (each.skipped > 0) console.log(`Skipped: ${each.skipped} in ${each.file}`);
}
for (const failure of failures) console.log(`Failed: ${failure}`);
console.log(
  `${passed} passed, ${failures.length} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`,
);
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

/** Selects the steps for everything that differs from the base commit, committed or not. */
async function chooseChangedSteps([base = 'main']) {
  const git = async (...args) => (await execa('git', args)).stdout.split('\0').filter(Boolean);
  const tracked = await git(
    'diff',
    '-z',
    '--name-only',
    '--no-renames',
    '--merge-base',
    base,
    '--',
  ).catch(({ stderr, shortMessage }) => {
    console.error(`Can't compare with "${base}": ${stderr || shortMessage}`);
    console.error('Name the commit that your change starts from: npm run test:changed -- main');
    process.exit(2);
  });
  const paths = [...tracked, ...(await git('ls-files', '-z', '--others', '--exclude-standard'))];
  // The selection follows imports through these generated files.
  findClusterParts('.');
  const exercises = listExercisesOfShard();
  const wide = selectTests(paths, exercises);
  const selection = values.wide ? wide : narrowSelection(wide, paths, exercises);
  const { closest, others, cases, names, checked } = selection;
  console.log(`Files changed since ${base}: ${paths.length}`);
  if (names.length > 0) console.log(`Running the cases of ${names.join(', ')}`);
  const options = [inShard, '--passWithNoTests', '--tags-filter=!release'];
  const runAll = (files, ...args) => files.length > 0 && vitest(...files, ...args, ...options);
  const run = (files, ...args) => runAll(files, '--bail=1', ...args);
  const listNightly = (files) => {
    const nightlyFiles = files.length > 0 ? findUsers(['test/support/nightly.ts']) : [];
    return files.filter((file) => nightlyFiles.some((each) => each.startsWith(file)));
  };
  const steps = {
    ...build,
    'closest tests': run(closest, ...(values.wide ? [] : [notNightly])),
    'unit tests': run(others, '--project=unit*', notNightly),
    'named tests': runAll(cases, '-t', `\\b(${names.join('|')})(?![\\w-])`),
    ...(values.wide && {
      'integration tests': run(others, '--project=integration*', notNightly),
      'end-to-end tests': run(others, '--project=e2e*', '--project=soak', notNightly),
      'nightly tests': run(listNightly(others), '--tags-filter=nightly'),
    }),
    'author check': checked.length > 0 && authorCheck(...checked),
  };
  if (!values.wide) {
    const counts = {
      'files with nightly cases': listNightly([...closest, ...others]).length,
      'other exercises, goals and lessons':
        new Set([...wide.checked, ...wide.names]).size - new Set([...checked, ...names]).size,
    };
    if (others.length > 0) omissions.push(`all but the unit tests of ${others.length} more files`);
    for (const [what, count] of Object.entries(counts)) {
      if (count > 0) omissions.push(`${what} (${count})`);
    }
  }
  return Object.fromEntries(Object.entries(steps).filter(([, command]) => command));
}

function printSlowestFiles(durations) {
  if (durations.length <= slowestFileCount) return;
  console.log('\nThe slowest files:');
  for (const { file, seconds } of durations
    .toSorted((a, b) => b.seconds - a.seconds)
    .slice(0, slowestFileCount))
    console.log(`${seconds.toFixed(0).padStart(6)} s  ${file}`);
}

async function runSteps(isSelected) {
  for (const [name, command] of chosen) {
    if (!isSelected(name) || stop.signal.aborted) continue;
    results.push(await runStep(name, command));
    if (values.tier === 'changed' && hasFailed()) stop.abort();
  }
}

/** Runs a step, and summarizes its report. A step without a report counts as one test. */
async function runStep(name, [program, ...args]) {
  // A step shows its output only if it fails, unless it takes too long to stay silent.
  const isQuiet = isFirstTier || !name.endsWith(' tests');
  if (!isQuiet) console.log(`\n== ${name}`);
  const report = join(folder, `${name}.json`);
  if (program === 'vitest') args.push(`--outputFile.json=${report}`);
  const output = isQuiet ? 'pipe' : 'inherit';
  const {
    failed,
    isCanceled,
    all = '',
    shortMessage,
    durationMs,
  } = await execa(program, args, {
    stdio: ['ignore', output, output],
    all: true,
    reject: false,
    // Vitest finishes its step, because a signal would leave its tests' clusters running.
    ...(program !== 'vitest' && { cancelSignal: stop.signal }),
  });
  if (isCanceled) return { passed: 0, failures: [], files: [] };
  const shown = failed ? [all, shortMessage] : new Set(all.match(/SKIPPED: .*/g));
  for (const text of shown) console.log(text);
  console.log(`== ${name}: ${failed ? 'FAILED' : 'ok'} after ${(durationMs / 1000).toFixed(1)} s`);
  const summary = existsSync(report)
    ? summarizeReport(JSON.parse(readFileSync(report, 'utf8')), args)
    : { passed: failed ? 0 : 1, failures: [], files: [] };
  if (failed && summary.failures.length === 0) summary.failures.push(`the step "${name}"`);
  return summary;
}

function listExercisesOfShard() {
  return readdirSync('exercises', { recursive: true })
    .flatMap((path) => /^([^/]+\/[^/]+)\/exercise\.json$/.exec(path)?.[1] ?? [])
    .sort()
    .filter((_, index) => index % shards === shard - 1);
}
