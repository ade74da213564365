import { expect } from 'vitest';
import type { Desk, Output } from './desk.ts';
import { Exemption } from './exemption.ts';
import { answerQuestions } from './questions.ts';
import {
  exercise,
  type Grant,
  type GrantKind,
  hourMs,
  isStudent,
  type Picker,
  type Seating,
  type Student,
  type Target,
  type Upload,
  type Week,
} from './school.ts';
import type { Tally } from './tally.ts';
import { findCountedWork, findMark, getTruePoints } from './true-grades.ts';

/** Points that a second marker has set in a copy of the week. */
interface CopiedMark extends Target {
  readonly grant: Grant;
}

/** Each round answers at least one question, and a week never has this many. */
const maxRounds = 16;
const copy = 'assistant';

/** Runs one week's commands, and judges every grade after each of them. */
export class Teacher {
  readonly exemption: Exemption;
  /** The uploads that are in the submissions, as opposed to emailed. */
  readonly downloaded: Upload[] = [];
  /** The totals that the question showed for the answer that's about to be given. */
  predicted: ReadonlyMap<Student, number> = new Map();
  #unmerged: CopiedMark | undefined;
  #grades = new Map<string, number | null>();
  #isGraded = false;
  #hasOpenQuestions = false;
  /** The students whose newest attempt the teacher had to choose. */
  readonly #chosenFor = new Set<Student>();

  constructor(
    readonly week: Week,
    readonly desk: Desk,
    readonly tally: Tally,
    readonly pick: Picker,
    roster: Seating,
  ) {
    this.exemption = new Exemption(week, roster);
    desk.writeRoster(roster);
  }

  get isGraded(): boolean {
    return this.#isGraded;
  }

  get hasUnmergedCopy(): boolean {
    return this.#unmerged !== undefined;
  }

  isHeld({ name }: Student): boolean {
    return this.#grades.get(name) === null;
  }

  /** Grades the uploads that are waiting. Some platforms leave out a dropout's. */
  async download(keepsDropouts = true, answers = true): Promise<void> {
    const { week, desk } = this;
    week.nowMs += 2 * hourMs;
    if (week.waiting.length > 0) await this.#dropChoices();
    this.downloaded.push(...week.waiting);
    for (const upload of week.waiting.splice(0)) this.#receive(upload);
    const listed = this.downloaded.filter(
      ({ source }) => keepsDropouts || !isStudent(source) || week.seating.has(source),
    );
    const setup = this.#isGraded
      ? []
      : ['--roster', 'roster.csv', '--assignment', desk.writeAssignment(week)];
    for (const { item } of week.teamGrants) this.exemption.add(item!);
    this.#isGraded = true;
    const args = [desk.writeSubmissions(week, listed), ...setup];
    await (answers ? this.grade(args) : this.#runGrade(args, 'current'));
  }

  async ignore(upload: Upload): Promise<void> {
    this.week.ignored.add(upload);
    this.exemption.answer(upload);
    this.tally.count('an ignored upload');
    await this.grade(['--answer', `${upload.name}=ignore`]);
  }

  async addEmail(upload: Upload): Promise<void> {
    await this.#dropChoices();
    this.#receive(upload);
    const file = this.desk.writeEmail(this.week, upload);
    const time = new Date(upload.submittedMs).toISOString();
    const { text } = await this.#run(['add', upload.source.name, file, '--submitted', time]);
    if (!text.includes(`${upload.name}=`)) return;
    this.tally.count('a question about an email');
    await this.grade(await answerQuestions(this, text));
  }

  /** Edits the roster for this week, and grades. */
  async applyRoster(roster: Seating): Promise<void> {
    this.desk.writeRoster(roster);
    this.exemption.vouchFor(roster);
    if (this.#isGraded) await this.grade([], 'current');
  }

  /** Runs `class grade` and answers what it asks, or sometimes leaves that for later. */
  async grade(args: readonly string[], rosterAnswer = 'current', mayWait = true): Promise<void> {
    let output = await this.#runGrade(args, rosterAnswer);
    // A dropout's entry gets a row of its own, which is reported without failing the command.
    for (let round = 0; output.code !== 0 || output.text.includes('To skip one'); round++) {
      expect(round, "the rounds of answers that haven't cleared the holds").toBeLessThan(maxRounds);
      if (mayWait && this.pick([true, false, false, false, false])) return;
      output = await this.#runGrade(await answerQuestions(this, output.text), rosterAnswer);
    }
    const held = this.week.students.filter((one) => this.isHeld(one));
    expect(held, 'the students who are held without a question').toEqual([]);
  }

  /** Sets points or an extension in hours. Without a value, it takes them back. */
  async give(kind: GrantKind, target: Target, value: number | undefined): Promise<void> {
    if (kind === 'points') await this.mergeIfMarked(target);
    this.noteGiven(kind, target, value);
    await this.#run(formatCommand(kind, target, value));
  }

  /** Runs a command that the course has offered, which means the same as `give`. */
  async runOffered(args: string[], kind: GrantKind, target: Target, value: number | undefined) {
    this.noteGiven(kind, target, value);
    await this.#run(args);
  }

  async chooseAttempt(student: Student, number: string): Promise<void> {
    this.#chosenFor.add(student);
    await this.#run(['attempt', student.name, number]);
  }

  /** A chosen attempt would keep counting in spite of newer work. */
  async #dropChoices(): Promise<void> {
    for (const { name } of this.week.listEnrolled([...this.#chosenFor]))
      await this.desk.run(['attempt', name, 'none'], this.week.out);
    this.#chosenFor.clear();
  }

  /** Has a second marker set points in a copy. They only become true when the copy is merged. */
  async markCopy(target: Target, value: number): Promise<void> {
    await this.merge();
    this.desk.copy(this.week.out, copy);
    const { code } = await this.desk.run(formatCommand('points', target, value), copy);
    expect(code).toBeLessThan(2);
    this.#unmerged = { ...target, grant: this.#createGrant(target, value)! };
  }

  /** Merges the copy first if it has points for any of the same students. Returns whether it did. */
  async mergeIfMarked(target: Target): Promise<boolean> {
    const marked = this.#unmerged ? listReached(this.#unmerged) : [];
    if (!listReached(target).some((one) => marked.includes(one))) return false;
    await this.merge();
    return true;
  }

  async merge(): Promise<void> {
    const mark = this.#unmerged;
    if (!mark) return;
    this.#unmerged = undefined;
    this.#note('points', mark, mark.grant);
    await this.#run(['merge', copy]);
  }

  /** Both markers set points for the same student or upload, and the teacher keeps one side's. */
  async markBoth(target: Target, mine: number, theirs: number): Promise<void> {
    await this.markCopy(target, theirs);
    this.#unmerged = undefined;
    await this.give('points', target, mine);
    const { code, text } = await this.#run(['merge', copy]);
    expect(code).toBe(1);
    const side = this.pick([...text.matchAll(/class merge .* --keep (\w+)/g)])[1]!;
    if (side === 'theirs') this.noteGiven('points', target, theirs);
    await this.#run(['merge', copy, '--keep', side]);
  }

  noteGiven(kind: GrantKind, target: Target, value: number | undefined): void {
    this.#note(kind, target, this.#createGrant(target, value));
  }

  #note(kind: GrantKind, { named, item }: Target, grant: Grant | undefined): void {
    if (item) {
      this.week.giveToTeam(kind, item, grant);
      // Before the term's first grading, the class has no roster to look the team up in.
      if (this.#isGraded || this.week.number > 1) this.exemption.add(item);
    } else this.week.giveOwn(kind, named as Student, grant);
  }

  #createGrant({ item }: Target, value: number | undefined): Grant | undefined {
    return value ? { value, item, receivedCount: this.week.received.length } : undefined;
  }

  #receive(upload: Upload): void {
    this.week.received.push(upload);
    this.exemption.add(upload);
  }

  async #runGrade(args: readonly string[], rosterAnswer: string): Promise<Output> {
    const output = await this.desk.run(['grade', ...args], this.week.out);
    this.#hasOpenQuestions = false;
    if (output.code !== 2) return this.#judge(output);
    expect(output.text).toContain(`--answer roster=${rosterAnswer}`);
    this.tally.count(`the answer roster=${rosterAnswer}`);
    return this.#run(['grade', ...args, '--answer', `roster=${rosterAnswer}`]);
  }

  async #run(args: readonly string[]): Promise<Output> {
    return this.#judge(await this.desk.run(args, this.week.out));
  }

