import { cpSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import {
  formatGrades,
  playStory,
  type StoryWeek,
} from '../../classroom/authors/authorship/testing/play-story.ts';
import type { Gradebook } from '../../classroom/points/gradebook/gradebook.ts';
import type { TryResult } from '../../classroom/store/job-queue.ts';
import { type FakeFile, parseTeams } from '../../classroom/testing/fake-teams.ts';
import { interceptGradings } from '../../classroom/testing/reuse-gradings.ts';
import { createRepository, writeFiles, writeZip } from '../../classroom/testing/write-archives.ts';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { withClass } from '../commands/class/change-class.ts';
import type { CourseRun } from './course-process.ts';
import { runCourseInProcess } from './run-course-in-process.ts';

export const exercise = 'start/warm-up';

const names: Readonly<Record<string, string>> = {
  ada: 'Ada Abel',
  ben: 'Ben Brandt',
  cy: 'Cy Cole',
  dee: 'Dee Dorn',
  eve: 'Eve Ernst',
  fay: 'Fay Fink',
};
const due = '2020-03-10T12:00:00Z';
const dayMs = 86_400_000;

/** Creates a solution that `fakeGradings` gives this many of 10 points. */
export function createSolution(points: number, label: string): string {
  return `// This earns ${points}.\nexport function chooseNode() {\n  return ${JSON.stringify(label)};\n}\n`;
}

/**
 * Grades a file from `createSolution` by reading its points. Only the first one really runs, to get a
 * result of the right shape. Any other file is graded as usual.
 */
export function fakeGradings(): void {
  let first: Promise<TryResult> | undefined;
  interceptGradings(async (request, grade) => {
    const text = readFileSync(join(request.root, request.file), 'utf8');
    const [, points] = /This earns (\d+)\./.exec(text) ?? [];
    if (points === undefined) return grade();
    first ??= grade();
    const result = await first;
    return 'record' in result
      ? { record: { ...result.record, points: Number(points) * 10 } }
      : result;
  });
}

/** A teacher's folder with a roster, a download and a week's results, and the real commands. */
export class TeamWeek implements StoryWeek {
  #uploadCount = 0;

  /** Its assignment has one exercise, the best attempt counts, and each late day costs 10%. */
  static create(rules: object = {}): TeamWeek {
    const folder = createTempDir('teams ');
    const late = { percentPerDay: 10 };
    const assignment = { exercises: { [exercise]: 10 }, due, late, attempts: 'best', ...rules };
    writeFiles(folder, { 'week.json': JSON.stringify(assignment) });
    return new TeamWeek(folder, 'week-1', 'in');
  }

  private constructor(
    readonly folder: string,
    readonly out: string,
    readonly download: string,
  ) {}

  /** Returns another week with the same roster and assignment, and a download of its own. */
  getWeek(number: number): TeamWeek {
    return new TeamWeek(this.folder, `week-${number}`, `in-${number}`);
  }

  /** Copies the results for a second marker. */
  copyTo(out: string): TeamWeek {
    cpSync(join(this.folder, this.out), join(this.folder, out), { recursive: true });
    return new TeamWeek(this.folder, out, this.download);
  }

  /** See `playStory`. */
  async play(story: string): Promise<this> {
    await playStory(this, story);
    return this;
  }

  /** Runs `class COMMAND` for this week. */
  run(command: string, ...args: string[]): Promise<CourseRun> {
    const sandbox = ['grade', 'add', 'merge'].includes(command) ? ['--sandbox', 'auto'] : [];
    const all = ['class', command, ...args, '--out', this.out, ...sandbox];
    return runCourseInProcess(this.folder, all, { COURSE_MARKER: this.out });
  }

  /** Runs `class grade` with all the week's inputs, but without `--groups`. */
  gradeFirst(...args: string[]): Promise<CourseRun> {
    const inputs = [this.download, '--roster', 'roster.csv', '--assignment', 'week.json'];
    return this.run('grade', ...inputs, ...args);
  }

  /** Runs `class grade` again with these answers. */
  answer(...answers: string[]): Promise<CourseRun> {
    return this.run('grade', ...answers.flatMap((answer) => ['--answer', answer]));
  }

  setRoster(roster: string, getId: (id: string) => string = (id) => id): void {
    const rows = parseTeams(roster).map(({ id, group }) => `${getId(id)},${names[id]},${group}\n`);
    writeFiles(this.folder, { 'roster.csv': `id,name,team\n${rows.sort().join('')}` });
  }

  /** `note` is a further line for its hand-in.txt. */
  async upload(file: FakeFile, note = ''): Promise<void> {
    const { name, key = name, code = key, points = 0, daysLate = 0, signed } = file;
    const from = signed?.replace(/\w+/g, (id) => names[id] ?? id);
    const files = {
      [`${exercise}.ts`]: createSolution(points, code),
      ...(from && { 'hand-in.txt': `From: ${from}\n${note}\n` }),
    };
    this.#uploadCount += 1;
    const time = new Date(Date.parse(due) + (daysLate - 0.5) * dayMs + this.#uploadCount * 600_000);
    const path = join(this.folder, this.download, name);
    mkdirSync(join(path, '..'), { recursive: true });
    if (name.endsWith('.zip')) await writeZip(path, files, {}, time);
    else createRepository(path, files, time.toISOString());
  }

  async grade(answers: readonly string[]): Promise<boolean> {
    const isGraded = existsSync(join(this.folder, this.out, 'index.html'));
    const { code, err } = await (isGraded
      ? this.answer(...answers)
      : this.gradeFirst('--groups', 'teams', ...answers.flatMap((one) => ['--answer', one])));
    if (code === 2 && err.includes('Which roster applies')) return false;
    const isOpen = code !== 2 && (await this.readGrades()).includes('?');
    expect(code, err).toBe(isOpen ? 1 : 0);
    return true;
  }

  async override(name: string, points: number | null): Promise<void> {
    const value = points === null ? ['none'] : [`${points}`, '--reason', 'Read'];
    const { code, err } = await this.run('override', ...name.split(' '), exercise, ...value);
    expect(code, err).toBe(0);
  }

  async extend(name: string, days: number | null): Promise<void> {
    const time = days === null ? 'none' : `${days}d`;
    const { code, err } = await this.run('extend', ...name.split(' '), time);
    expect(code, err).toBe(0);
  }

  readGradebook(): Promise<Gradebook> {
    return withClass(join(this.folder, this.out), (course) => course.gradebook());
  }

  async readGrades(): Promise<string> {
    return formatGrades((await this.readGradebook()).rows);
  }

  /** Reads a file in the week's results. */
  read(path: string): string {
    return readFileSync(join(this.folder, this.out, path), 'utf8');
  }
}
