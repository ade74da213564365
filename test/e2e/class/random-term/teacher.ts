import { join } from 'node:path';
import { expect } from 'vitest';
import type { CourseRun } from '../../../../bin/testing/course-process.ts';
import type { Computer } from './computer.ts';
import { exercise, type Upload, type Week } from './school.ts';
import type { Student } from './teams.ts';
import { getEarnedPercent, getTruePoints, listWork } from './true-grades.ts';
import { findMark, getExtensionDays } from './true-marks.ts';

export type Unit = 'points' | 'percent';

/** How often the teacher follows a command's advice before giving up on it. */
const maxRounds = 6;
/** An extension that outlasts the term. */
const sickDays = 60;

/** A teacher who knows the truth, but only acts on it when a command says what to do. */
export class Teacher {
  /** Whether a student's name or number has been corrected, which matters to every week. */
  hasCorrectedRoster = false;
  readonly #downloadedUploads = new Map<Week, number>();
  /** The attempts that the teacher chose, because they were the newest work at the time. */
  readonly #choices = new Set<{ week: Week; student: Student; upload: Upload }>();
  readonly #excusedIn = new Set<Week>();

  constructor(
    readonly computer: Computer,
    readonly students: readonly Student[],
  ) {}

  async download(week: Week): Promise<void> {
    const files = ['--roster', week.rosterPath, '--assignment', join(week.dir, 'assignment.json')];
    const options = this.#downloadedUploads.has(week) ? [] : files;
    await this.grade(week, this.#fetch(week), ...options);
  }

  /** Downloads unless the class already has every upload. No tool can know about the others. */
  async catchUp(week: Week): Promise<void> {
    if (this.#isBehind(week)) await this.download(week);
  }

  /** Grades a week with a roster that was just edited for it, and with every upload. */
  async applyRoster(week: Week): Promise<void> {
    week.writeRoster();
    await this.grade(week, '--answer', 'roster=current');
    await this.#excuseNewcomers(week);
    await this.catchUp(week);
  }

  /** Runs `class grade`, and follows its advice until it exits with 0. */
  async grade(week: Week, ...firstArgs: string[]): Promise<void> {
    await this.#dropOutdatedChoices();
    let args = firstArgs;
    for (let round = 0; round < maxRounds; round++) {
      let result = await this.computer.run(['grade', ...args], { out: week.out });
      if (result.err.includes('roster=saved')) result = await this.#chooseRoster(week, args);
      const { code, out, err } = result;
      if (code !== 0 && code !== 1) throw new Error(`class grade exited with ${code}: ${err}`);
      // A student's grade can't reflect an entry that the command says it couldn't match.
      if (!this.#isBehind(week) && !out.includes('Not in the roster'))
        this.computer.expectNoWrongGrades(week);
      if (code === 0) return;
      args = await this.#followAdvice(week, (out + err).replace(/\s+/g, ' '));
    }
    throw new Error("The advice of class grade doesn't lead to exit code 0.");
  }

  /** Runs a command about one student, such as `class extend`. */
  async adjust(week: Week, command: string, student: Student, ...args: string[]): Promise<void> {
    const isShared = ['add', 'attempt'].includes(command) || args.includes('--team');
    const scope = { out: week.out, students: isShared ? week.getTeam(student) : [student] };
    const { code, err } = await this.computer.run([command, student.first, ...args], scope);
    if (code !== 0 && code !== 1) throw new Error(`class ${command} exited with ${code}: ${err}`);
  }

  async mark(week: Week, student: Student, percent: number, unit: Unit): Promise<void> {
    week.marks.giveOwn(student, percent);
    await this.adjust(week, 'override', student, ...formatMark(week, percent, unit));
  }

  async markTeam(
    week: Week,
    student: Student,
    percent: number,
    unit: Unit = 'percent',
  ): Promise<void> {
    week.marks.giveToTeam(student, percent);
    await this.adjust(week, 'override', student, ...formatMark(week, percent, unit), '--team');
  }

  /** Changes one student's extension, even if it came from their team. */
  async extend(week: Week, student: Student, usualDays: number): Promise<void> {
    const days = student.hasDoctorsNote ? sickDays : usualDays;
    week.extensions.giveOwn(student, days);
    await this.adjust(week, 'extend', student, `${days}d`);
  }

  async extendTeam(week: Week, student: Student, days: number): Promise<void> {
    const patient = week.getTeam(student).find(({ hasDoctorsNote }) => hasDoctorsNote);
    if (patient) await this.extend(week, patient, sickDays);
    week.extensions.giveToTeam(student, days);
    await this.adjust(week, 'extend', student, `${days}d`, '--team');
  }

  /** Brings a week up to date if the export says so, and checks its points and extensions. */
  async checkExport(week: Week): Promise<void> {
    await this.catchUp(week);
    const run = () =>
      this.computer.run(['export', '--format', 'json'], { out: week.out, students: [] });
    let result = await run();
    if (result.code === 1) {
      await this.grade(week);
      result = await run();
    }
    expect(result.code).toBe(0);
    const rows: { name: string }[] = JSON.parse(result.out).learners;
    for (const student of week.students) {
      expect(
        rows.find(({ name }) => name.includes(student.first)),
        student.first,
      ).toMatchObject({
        total: getTruePoints(week, student),
        extensionDays: getExtensionDays(week, student),
      });
    }
  }

  /** Runs `class term`, follows its advice until it exits with 0, and returns its rows. */
  async finishTerm(weeks: readonly Week[]): Promise<{ name: string; total: number }[]> {
    let answers: string[] = [];
    for (let round = 0; round < maxRounds; round++) {
      const { code, out, err } = await this.computer.run([
        'term',
        ...weeks.map((week) => week.out),
        '--format',
        'json',
        ...answers,
      ]);
      if (code === 0) return JSON.parse(out).learners;
      if (code !== 1) throw new Error(`class term exited with ${code}: ${err}`);
      const text = err.replace(/\s+/g, ' ');
      const toRegrade = weeks.filter(
        (week) => text.includes('class grade') && text.includes(week.out),
      );
      for (const week of toRegrade) await this.grade(week);
      answers = toRegrade.length > 0 ? [] : this.confirmSamePeople(text);
    }
    throw new Error("The advice of class term doesn't lead to exit code 0.");
  }

  /** A week that needs the shared roster's corrections also gets those who joined later. */
  async #chooseRoster(week: Week, args: readonly string[]): Promise<CourseRun> {
    if (this.hasCorrectedRoster) week.writeRoster();
    const answer = ['--answer', `roster=${this.hasCorrectedRoster ? 'current' : 'saved'}`];
    const result = await this.computer.run(['grade', ...args, ...answer], { out: week.out });
    if (this.hasCorrectedRoster) await this.#excuseNewcomers(week);
    return result;
  }

  async #excuseNewcomers(week: Week): Promise<void> {
    if (!week.school.sharesRoster || this.#excusedIn.has(week)) return;
    this.#excusedIn.add(week);
    for (const student of this.students) {
      if (student.firstWeek > week.number && week.school.students.includes(student))
        await this.adjust(week, 'excuse', student);
    }
  }

  /** Does what the output says, and returns the arguments for the next run. */
  async #followAdvice(week: Week, text: string): Promise<string[]> {
    const links = [...this.confirmSamePeople(text), ...this.#assignEntries(week, text)];
    if (links.length > 0) return links;
    // A student's extra days last all term. Those who joined later are excused afterwards.
    const standing = /--answer '(repeated extension=term:[^']*|new students=zero:[^']*)'/.exec(
      text,
    );
    if (standing) return ['--answer', standing[1]!];
    if (await this.#rescalePoints(week, text)) return [];
    if (text.includes('--groups teams')) return ['--groups', 'teams'];
    // No one changes teams within a week, but a renamed member can look like a newcomer.
    if (text.includes('Who gets the points')) return ['--answer', 'authors=roster'];
    const patient = this.students.find(({ hasDoctorsNote }) => hasDoctorsNote)!;
    if (text.includes('Notes=ignore')) await this.extend(week, patient, sickDays);
    if (text.includes('Download the submissions again')) return [this.#fetch(week)];
    // Looking up a time on the platform shows the teacher that there are newer uploads.
    const isBehind = this.#isBehind(week);
    if (!isBehind && (await this.#chooseAttempts(week, text))) return [];
    if (!isBehind && (await this.#keepPoints(week, text))) return [];
    const answers: string[] = [];
    for (const question of text.split('When did ').slice(1)) {
      const student = this.students.find(({ first }) => question.split('?')[0]!.includes(first))!;
      const upload = week.listUploads(student).findLast(({ isEmailed }) => !isEmailed)!;
      const { submittedMs } = upload;
      const confirmation = /--answer '([^']*=roster)'/.exec(question)?.[1];
      if (confirmation && week.rosterTimes.get(student) === submittedMs)
        answers.push('--answer', confirmation);
      else if (!question.includes('Set the time with')) continue;
      else if (!week.school.sharesRoster) week.enteredTimes.set(upload.student, submittedMs);
      else if (!isBehind) {
        const number = /class attempt \S+ (\d+)/.exec(question)?.slice(1) ?? [];
        await this.adjust(
          week,
          'attempt',
          student,
          ...number,
          '--submitted',
          new Date(submittedMs).toUTCString(),
        );
      }
    }
    if (!week.school.sharesRoster) week.writeRoster();
    return isBehind ? [this.#fetch(week)] : answers;
  }

  /** Answers the questions about points that have outlived their scale, for each student alone. */
  async #rescalePoints(week: Week, text: string): Promise<boolean> {
    const asked = this.#listNamed(text.match(/How many manual points does [^?]*/g)?.join() ?? '');
    for (const student of asked) {
      await this.mark(week, student, findMark(week, student)!.value, 'percent');
    }
    return asked.length > 0;
  }

  /** Confirms the points that wait because later work earns more, with the first offered command. */
  async #keepPoints(week: Week, text: string): Promise<boolean> {
    const [, names, line] =
      /What counts for ([^?]*)\? You gave.*? class (.*?) --out/.exec(text) ?? [];
    if (!names || !line) return false;
    const students = this.#listNamed(names);
    const student = students[0]!;
    const { value } = findMark(week, student)!;
    for (const one of students)
      expect(getEarnedPercent(week, one), one.first).toBeGreaterThan(value);
    const args = line.match(/'[^']*'|\S+/g)!.map((word) => word.replaceAll("'", ''));
    if (args.includes('--team')) week.marks.giveToTeam(student, value);
    else week.marks.giveOwn(student, value);
    expect((await this.computer.run(args, { out: week.out, students })).code).toBeLessThan(2);
    return true;
  }

  #listNamed(text: string): Student[] {
    return this.students.filter(({ first }) => text.includes(first));
  }

  /** Selects the offered answers that link a student to themselves. First names never change. */
  confirmSamePeople(text: string): string[] {
    const links = [...text.matchAll(/--answer '([^'=]*)=([^']*)'/g)]
      .filter(
        ([, subject, value]) =>
          subject === 'equal names' ||
          this.students.some(({ first }) => subject!.includes(first) && value!.includes(first)),
      )
      .map(([, subject, value]) => [subject, value] as const);
    // After two renames, both of the old names are offered.
    return [...new Map(links)].flatMap(([subject, value]) => ['--answer', `${subject}=${value}`]);
  }

  /** Chooses a team's newest work, if the command can't tell which that is. */
  async #chooseAttempts(week: Week, text: string): Promise<boolean> {
    const questions = [...text.matchAll(/Which attempt of ([^?]*)\? They differ (.*?) Choose/g)];
    for (const [, name = '', list = ''] of questions) {
      const student = this.#listNamed(name)[0]!;
      const upload = listWork(week, student).at(-1)!;
      const [, number = ''] = [...list.matchAll(/(\d+) is "([^"]*)"/g)].findLast(
        ([, , entry = '']) =>
          upload.isEmailed
            ? entry.includes(`${upload.serial}`)
            : week.isEntryOf(upload.student, entry),
      )!;
      await this.adjust(week, 'attempt', student, number);
      this.#choices.add({ week, student, upload });
    }
    return questions.length > 0;
  }

  async #dropOutdatedChoices(): Promise<void> {
    for (const choice of this.#choices) {
      const { week, student, upload } = choice;
      if (listWork(week, student).at(-1) === upload) continue;
      this.#choices.delete(choice);
      if (!week.students.includes(student)) continue;
      await this.computer.run(['attempt', student.first, 'none'], {
        out: week.out,
        students: week.students,
      });
    }
  }

  /** Says whose the entries are that have the name from before a rename, and ignores a dropout's. */
  #assignEntries(week: Week, text: string): string[] {
    return [...text.matchAll(/--answer '?([^'=]*)=ignore/g)].flatMap(([, entry = '']) => {
      const owner = this.students.find((one) => week.isEntryOf(one, entry));
      if (!owner) return [];
      return ['--answer', `${entry}=${week.students.includes(owner) ? owner.first : 'ignore'}`];
    });
  }

  #isBehind(week: Week): boolean {
    return this.#downloadedUploads.get(week) !== countUploads(week);
  }

  #fetch(week: Week): string {
    this.#downloadedUploads.set(week, countUploads(week));
    week.nowMs += 3_600_000;
    return week.writeDownload();
  }
}

function formatMark({ worth }: Week, percent: number, unit: Unit): string[] {
  const points = unit === 'percent' ? `${percent}%` : `${(percent * worth) / 100}`;
  return [exercise, points, '--no-late-penalty', '--reason', 'interview'];
}

function countUploads({ uploads }: Week): number {
  return uploads.filter(({ isEmailed }) => !isEmailed).length;
}
