// `npm test`: every proof, each with its time; goes on after a failure and ends with one counted line.
import { spawn } from 'node:child_process';
import { once as awaitEvent } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { getPriority, setPriority, tmpdir } from 'node:os';
import { join } from 'node:path';

const folder = mkdtempSync(join(tmpdir(), 'course-test-'));
const bin = (name) => join('node_modules', '.bin', name);

/** Counts one step as one proof. */
const once = (program, ...args) => ({ program, args, count: (ok) => (ok ? [1, 0] : [0, 1]) });

/** Counts vitest's own tests. */
function vitest(name, ...args) {
  const report = join(folder, `${name}.json`);
  return {
    program: bin('vitest'),
    args: ['run', ...args, '--reporter=default', '--reporter=json', `--outputFile.json=${report}`],
    count: (ok) => {
      const { numPassedTests, numFailedTests } = JSON.parse(readFileSync(report, 'utf8'));
      return [numPassedTests, ok ? numFailedTests : Math.max(1, numFailedTests)];
    },
  };
}

/** For a program that reads thousands of files, and forgets each at once. */
const forGarbage = ['--max-semi-space-size=64', '--single-threaded-gc'];

const steps = {
  build: once('node', '.ci/build-when-old.mjs'),
  lint: once(bin('biome'), 'check', '--error-on-warnings', '.'),
  // Each further checker would work out the same types again.
  types: once(bin('tsc'), '-p', '.', '--checkers', '1'),
  'unused code': once('node', ...forGarbage, bin('knip')),
  'unit tests': vitest('unit'),
  'suites under plain vitest': vitest('suites', '--config', 'vitest.suites.config.ts'),
  'author check': once('node', 'dist/course.js', 'author', 'check', '--daily'),
};

const wanted = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(steps);
const unknown = wanted.find((name) => !Object.hasOwn(steps, name));
if (unknown) {
  console.error(`There is no step "${unknown}". Steps: ${Object.keys(steps).join(', ')}.`);
  process.exit(2);
}

let passed = 0;
let failed = 0;
const others = wanted.filter((name) => name !== 'build' && name !== 'unit tests');
if (wanted.includes('build')) await runSteps(['build']);
if (wanted.includes('unit tests')) {
  // The unit tests often wait. The other steps take the time that they leave, and are told after them.
  const told = [];
  await Promise.all([runSteps(['unit tests']), runSteps(others, told)]);
  process.stdout.write(told.join(''));
} else await runSteps(others);
rmSync(folder, { recursive: true, force: true });
console.log(`\n${passed} passed, ${failed} failed`);
process.exitCode = failed > 0 ? 1 : 0;

/** One after the other. With `told`, they run in the background, and what they print goes there. */
async function runSteps(names, told) {
  const tell = (text) => (told ? told.push(text) : process.stdout.write(text));
  for (const name of names) {
    tell(`\n== ${name}\n`);
    const started = performance.now();
    const status = await runProgram(steps[name], told);
    const [good, bad] = countOf(steps[name].count, status === 0);
    passed += good;
    failed += bad;
    const seconds = ((performance.now() - started) / 1000).toFixed(1);
    tell(`== ${name}: ${status === 0 ? 'ok' : `FAILED (${status})`} after ${seconds} s\n`);
  }
}

async function runProgram({ program, args }, told) {
  const output = told ? 'pipe' : 'inherit';
  // What takes long has its turn on some days only. esbuild and tsc, which are written in Go, may collect their garbage less often.
  const env = { ...process.env, DAILY: '1', GOGC: '300' };
  const child = spawn(program, args, { stdio: ['ignore', output, output], env });
  for (const stream of [child.stdout, child.stderr])
    stream?.setEncoding('utf8').on('data', (text) => told.push(text));
  if (told && child.pid) setPriority(child.pid, Math.max(3, getPriority()));
  const [status] = await awaitEvent(child, 'close').catch((error) => [error.message]);
  return status;
}

function countOf(count, ok) {
  try {
    return count(ok);
  } catch {
    // The step broke before it could write its report.
    return [0, 1];
  }
}
