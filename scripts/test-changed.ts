// Runs the tests for everything that differs from a base commit, committed or not.
import { execa } from 'execa';
import { selectTests } from './select-tests.ts';

const [base = 'main', ...vitestArgs] = process.argv.slice(2);
const paths = await listChangedPaths();
const { tests, cases, names } = selectTests(paths);
console.log(`Files changed since ${base}: ${paths.length}`);
if (tests.length > 0) await runVitest(...tests, '--tags-filter=!nightly');
if (names.length > 0 && !process.exitCode) {
  console.log(`Running the cases of ${names.join(', ')}`);
  await runVitest(...cases, '-t', `\\b(${names.join('|')})(?![\\w-])`);
}

async function listChangedPaths(): Promise<string[]> {
  const diff = await execa({
    reject: false,
  })`git diff -z --name-only --no-renames --merge-base ${base} --`;
  if (diff.failed) {
    console.error(`Can't compare with "${base}": ${diff.stderr || diff.shortMessage}`);
    console.error('Name the commit that your change starts from: npm run test:changed -- main');
    process.exit(2);
  }
  const untracked = await execa`git ls-files -z --others --exclude-standard`;
  return (diff.stdout + untracked.stdout).split('\0').filter(Boolean);
}

async function runVitest(...args: string[]): Promise<void> {
  const options = { stdio: 'inherit', preferLocal: true, reject: false } as const;
  const allArgs = ['run', '--passWithNoTests', ...args, ...vitestArgs];
  if ((await execa('vitest', allArgs, options)).failed) process.exitCode = 1;
}
