import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import type { CourseRun } from '../../../../bin/testing/course-process.ts';
import { runCourseInProcess } from '../../../../bin/testing/run-course-in-process.ts';
import { openClass } from '../../../../classroom/index.ts';
import { readCatalog } from '../../../../exercises/index.ts';
import { courseRoot } from '../../../../grader/index.ts';
import type { Week } from './school.ts';
import type { Student } from './teams.ts';
import { getTruePoints } from './true-grades.ts';

const catalog = readCatalog(courseRoot);
const timeZones = ['Pacific/Kiritimati', 'UTC', 'Asia/Kolkata', 'Pacific/Pago_Pago'];

/** The grades that a command may change. Without `students`, it must list those that it changes. */
interface Scope {
  readonly out: string;
  readonly students?: readonly Student[];
}

/** Runs each command in another time zone, and checks that it leaves unrelated grades alone. */
export class Computer {
  /** Everything that happened, for the report of a failed test. */
  readonly log: string[] = [];
  /** Each folder's grades, by the student's first name, which never changes. */
  readonly #grades = new Map<string, Map<string, unknown>>();

  constructor(
    readonly dir: string,
    readonly students: readonly Student[],
  ) {}

  async run(args: readonly string[], scope?: Scope): Promise<CourseRun> {
    const sandbox = ['grade', 'add', 'merge'].includes(args[0]!) ? ['--sandbox', 'auto'] : [];
    const command = ['class', ...args, ...(scope ? ['--out', scope.out] : []), ...sandbox];
    const zone = timeZones[this.log.length % timeZones.length]!;
    vi.stubEnv('TZ', zone);
    const result = await runCourseInProcess(this.dir, command);
    vi.stubEnv('TZ', 'UTC');
    const output = args.includes('json') ? result.err : result.out + result.err;
    const entry = `$ TZ=${zone} ${command.join(' ')} (exit code ${result.code})\n${output}`;
    this.log.push(entry.replaceAll(`${this.dir}/`, ''));
    for (const name of readdirSync(join(this.dir, 'results'))) {
      const out = `results/${name}`;
      const allowed = scope?.out === out ? this.#listAllowed(scope, result) : [];
      const unrelated = (await this.takeChanges(out)).filter((first) => !allowed.includes(first));
      expect(unrelated, `the unrelated grades that changed in ${out}`).toEqual([]);
    }
    return result;
  }

  /** Returns whose grades in a folder have changed since the last call. */
  async takeChanges(out: string): Promise<string[]> {
    if (!readdirSync(join(this.dir, out)).includes('class.db')) return [];
    const course = await openClass(join(this.dir, out), catalog);
    const { rows } = await course.gradebook().finally(() => course.close());
    const now = new Map<string, unknown>();
    for (const { first } of this.students) {
      const row = rows.find(({ learner }) => learner.inRoster && learner.name.includes(first));
      // A student who isn't in the class has no grade to change.
      if (row) now.set(first, row.excused ? 'excused' : row.undecided > 0 ? 'held' : row.total);
    }
    const before = this.#grades.get(out) ?? now;
    this.#grades.set(out, now);
    return [...now.keys()].filter((first) => before.get(first) !== now.get(first));
  }

  /** Call this after replacing a folder. */
  forget(out: string): void {
    this.#grades.delete(out);
  }

  /** Checks a week that's up to date. A grade may wait for an answer, but may never be wrong. */
  expectNoWrongGrades(week: Week): void {
    for (const student of week.students) {
      const grade = this.#grades.get(week.out)!.get(student.first);
      if (grade !== 'held') expect(grade, student.first).toBe(getTruePoints(week, student));
    }
  }

  #listAllowed({ students }: Scope, { out }: CourseRun): string[] {
    const isListed = ({ first }: Student) => new RegExp(`^  .*${first}.*: .* -> `, 'm').test(out);
    return (students ?? this.students.filter(isListed)).map(({ first }) => first);
  }
}
