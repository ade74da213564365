import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { exercise, type Week } from './school.ts';
import type { Teacher } from './teacher.ts';
import type { Student } from './teams.ts';
import { findMark } from './true-marks.ts';

/** Marks a copy of a week. The marks only become true when the teacher merges them. */
export class Assistant {
  readonly #unmerged = new Map<Student, number>();
  /** The teacher's marks that the copy has. */
  #known = new Set<unknown>();
  readonly #out: string;
  /** The copy keeps its assignment, whatever the teacher changes. */
  readonly #worth: number;

  constructor(
    readonly teacher: Teacher,
    readonly week: Week,
  ) {
    this.#out = `${week.out}-assistant`;
    this.#worth = week.worth;
    const { dir } = week.school;
    rmSync(join(dir, this.#out), { recursive: true, force: true });
    cpSync(join(dir, week.out), join(dir, this.#out), { recursive: true });
    teacher.computer.forget(this.#out);
    this.#noteKnownMarks();
  }

  /** `percent` must differ from any that the teacher gives. */
  async mark(student: Student, percent: number): Promise<void> {
    const { computer } = this.teacher;
    await computer.takeChanges(this.#out);
    const points = `${(percent * this.#worth) / 100}`;
    const args = [student.first, exercise, points, '--no-late-penalty', '--reason', 'style'];
    const scope = { out: this.#out, students: [student] };
    expect((await computer.run(['override', ...args], scope)).code).toBe(0);
    this.#unmerged.set(student, percent);
  }

  /** Merges twice, settling any conflicts for one side, and then brings the copy up to date. */
  async merge(side: 'mine' | 'theirs'): Promise<void> {
    const { teacher, week } = this;
    const { computer } = teacher;
    const marked = week.students.filter((student) => this.#unmerged.has(student));
    const conflicts = marked.filter((student) => this.#isOverruled(student));
    const merge = async (students: Student[], ...args: string[]) => {
      const run = () => computer.run(['merge', this.#out, ...args], { out: week.out, students });
      const first = await run();
      const answers = teacher.confirmSamePeople(first.out);
      if (first.code === 0 || answers.length === 0) return first;
      await teacher.grade(week, ...answers);
      return run();
    };
    const agreed = marked.filter((student) => !conflicts.includes(student));
    const { code, out: report } = await merge(agreed);
    expect(report.includes('--keep')).toBe(conflicts.length > 0);
    const kept =
      conflicts.length > 0 && (await merge(side === 'mine' ? [] : conflicts, '--keep', side));
    for (const student of marked) {
      if (side === 'theirs' || agreed.includes(student))
        week.marks.giveOwn(student, this.#unmerged.get(student)!);
    }
    const isWaiting = (kept ? kept.out : report).includes('What counts for');
    const hasOtherWorth = report.includes('How many manual points');
    expect(code).toBe(conflicts.length > 0 || isWaiting || hasOtherWorth ? 1 : 0);
    if (isWaiting || this.#worth !== week.worth) await teacher.grade(week);
    expect((await merge([])).code).toBe(0);
    const { out } = await computer.run(['merge', week.out], { out: this.#out });
    expect(out).toMatch(/Merged \d|Nothing new/);
    expect(out).not.toContain('conflict');
    this.#unmerged.clear();
    this.#noteKnownMarks();
  }

  /** Returns whether the teacher has marked the student too, and the copy doesn't know it. */
  #isOverruled(student: Student): boolean {
    const mark = findMark(this.week, student);
    return mark !== undefined && !this.#known.has(mark);
  }

  #noteKnownMarks(): void {
    const { own, toTeams } = this.week.marks;
    this.#known = new Set([...own.values(), ...toTeams.values()]);
  }
}
