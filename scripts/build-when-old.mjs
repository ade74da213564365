// Builds dist/ if it's missing or older than its sources. If several processes run this at once,
// one builds and the others wait.
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

const folders = [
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
];
const sources = [...folders, 'esbuild.config.mjs', 'package.json'];
const { npm_lifecycle_event: script, npm_command: command } = process.env;
const isPrepare = script === 'prepare';

// The first `npx course` in a clone runs `prepare` with no visible output, and a failure there
// permanently breaks npx's cache. npm 10 also runs it for `npm pack --ignore-scripts`.
const isImplicitPrepare = command === 'exec' || process.env.npm_config_ignore_scripts === 'true';
const problem =
  isPrepare && isImplicitPrepare ? undefined : (checkPrerequisites() ?? (await build()));
if (problem) {
  console.error(`The course cannot be built. ${problem}`);
  // Don't fail an install, because npm would bury the advice in its own output. The next
  // `npx course` retries the build and prints the advice last.
  process.exitCode = isPrepare && ['ci', 'install'].includes(command) ? 0 : 1;
}

/**
 * Checks for known blockers (an old Node or missing packages), and returns advice if there is one.
 */
function checkPrerequisites() {
  const [major, minor] = process.versions.node.split('.').map(Number);
  if (major < 20 || (major === 20 && minor < 19))
    return `It needs Node 20.19 or newer, and this is Node ${process.versions.node}.\nInstall the current Node from https://nodejs.org, then type:  npm ci`;
  const { dependencies, devDependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
  const missing = Object.keys({ ...dependencies, ...devDependencies }).filter(
    (name) => !existsSync(join('node_modules', name)),
  );
  return missing.length > 0
    ? `Packages are missing, such as ${missing[0]}.\n${formatInstallAdvice()}`
    : undefined;
}

function formatInstallAdvice() {
  return `In ${process.cwd()}, type:  npm ci`;
}

/**
 * Builds if necessary, and returns an error message on failure. Installing or packing with npm
 * always rebuilds.
 */
async function build() {
  try {
    const { default: Database } = await import('libsql');
    const cache = join('node_modules', '.cache');
    mkdirSync(cache, { recursive: true });
    // Use SQLite as a lock, because it's released however the process exits.
    const lock = new Database(join(cache, 'build-turn'));
    lock.exec('pragma busy_timeout = 600000');
    lock.exec('begin exclusive');
    if (isPrepare || Math.max(...sources.map(newestMtime)) > builtAt())
      await import('../esbuild.config.mjs');
    lock.exec('rollback');
    return undefined;
  } catch (error) {
    const adviceByCode = {
      ENOSPC: 'The disk is full. Make room, then type:  npm ci',
      EACCES:
        'You cannot write here. Clone the course into a folder of your own, and type there:  npm ci',
    };
    // esbuild has already printed its errors.
    const cause = error.errors ? error.message.split('\n')[0] : error.message;
    return `${cause}\n${adviceByCode[error.code] ?? `If you have changed the course's files, undo that. ${formatInstallAdvice()}`}`;
  }
}

/**
 * Returns when dist/ was built, or 0 if the build never finished. A build deletes build-content.js
 * as its last step.
 */
function builtAt() {
  const program = join('dist', 'suite-thread.js');
  const isComplete = existsSync(program) && !existsSync(join('dist', 'build-content.js'));
  return isComplete ? statSync(program).mtimeMs : 0;
}

/**
 * Returns the mtime of a file, or of the newest source file in a directory. Test-only files don't
 * count.
 */
function newestMtime(path) {
  const stat = statSync(path);
  if (!stat.isDirectory()) return stat.mtimeMs;
  const mtimes = readdirSync(path, { withFileTypes: true })
    .filter((entry) =>
      entry.isDirectory()
        ? entry.name !== 'testing'
        : /(?<!\.test)\.tsx?$|\.(json|mjs)$/.test(entry.name),
    )
    .map((entry) => newestMtime(join(path, entry.name)));
  return Math.max(0, ...mtimes);
}
