import { join } from 'node:path';
import type { CourseRun } from '../../../../bin/testing/course-process.ts';
import { runCourseInProcess } from '../../../../bin/testing/run-course-in-process.ts';
import type { Student, Week } from './school.ts';

/** How often the teacher follows a command's advice before giving up on it. */
const maxRounds = 6;

/** A teacher who knows the truth, but only acts on it when a command says what to do. */
export class Teacher {
  /** Everything that happened, for the report of a failed test. */
  readonly log: string[] = [];
  readonly #downloadedUploads = new Map<Week, number>();

  constructor(
    readonly dir: string,
    readonly students: readonly Student[],
  ) {}

  async download(week: Week): Promise<void> {
    const files = [
      '--roster',
      join(week.dir, 'roster.csv'),
      '--assignment',
      join(week.dir, 'assignment.json'),
    ];
    const options = this.#downloadedUploads.has(week) ? [] : files;
    await this.grade(week, await this.#fetch(week), ...options);
  }

  /** Downloads unless the class already has every upload. No tool can know about the others. */
  async catchUp(week: Week): Promise<void> {
    if (this.#downloadedUploads.get(week) !== countUploads(week)) await this.download(week);
  }

  /** Runs `class grade`, and follows its advice until it exits with 0. */
  async grade(week: Week, ...firstArgs: string[]): Promise<void> {
    let args = firstArgs;
    for (let round = 0; round < maxRounds; round++) {
      const { code, out, err } = await this.run(
        'grade',
        ...args,
        '--out',
        getOut(week),
        '--sandbox',
        'auto',
      );
      if (code === 0) return;
      if (code !== 1) throw new Error(`class grade exited with ${code}: ${err}`);
      args = await this.#followAdvice(week, (out + err).replace(/\s+/g, ' '));
    }
    throw new Error("The advice of class grade doesn't lead to exit code 0.");
  }

  /** Runs a command such as `class extend`, naming the student as the class knows them now. */
  async adjust(week: Week, command: string, student: Student, ...args: string[]): Promise<void> {
    const { out } = await this.run('export', '--format', 'json', '--out', getOut(week));
    const { id } = JSON.parse(out).learners.find(({ name }: { name: string }) =>
      name.includes(student.first),
    );
    const { code, err } = await this.run(command, id, ...args, '--out', getOut(week));
    if (code !== 0 && code !== 1) throw new Error(`class ${command} exited with ${code}: ${err}`);
  }

  /** Runs `class term`, follows its advice until it exits with 0, and returns its rows. */
  async finishTerm(weeks: readonly Week[]): Promise<{ name: string; total: number }[]> {
    let answers: string[] = [];
    for (let round = 0; round < maxRounds; round++) {
      const { code, out, err } = await this.run(
        'term',
        ...weeks.map(getOut),
        '--format',
        'json',
        ...answers,
      );
      if (code === 0) return JSON.parse(out).learners;
      if (code !== 1) throw new Error(`class term exited with ${code}: ${err}`);
      const text = err.replace(/\s+/g, ' ');
      const toRegrade = weeks.filter(
        (week) => text.includes('class grade') && text.includes(getOut(week)),
      );
      for (const week of toRegrade) await this.grade(week);
      answers = toRegrade.length > 0 ? [] : this.#confirmSamePeople(text);
    }
    throw new Error("The advice of class term doesn't lead to exit code 0.");
  }

  async run(...args: string[]): Promise<CourseRun> {
    const result = await runCourseInProcess(this.dir, ['class', ...args]);
    const output = args.includes('json') ? result.err : result.out + result.err;
    this.log.push(
      `$ class ${args.join(' ')} (exit code ${result.code})\n${output}`.replaceAll(
        `${this.dir}/`,
        '',
      ),
    );
    return result;
  }

  /** Does what the output says, and returns the arguments for the next run. */
  async #followAdvice(week: Week, text: string): Promise<string[]> {
    const links = this.#confirmSamePeople(text);
    if (links.length > 0) return links;
    if (text.includes('Download the submissions again')) return [await this.#fetch(week)];
    const answers: string[] = [];
    for (const question of text.split('When did ').slice(1)) {
      const student = this.students.find(({ first }) => question.split('?')[0]!.includes(first))!;
      const { submittedMs } = week.findUpload(student)!;
      const confirmation = /--answer '([^']*=roster)'/.exec(question)?.[1];
      if (confirmation && week.rosterTimes.get(student) === submittedMs)
        answers.push('--answer', confirmation);
      else if (question.includes('Set the time with')) week.enteredTimes.set(student, submittedMs);
    }
    week.writeRoster();
    // Looking up a time on the platform shows the teacher that there are newer uploads.
    const isBehind = this.#downloadedUploads.get(week) !== countUploads(week);
    return isBehind ? [await this.#fetch(week)] : answers;
  }

  /** Selects the offered answers that link a student to themselves. First names never change. */
  #confirmSamePeople(text: string): string[] {
    return [...text.matchAll(/--answer '([^'=]*)=([^']*)'/g)]
      .filter(
        ([, subject, value]) =>
          subject === 'equal names' ||
          this.students.some(({ first }) => subject!.includes(first) && value!.includes(first)),
      )
      .flatMap(([, subject, value]) => ['--answer', `${subject}=${value}`]);
  }

  #fetch(week: Week): Promise<string> {
    this.#downloadedUploads.set(week, countUploads(week));
    week.nowMs += 3_600_000;
    return week.writeDownload();
  }
}

function countUploads({ uploads }: Week): number {
  return uploads.filter(({ isEmailed }) => !isEmailed).length;
}

function getOut({ number }: Week): string {
  return `results/week-${number}`;
}
