// A build's stamp says what it was built from. `id` is a hash of the sources, and `commit` is the
// last commit at which they were found to match. Timestamps wouldn't do: copying a clone changes
// them, and deleting a file doesn't.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { readCommit } from '../bin/read-commit.mjs';

const stampFile = 'dist/build.json';
const rootFiles = ['esbuild.config.mjs', 'package.json', 'package-lock.json', 'tsconfig.json'];
const sourcePattern = /\.(tsx?|json|mjs)$/;
/** Matches test-only files, and the directory that the build itself generates. */
const ignoredPattern = /\.test\.tsx?$|\/testing$|^cluster\/kubernetes\/generated$/;

/** Returns the stamp that a build of the current directory would get. */
export function computeStamp() {
  const commit = readCommit('.');
  const hash = createHash('sha256');
  // Every other layer that's built has an index.ts. Lessons are read at run time. A learner's
  // workspace may have one too, but only that has a package.json.
  const isLayer = (dir) => existsSync(`${dir}/index.ts`) && !existsSync(`${dir}/package.json`);
  const sourceDirs = readdirSync('.').filter(
    (dir) => ['bin', 'libraries', 'scripts'].includes(dir) || isLayer(dir),
  );
  for (const path of [...rootFiles.filter(existsSync), ...sourceDirs.flatMap(listSources)].sort())
    hash.update(`\0${path}\0`).update(readFileSync(path));
  return { id: hash.digest('hex'), commit };
}

/** Returns the stamp of dist/, or undefined if no build has finished. */
export function readStamp() {
  try {
    return JSON.parse(readFileSync(stampFile, 'utf8'));
  } catch {
    return undefined;
  }
}

/** Marks dist/ as complete, so this must be a build's last step. */
export function writeStamp(stamp) {
  const tempFile = `${stampFile}.${process.pid}`;
  writeFileSync(tempFile, JSON.stringify(stamp));
  renameSync(tempFile, stampFile);
}

function listSources(dir) {
  return readdirSync(dir, { withFileTypes: true }).flatMap((entry) => {
    const path = `${dir}/${entry.name}`;
    if (ignoredPattern.test(path)) return [];
    if (entry.isDirectory()) return listSources(path);
    return entry.isFile() && sourcePattern.test(path) ? [path] : [];
  });
}
