import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, utimesSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { afterEach, beforeEach } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { CourseClass } from '../commands/class.ts';
import { parseAssignment } from '../inputs/assignment/assignment.ts';
import { type Files, git, writeFiles, writeZip } from './write-archives.ts';

export const catalog = readCatalog(courseRoot);
const rules = {
  exercises: { 'start/warm-up': 10, 'etcd/lease': 10 },
  due: '2020-11-10T23:59:00Z',
  late: { percentPerDay: 10 },
};
export const file = 'start/warm-up.ts';
/** Returns noon on a day in November. Each day after the 10th costs 10%. */
export const day = (date: number) => new Date(Date.UTC(2020, 10, date, 12));

export let root: string;
export let dir: string;
export let repo: string;

/** Gives each test a repository in `repo`, and an empty submissions directory in `dir`. */
export function setUpRepository(): void {
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'commit times '));
    dir = join(root, 'in');
    repo = join(root, 'repo');
    mkdirSync(dir);
    mkdirSync(repo);
    gitOnDay(1, 'init', '--initial-branch=main');
    commit(1, { '.gitignore': 'node_modules' });
  });
  afterEach(() => rmSync(root, { recursive: true, force: true }));
}

export function gitOnDay(date: number, ...args: string[]): void {
  git(repo, day(date).toISOString(), ...args);
}

export function commit(date: number, files: Files = {}): void {
  writeFiles(repo, files);
  gitOnDay(date, 'add', '--all');
  gitOnDay(date, 'commit', '--message=work');
}

export function clone(to = 'ada', ...options: string[]): void {
  gitOnDay(1, 'clone', ...options, `file://${repo}`, join(dir, to));
}

export function edit(date: number, path: string): void {
  writeFiles(dir, { [path]: 'edited;' });
  utimesSync(join(dir, path), day(date), day(date));
}

export function readAll(folder: string, prefix: string): Record<string, Buffer> {
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(
    paths.map((path) => [prefix + relative(folder, path), readFileSync(path)]),
  );
}

/** Reads the class, and returns Ada's first exercise. `change` runs before the gradebook is read. */
export async function enroll(
  otherRules: object = {},
  change?: (course: CourseClass) => Promise<unknown>,
) {
  const course = await CourseClass.openOrCreate(join(root, 'out'), catalog);
  try {
    const text = JSON.stringify({ ...rules, ...otherRules });
    await course.enroll(dir, parseAssignment(text, 'a.json', catalog), null);
    await change?.(course);
    const { rows, questions } = await course.gradebook();
    const { status, percentOff, time, attempts, held = false } = rows[0]!.cells[0]!;
    return {
      status,
      percentOff,
      ...time,
      attempts,
      held,
      questions: questions.map(({ text }) => text),
    };
  } finally {
    await course.close();
  }
}

export const committedOn = (date: number) => ({
  ms: day(date).getTime(),
  source: 'commit',
  percentOff: Math.max(0, date - 10) * 10,
  questions: [],
});

export const zip = (files: Record<string, Buffer>) =>
  writeZip(join(dir, 'ada.zip'), files, {}, day(19));
