import { expect } from 'vitest';
import type { Desk, Output } from './desk.ts';
import { Exemption } from './exemption.ts';
import { answerQuestions } from './questions.ts';
import {
  exercise,
  type Grant,
  type GrantKind,
  hourMs,
  type Item,
  isStudent,
  type Seating,
  type Student,
  type Upload,
  type Week,
} from './school.ts';
import type { Tally } from './tally.ts';
import { getTruePoints } from './true-grades.ts';

export type Pick = <const T>(items: readonly T[]) => T;

/** Whom the teacher names in a command, and the team's upload or members if it's for a team. */
export interface Target {
  readonly named: Item['source'];
  readonly item?: Item | undefined;
}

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
  #unmerged: CopiedMark | undefined;
  #grades = new Map<string, number | null>();
  #isGraded = false;

  constructor(
    readonly week: Week,
    readonly desk: Desk,
    readonly tally: Tally,
    readonly pick: Pick,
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
  async download(keepsDropouts = true): Promise<void> {
    const { week, desk } = this;
    week.nowMs += 2 * hourMs;
    this.downloaded.push(...week.waiting);
    for (const upload of week.waiting.splice(0)) this.#receive(upload);
    const listed = this.downloaded.filter(
      ({ source }) => keepsDropouts || !isStudent(source) || week.seating.has(source),
    );
    const setup = this.#isGraded
      ? []
      : ['--roster', 'roster.csv', '--assignment', desk.writeAssignment(week)];
    this.#isGraded = true;
    await this.grade([desk.writeSubmissions(week, listed), ...setup]);
  }

  async addEmail(upload: Upload): Promise<void> {
    this.#receive(upload);
    const file = this.desk.writeEmail(this.week, upload);
    const time = new Date(upload.submittedMs).toISOString();
    await this.#run(['add', upload.source.name, file, '--submitted', time]);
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
    for (let round = 0; output.code !== 0; round++) {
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
    if (!item) return this.week.giveOwn(kind, named as Student, grant);
    this.week.giveToTeam(kind, item, grant);
    this.exemption.add(item);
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
    this.#grades = await this.desk.readGrades(week);
    for (const student of week.students) {
      const grade = this.#grades.get(student.name);
      const truth = getTruePoints(week, student);
      const isRight = truth !== null && Math.abs(grade! - truth) < 0.001;
      if (grade === null) tally.count('held grades');
      else if (isRight) tally.count('right grades');
      else if (this.exemption.has(student)) tally.count('wrong but exempt grades');
      else expect.fail(`${student.name} has ${grade} points, but should ${truth === null ? 'wait' : `have ${truth}`}.`);
    }
    return output;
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
