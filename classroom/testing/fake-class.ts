import { onTestFinished } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { createTeamContext, noAuthorHistory } from '../authors/attempts/download-authors.ts';
import { type AuthorAnswer, applyAuthorAnswers } from '../authors/authorship/author-answers.ts';
import { AuthorLog } from '../authors/authorship/author-log.ts';
import { EvidenceReader } from '../authors/authorship/read-evidence.ts';
import { RosterTeams } from '../authors/authorship/roster-teams.ts';
import type { MatchedLearner } from '../authors/matching/match-learners.ts';
import type { GradingRules } from '../inputs/assignment/grading-rules.ts';
import type { RosterLearner } from '../inputs/assignment/roster-learner.ts';
import { findRecipients } from '../points/adjustments/recipients.ts';
import { saveChange, saveExtension } from '../points/adjustments/save-change.ts';
import type { GradebookRow } from '../points/gradebook/gradebook.ts';
import { OpenedClass } from '../points/opened-class.ts';
import type { Override } from '../store/adjustments.ts';
import type { Authorship } from '../store/authorship.ts';
import { ClassData } from '../store/class-data.ts';
import type { Database } from '../store/database.ts';
import { FileQueue } from '../store/file-queue.ts';
import type { StoredLearner, StoredWork } from '../store/parse-rows.ts';
import { SqliteDatabase } from '../store/sqlite-database.ts';
import { StoreFile } from '../store/store-file.ts';
import { createFakeLearner, fakeRules } from './fake-rows.ts';
import {
  createFakeAttempt,
  createFakeRoster,
  type FakeFile,
  type FakeUpload,
} from './fake-teams.ts';

const catalog = readCatalog(courseRoot);
const exercise = fakeRules.exercises[0]!.id;
const dayMs = 86_400_000;
const dueMs = 10 * dayMs;

/** `fakeRules`, with a deadline and a late penalty. */
export const rulesWithDeadline: GradingRules = {
  ...fakeRules,
  dueMs,
  late: { percentPerDay: 10, graceMinutes: 0, atMostPercent: 100 },
};

/**
 * A class in memory, for fast tests of teams. Its authors, adjustments and gradebook are the real
 * ones, but no upload is read or graded, and every group is a team. Rosters and uploads are written
 * as in `fake-teams.ts`.
 */
export class FakeClass extends OpenedClass {
  /** More fields for the students, by id. They apply from the next `regrade`. */
  details: Readonly<Record<string, Partial<StoredLearner>>> = {};
  #database!: Database;
  #roster = '';
  #download: readonly FakeUpload[] = [];
  /** By upload id. Like a platform's replaced uploads, those of earlier downloads remain attempts. */
  readonly #files = new Map<string, FakeFile>();

  /** Call this in a test, which closes the class when it ends. */
  static async open(
    roster: string,
    uploads: readonly FakeUpload[] = [],
    rules: GradingRules = rulesWithDeadline,
  ): Promise<FakeClass> {
    const file = new StoreFile(':memory:');
    onTestFinished(() => file.close());
    file.migrate();
    const tables = new SqliteDatabase(file);
    let clock = 0;
    const now = (): number => ++clock;
    const data = new ClassData(tables, now);
    const store = { data, queue: new FileQueue(tables, now), close: async () => file.close() };
    const week = new FakeClass('week-1', store, catalog, rules, 'trees');
    week.#database = tables;
    await data.facts.set('rules', rules);
    await week.regrade(roster, uploads);
    return week;
  }

  /**
   * Like `class grade` with another roster and, by default, the same download. Each answer is an
   * `--answer`, such as `ada.zip=ada,ben`. The default one about the roster is `current`.
   */
  async regrade(
    roster: string,
    uploads: readonly FakeUpload[] = this.#download,
    answers: readonly string[] = [],
  ): Promise<void> {
    const students = createFakeRoster(roster);
    const given = answers.map((answer) => answer.split('=') as unknown as AuthorAnswer);
    const authors = await this.#decideAuthors(students, uploads, given);
    this.#roster = roster;
    this.#download = uploads;
    await this.#enroll(students, authors);
  }