  /** Every grade must be right or held, unless it's exempt. */
  async #judge(output: Output): Promise<Output> {
    const { week, tally } = this;
    expect(output.code, output.text).toBeLessThan(2);
    if (!this.#isGraded) return output;
    this.#hasOpenQuestions ||= output.text.includes('Questions for you');
    this.#grades = await this.desk.readGrades(week);
    for (const [{ name }, total] of this.predicted) {
      // Another question can still hold the grade.
      expect(this.#grades.get(name) ?? total, `the predicted total of ${name}`).toBe(total);
      tally.count('predicted totals');
    }
    this.predicted = new Map();
    for (const student of week.students) {
      tally.count(`${this.#judgeGrade(student)} grades`);
    }
    return output;
  }

  #judgeGrade(student: Student): 'right' | 'held' | 'wrong but exempt' {
    const { week, exemption } = this;
    const grade = this.#grades.get(student.name);
    const truth = getTruePoints(week, student);
    if (grade === null) return 'held';
    if (truth !== null && Math.abs(grade! - truth) < 0.001) return 'right';
    if (exemption.has(student)) return 'wrong but exempt';
    const mark = findMark(week, student);
    if (truth === null && grade === mark!.value) {
      // The teacher's points stand until the class knows whose the newer work is.
      if (this.#hasOpenQuestions) return 'right';
      const compared = [mark!.item, findCountedWork(week, student)];
      if (compared.some((one) => one && exemption.isMisfiled(one))) return 'wrong but exempt';
    }
    throw new Error(`${student.name} has ${grade} points, but the truth is ${truth ?? 'open'}.`);
  }
}

function listReached({ named, item }: Target): readonly Student[] {
  return item?.owners ?? [named as Student];
}

function formatCommand(kind: GrantKind, { named, item }: Target, value: number | undefined) {
  const flags = item && isStudent(named) ? ['--team'] : [];
  if (kind === 'extension') return ['extend', named.name, value ? `${value}h` : 'none', ...flags];
  const points = value ? [`${value}`, '--no-late-penalty', '--reason', 'interview'] : ['none'];
  return ['override', named.name, exercise, ...points, ...flags];
}
