// Builds dist/ where it is missing or older than its sources. When several ask at once, one builds and the others wait for it.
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

// The first `npx course` in a clone runs `prepare` behind a blank screen, and a failure there spoils npx's cache for good.
// npm 10 runs it for `npm pack --ignore-scripts` too.
const isUnasked = command === 'exec' || process.env.npm_config_ignore_scripts === 'true';
const problem = isPrepare && isUnasked ? undefined : (findObstacle() ?? (await build()));
if (problem) {
  console.error(`The course cannot be built. ${problem}`);
  // npm would bury the advice under lines of its own. The `npx course` that follows tries again, and ends with it.
  process.exitCode = isPrepare && ['ci', 'install'].includes(command) ? 0 : 1;
}

/** What is known to stop the build, and what to type. */
function findObstacle() {
  const [major, minor] = process.versions.node.split('.').map(Number);
  if (major < 20 || (major === 20 && minor < 19))
    return `It needs Node 20.19 or newer, and this is Node ${process.versions.node}.\nInstall the current Node from https://nodejs.org, then type:  npm ci`;
  const { dependencies, devDependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
  const missing = Object.keys({ ...dependencies, ...devDependencies }).filter(
    (name) => !existsSync(join('node_modules', name)),
  );
  return missing.length > 0
    ? `Packages are missing, such as ${missing[0]}.\n${tellInstall()}`
    : undefined;
}

function tellInstall() {
  return `In ${process.cwd()}, type:  npm ci`;
}

/** Gives what went wrong, if anything did. What npm installs or packs is built anew. */
async function build() {
  try {
    const { default: Database } = await import('libsql');
    const cache = join('node_modules', '.cache');
    mkdirSync(cache, { recursive: true });
    // SQLite gives the turn back when its process ends, however it ends.
    const turn = new Database(join(cache, 'build-turn'));
    turn.exec('pragma busy_timeout = 600000');
    turn.exec('begin exclusive');
    if (isPrepare || Math.max(...sources.map(newest)) > builtAt())
      await import('../esbuild.config.mjs');
    turn.exec('rollback');
    return undefined;
  } catch (error) {
    const remedies = {
      ENOSPC: 'The disk is full. Make room, then type:  npm ci',
      EACCES:
        'You cannot write here. Clone the course into a folder of your own, and type there:  npm ci',
    };
    // esbuild has printed its own errors.
    const cause = error.errors ? error.message.split('\n')[0] : error.message;
    return `${cause}\n${remedies[error.code] ?? `If you have changed the course's files, undo that. ${tellInstall()}`}`;
  }
}

/** When dist/ was built; 0 where that was never finished: the build removes its own program last. */
function builtAt() {
  const program = join('dist', 'suite-thread.js');
  const isWhole = existsSync(program) && !existsSync(join('dist', 'build-content.js'));
  return isWhole ? statSync(program).mtimeMs : 0;
}

/** When a file, or the youngest source file below a folder, was written. What only tests use is no source. */
function newest(path) {
  const stat = statSync(path);
  if (!stat.isDirectory()) return stat.mtimeMs;
  const inner = readdirSync(path, { withFileTypes: true })
    .filter((entry) =>
      entry.isDirectory()
        ? entry.name !== 'testing'
        : /(?<!\.test)\.tsx?$|\.(json|mjs)$/.test(entry.name),
    )
    .map((entry) => newest(join(path, entry.name)));
  return Math.max(0, ...inner);
}
