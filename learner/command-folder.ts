// The name `course` on npm is somebody else's. In a folder that does not lead to this course, npx offers that package.

import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { courseRoot } from '../grader/index.ts';
import { isWindows, quoteWord } from '../platform/index.ts';
import { listFoldersUpward } from './workspace.ts';

/** Whether `npx course` in this folder runs the course: by the nearest package, by one that is installed above it, or globally. */
export function leadsToCourse(folder: string): boolean {
  const upward = listFoldersUpward(folder);
  const nearest = upward.find((dir) => ['package.json', 'node_modules'].some(has(dir)));
  const bins = [...upward.map((dir) => join(dir, 'node_modules', '.bin')), globalBin()];
  return (nearest !== undefined && namesCourse(nearest)) || bins.some((dir) => has(dir)('course'));
}

/** What takes a new terminal to where `npx course` runs the course: to the workspace, unless its package.json is the learner's own. */
export function formatCd(workspace: string, from: string = process.cwd()): string {
  const folder = [workspace, from, courseRoot].find(leadsToCourse) ?? workspace;
  const below = relative(homedir(), folder);
  const isShort = /^[\w/-][\w./-]*$/.test(below) && homedir() !== '/' && !isWindows;
  return `cd ${isShort ? `~/${below}` : quoteWord(folder)}`;
}

function has(dir: string): (name: string) => boolean {
  return (name) => existsSync(join(dir, name));
}

function globalBin(): string {
  const prefix = process.env.npm_config_global_prefix;
  return prefix ? join(prefix, isWindows ? '' : 'bin') : dirname(process.execPath);
}

function namesCourse(dir: string): boolean {
  try {
    return JSON.parse(readFileSync(join(dir, 'package.json'), 'utf8')).bin?.course !== undefined;
  } catch {
    // npx finds no command in a package that it cannot read, either.
    return false;
  }
}
