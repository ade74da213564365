// Builds dist/ where it is missing or older than its sources. When several ask at once, one builds and the others wait for it.
import { existsSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'libsql';

const folders = ['bin', 'cluster', 'exercises', 'grader', 'scripts'];
const sources = [...folders, 'esbuild.config.mjs', 'package.json'];
const cache = join('node_modules', '.cache');
mkdirSync(cache, { recursive: true });
// SQLite gives the turn back when its process ends, however it ends.
const turn = new Database(join(cache, 'build-turn'));
turn.exec('pragma busy_timeout = 600000');
turn.exec('begin exclusive');
// What npm installs or packs is built anew. But the first `npx course` in a clone runs `prepare`, too, behind a blank screen.
const { npm_lifecycle_event: script, npm_command: command } = process.env;
const isForced = script === 'prepare' && command !== 'exec';
if (isForced || Math.max(...sources.map(newest)) > builtAt()) await import('../esbuild.config.mjs');
turn.exec('rollback');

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
