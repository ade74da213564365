// Builds dist/ if it's missing or its sources have changed. If several processes run this at once,
// one builds and the others wait.
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { computeStamp, readStamp, writeStamp } from './build-stamp.mjs';

const { npm_lifecycle_event: script, npm_command: command } = process.env;
const isPrepare = script === 'prepare';
const isInstall = isPrepare && ['ci', 'install'].includes(command);

// The first `npx course` in a clone runs `prepare` with no visible output, and a failure there
// permanently breaks npx's cache. npm 10 also runs it for `npm pack --ignore-scripts`.
const isImplicitPrepare = command === 'exec' || process.env.npm_config_ignore_scripts === 'true';
const problem = isPrepare && isImplicitPrepare ? undefined : await build();
if (problem) {
  console.error(`The course cannot be built. ${problem}`);
  // Don't fail an install, because npm would bury the advice in its own output. The next
  // `npx course` retries the build and prints the advice last.
  process.exitCode = isInstall ? 0 : 1;
}

/** Returns advice if Node is too old, or if packages are missing or outdated. */
function checkPrerequisites() {
  if (Number.parseInt(process.versions.node, 10) < 26)
    return `It needs Node 26 or newer, and this is Node ${process.versions.node}.\nInstall the current Node from https://nodejs.org, then type:  npm ci`;
  const { dependencies, devDependencies } = readJson('package.json');
  const missing = Object.keys({ ...dependencies, ...devDependencies }).filter(
    (name) => !existsSync(join('node_modules', name)),
  );
  if (missing.length > 0)
    return `Packages are missing, such as ${missing[0]}.\n${formatInstallAdvice()}`;
  const outdated = isInstall ? undefined : findOutdatedPackage();
  return outdated && `It needs ${outdated}, which isn't installed.\n${formatInstallAdvice()}`;
}

/** Compares the lock file with npm's record of what it installed. Yarn and pnpm keep none. */
function findOutdatedPackage() {
  const lockFiles = ['package-lock.json', join('node_modules', '.package-lock.json')];
  if (!lockFiles.every(existsSync)) return undefined;
  const [wanted, installed] = lockFiles.map((file) => readJson(file).packages);
  for (const [path, { version, optional, devOptional, peer }] of Object.entries(wanted)) {
    const mayBeAbsent = path === '' || optional || devOptional || peer;
    if (installed[path] ? installed[path].version !== version : !mayBeAbsent)
      return `${path.split('node_modules/').at(-1)} ${version}`;
  }
  return undefined;
}

function readJson(file) {
  return JSON.parse(readFileSync(file, 'utf8'));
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
    if (!isPrepare && reuseBuild()) return undefined;
    const blocker = checkPrerequisites();
    if (blocker) return blocker;
    if (!isPrepare)
      console.error(
        "The course's build is missing or out of date. Building takes about 30 seconds.",
      );
    const { DatabaseSync } = await import('node:sqlite');
    const cache = join('node_modules', '.cache');
    mkdirSync(cache, { recursive: true });
    // Use SQLite as a lock, because it's released however the process exits.
    const lock = new DatabaseSync(join(cache, 'build-turn'));
    lock.exec('pragma busy_timeout = 600000');
    lock.exec('begin exclusive');
    if (isPrepare || !reuseBuild()) await import('../esbuild.config.mjs');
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
 * Returns whether dist/ matches the sources. If so, records the current commit, so that the next
 * command needn't compare them again.
 */
function reuseBuild() {
  const built = readStamp();
  if (!built || !existsSync(join('dist', 'course.js'))) return false;
  const current = computeStamp();
  if (built.id !== current.id) return false;
  try {
    if (built.commit !== current.commit) writeStamp(current);
  } catch {
    // A read-only clone still works. It only starts more slowly.
  }
  return true;
}