  /** Like `class grade` with nothing new but answers about authors. */
  answer(...answers: string[]): Promise<void> {
    return this.regrade(this.#roster, this.#download, answers);
  }

  /** Like `class grade` after more uploads have arrived. */
  upload(...uploads: FakeUpload[]): Promise<void> {
    const names = uploads.map((one) => toFile(one).name);
    const rest = this.#download.filter((one) => !names.includes(toFile(one).name));
    return this.regrade(this.#roster, [...rest, ...uploads]);
  }

  /**
   * Like `class override`. Here and below, `name` is a student, a team, or a student followed by
   * ` --team`, and null is `none`.
   */
  async override(
    name: string,
    points: number | null,
    fields: Partial<Override> = {},
  ): Promise<void> {
    const change = { exercise, group: null, points, reason: 'review', ...fields };
    const recipients = await this.findRecipients(name, { exercise: change.exercise });
    await saveChange(this, recipients, { ...change, table: 'overrides' });
  }

  /** Like `class extend`. Returns the ids of those whom the extension applies to. */
  async extend(name: string, days: number | null): Promise<string[]> {
    const rows = await saveExtension(this, await this.findRecipients(name, { isExtension: true }), {
      extension: days === null ? null : { days },
      text: days === null ? null : `${days}d`,
      reason: '',
    });
    return rows.map(({ learner }) => learner.id);
  }

  /** Like `class comment`. */
  async comment(name: string, text: string | null): Promise<void> {
    await saveChange(this, await this.findRecipients(name), { table: 'overall_comments', text });
  }

  findRecipients(
    name: string,
    scope: Parameters<typeof findRecipients>[2] = {},
  ): ReturnType<typeof findRecipients> {
    const [learner, flag] = name.split(' ');
    return findRecipients(this, learner!, { ...scope, wholeTeam: flag === '--team' });
  }

  /** Returns the manual points of those who have any, or `held` if their grade waits. */
  readPoints(): Promise<Record<string, unknown>> {
    return this.#read(({ cells: [cell] }) => (cell!.held ? 'held' : cell!.override?.points));
  }

  /** Returns the manual extensions of those who have one, such as `2d`. */
  readExtensions(): Promise<Record<string, unknown>> {
    return this.#read(({ extended }) => extended);
  }

  readComments(): Promise<Record<string, unknown>> {
    return this.#read(({ comment }) => comment);
  }

  /** Describes each upload on record, such as `ada.zip: ada ben`. One in dispute ends in `?`. */
  async readAuthors(): Promise<string[]> {
    return (await this.store.data.facts.get('authors')).map(
      ({ name, authors, isDisputed }) =>
        `${name}: ${authors.toSorted().join(' ')}${isDisputed ? '?' : ''}`,
    );
  }

  async #read(getValue: (row: GradebookRow) => unknown): Promise<Record<string, unknown>> {
    const { rows } = await this.gradebook();
    const values = rows.map((row) => [row.learner.id, getValue(row)]);
    return Object.fromEntries(values.filter(([, value]) => value !== undefined));
  }

  /** Does what `shareUploads` does for a real download. */
  async #decideAuthors(
    students: readonly RosterLearner[],
    uploads: readonly FakeUpload[],
    answers: readonly AuthorAnswer[],
  ): Promise<Authorship[]> {
    const { data } = this.store;
    const context = createTeamContext(
      students.map((person) => ({ person, inRoster: true }) as MatchedLearner),
      { ...noAuthorHistory, teams: new RosterTeams(await data.learners()) },
      {
        groups: 'teams',
        rosterAnswer: answers.find(([subject]) => subject === 'roster')?.[1] ?? 'current',
      },
    );
    const { teams } = context;
    const files = uploads.map(toFile);
    const paths = new Set(files.map(({ name }) => name));
    const log = new AuthorLog(await data.facts.get('authors'), paths);
    const reader = new EvidenceReader(students, teams, '');
    for (const file of files) {
      const { name, key = name, signed } = file;
      const found = { key, name, path: name, tree: key, isFolder: false };
      const sender = matchName(name, students);
      if (!sender && !log.findUnmatched(found)) continue;
      const clues = { path: name, signatures: signed ? [signed] : [], partners: [] };
      const evidence = sender && reader.read({ ...sender, ...clues });
      this.#files.set(log.decide(found, evidence, context), file);
    }
    log.decideRest(context);
    const aboutAuthors = answers.filter(([subject]) => subject !== 'roster');
    return applyAuthorAnswers(log.list(), aboutAuthors, students, teams);
  }

  async #enroll(students: readonly RosterLearner[], authors: readonly Authorship[]): Promise<void> {
    const { data } = this.store;
    const histories = students.map(({ id: student }) => {
      const uploads = authors
        .filter((one) => one.key && one.authors.includes(student))
        .map(({ id, name, key }, index) => createFakeAttempt(name, { id, key, number: index + 1 }));
      return { version: 1 as const, id: student, uploads };
    });
    const works = histories.flatMap(({ id: learner, uploads }): StoredWork[] =>
      uploads.length === 0
        ? [{ learner, exercise, job: null, missing: 'not-submitted' }]
        : uploads.map(({ id, number }) => {
            const file = this.#files.get(id)!;
            const submittedMs = dueMs + ((file.daysLate ?? 0) - 0.5) * dayMs + number;
            const job = getJobId(file);
            return { learner, exercise, attempt: number, submittedMs, job, missing: null };
          }),
    );
    const learners = students.map(({ id, group }) =>
      createFakeLearner(id, { group, entry: null, ...this.details[id] }),
    );
    for (const file of this.#files.values()) await this.#addResult(file);
    await data.enroll(learners, works);
    await data.saveAuthors(authors);
    await data.facts.set('uploads', histories);
  }

  async #addResult(file: FakeFile): Promise<void> {
    const sql = `insert into jobs (id, exercise, tree, file, suite, state, status, points, max_points)
      values (?, ?, '', '', '', 'done', 'failed', ?, 10) on conflict do nothing`;
    await this.#database.run(sql, getJobId(file), exercise, file.points ?? 0);
  }
}

function toFile(upload: FakeUpload): FakeFile {
  return typeof upload === 'string' ? { name: upload } : upload;
}

function getJobId({ name, key = name, code = key }: FakeFile): string {
  return code;
}

function matchName(
  name: string,
  students: readonly RosterLearner[],
): Pick<Authorship, 'senders' | 'team'> | undefined {
  const words = name.split(/[-.]/)[0]!.split('+');
  const senders = students.filter(({ id }) => words.includes(id));
  const owners = [...senders, ...students.filter(({ group }) => words.includes(group))];
  const team = owners.find(({ group }) => group)?.group ?? '';
  return owners.length > 0 ? { senders: senders.map(({ id }) => id), team } : undefined;
}
