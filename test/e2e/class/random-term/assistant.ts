import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { exercise, type Week } from './school.ts';
import type { Teacher } from './teacher.ts';
import type { Grant, Student } from './teams.ts';
import { addTeamMark, listMarks } from './true-marks.ts';

/** Marks a copy of a week. The marks only become true when the teacher merges them. */
export class Assistant {
  readonly #unmerged = new Map<Student, number>();
  #unmergedForTeam: Grant | undefined;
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
    await this.#override([student], percent);
    this.#unmerged.set(student, percent);
  }

  /** `grant` describes the student's team as it is in the copy. */
  async markTeam(student: Student, grant: Grant): Promise<void> {
    await this.#override([student, ...grant.members], grant.value, '--team');
    this.#unmergedForTeam = grant;
  }

  /** Merges twice, settling any conflicts for one side, and then brings the copy up to date. */
  async merge(side: 'mine' | 'theirs'): Promise<void> {
    const { teacher, week } = this;
    const { computer } = teacher;
    const grant = this.#unmergedForTeam;
    const singles = week.students.filter((student) => this.#unmerged.has(student));
    const marked = grant ? week.listHolders(grant) : singles;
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
    if (conflicts.length > 0) await merge(side === 'mine' ? [] : conflicts, '--keep', side);
    if (grant) this.#acceptForTeam(grant, side);
    for (const student of singles) {
      if (side === 'theirs' || agreed.includes(student))
        week.marks.giveOwn(student, this.#unmerged.get(student)!);
    }
    const isWaiting = marked.some((student) => listMarks(week, student).length > 1);
    const hasOtherWorth = report.includes('How many manual points');
    expect(code).toBe(conflicts.length > 0 || isWaiting || hasOtherWorth ? 1 : 0);
    if (isWaiting || this.#worth !== week.worth) await teacher.grade(week);
    expect((await merge([])).code).toBe(0);
    const { out } = await computer.run(['merge', week.out], { out: this.#out });
    expect(out).toMatch(/Merged \d|Nothing new/);
    expect(out).not.toContain('conflict');
    this.#unmerged.clear();
    this.#unmergedForTeam = undefined;
    this.#noteKnownMarks();
  }

  async #override(students: Student[], percent: number, ...flags: string[]): Promise<void> {
    const { computer } = this.teacher;
    await computer.takeChanges(this.#out);
    const points = `${(percent * this.#worth) / 100}`;
    const args = [students[0]!.first, exercise, points, '--no-late-penalty', '--reason', 'style'];
    const scope = { out: this.#out, students };
    expect((await computer.run(['override', ...args, ...flags], scope)).code).toBe(0);
  }

  /** Returns whether the teacher has marked the same thing, and the copy doesn't know it. */
  #isOverruled(student: Student): boolean {
    const own = this.week.marks.own.get(student);
    const grant = this.#unmergedForTeam;
    // A team's mark and a newcomer's own points aren't about the same thing.
    if (own && grant && !grant.members.includes(student)) return false;
    if (own && !this.#known.has(own)) return true;
    return this.#listUnknown(student).some(({ members }) => grant || members.includes(student));
  }

  #acceptForTeam(grant: Grant, side: 'mine' | 'theirs'): void {
    const { week } = this;
    const rivals = week.listHolders(grant).flatMap((student) => this.#listUnknown(student));
    if (side === 'mine' && rivals.length > 0) {
      for (const { replaces } of rivals) replaces.push(grant);
      week.marks.toTeams.push(grant);
      return;
    }
    const kept = [...week.marks.own].filter(([, own]) => side === 'mine' && !this.#known.has(own));
    grant.replaces.push(...rivals);
    addTeamMark(week, grant);
    for (const [student, own] of kept) week.marks.own.set(student, own);
  }

  #listUnknown(student: Student): Grant[] {
    return this.week.marks.listHeld(student).filter((grant) => !this.#known.has(grant));
  }

  #noteKnownMarks(): void {
    const { own, toTeams } = this.week.marks;
    this.#known = new Set([...own.values(), ...toTeams]);
  }
}
