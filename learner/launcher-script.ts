/** The workspace's own package named `course`, which has the launcher and the kit. */
export const localPackageDir = '.course-bin';

/** The code of `course/kit`, relative to the workspace. */
export const kitFile = '.course-bin/kit.mjs';

/**
 * The launcher, relative to the workspace. package.json lists it as a bin, so `npx course` runs
 * this course and not the npm package of the same name.
 */
export const launcherFile = '.course-bin/course.mjs';

/**
 * The local package's files other than the kit, by path. Learners commit them, so never change their
 * text: two computers with different course versions must be able to add them without a conflict.
 */
export const launcherFiles: Readonly<Record<string, string>> = {
  // A CRLF checkout would break the first line, and npm's fix for that shows up as a change.
  '.course-bin/.gitattributes': '* text eol=lf\n',
  '.course-bin/package.json': `{
  "name": "course",
  "private": true,
  "bin": { "course": "course.mjs" },
  "exports": { "./kit": "./kit.mjs" }
}
`,
  '.course-bin/kit.d.mts': "export * from '../.course/types/index.js';\n",
  [launcherFile]: String.raw`#!/usr/bin/env node
// "npx course" runs this file, which finds the course on this computer. Keep it in git.
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, isAbsolute, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const name = 'my-cluster-course';
const workspace = dirname(dirname(fileURLToPath(import.meta.url)));
const { XDG_DATA_HOME = '', PATH = '' } = process.env;
const data = isAbsolute(XDG_DATA_HOME) ? XDG_DATA_HOME : join(homedir(), '.local', 'share');
const read = (...path) => readFileSync(join(...path), 'utf8');
const ancestors = (dir) => (dirname(dir) === dir ? [dir] : [dir, ...ancestors(dirname(dir))]);
const recordedIn = (...dir) => JSON.parse(/const program = (".*");/.exec(read(...dir, 'run.mjs'))[1]);
const installedIn = (...dir) =>
  JSON.parse(read(...dir, 'package.json')).name === name && join(...dir, 'bin', 'start.mjs');

function findProgram() {
  const candidates = [
    () => recordedIn(workspace, '.course'),
    ...ancestors(workspace).flatMap((dir) => [
      () => installedIn(dir),
      () => installedIn(dir, 'node_modules', name),
    ]),
    () => recordedIn(data, 'course'),
    ...PATH.split(delimiter).flatMap((dir) => [
      () => installedIn(realpathSync(join(dir, 'course')), '..', '..'),
      () => installedIn(dir, 'node_modules', name),
    ]),
  ];
  for (const candidate of candidates) {
    try {
      const program = candidate();
      if (program && existsSync(program)) return program;
    } catch {
      // The course isn't there.
    }
  }
}

const program = findProgram();
if (program) {
  process.argv[1] = program;
  await import(pathToFileURL(program));
} else {
  console.error("The course (" + name + ") isn't installed on this computer, or it has moved.");
  console.error('To install it, clone its repository and run "npm ci" there.');
  console.error("Then run this once in the course's directory:\n");
  console.error('  npx course launch --workspace "' + workspace + '"');
  process.exitCode = 2;
}
`,
};
