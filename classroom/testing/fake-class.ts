import { onTestFinished } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { findRecipients } from '../adjustments/recipients.ts';
import { saveChange, saveExtension } from '../adjustments/save-change.ts';
import type { GradingRules } from '../assignment/grading-rules.ts';
import type { GradebookRow } from '../gradebook/gradebook.ts';
import { OpenedClass } from '../opened-class.ts';
import type { Override } from '../store/adjustments.ts';
import { ClassData } from '../store/class-data.ts';
import { FileQueue } from '../store/file-queue.ts';
import type { StoredLearner, StoredWork } from '../store/parse-rows.ts';
import { SqliteDatabase } from '../store/sqlite-database.ts';
import { StoreFile } from '../store/store-file.ts';
import { createFakeLearner, fakeRules } from './fake-rows.ts';
import { type FakeUpload, parseTeams, shareUploads } from './fake-teams.ts';

const catalog = readCatalog(courseRoot);
const exercise = fakeRules.exercises[0]!.id;

/** `fakeRules`, with a deadline and a late penalty. */
export const rulesWithDeadline: GradingRules = {
  ...fakeRules,
  dueMs: 1000,
  late: { percentPerDay: 10, graceMinutes: 0, atMostPercent: 100 },
};

/**
 * A class in memory, for fast tests of teams. Its adjustments and gradebook are the real ones, but
 * no upload is read or graded. Rosters and uploads are written as in `fake-teams.ts`.
 */
export class FakeClass extends OpenedClass {
  /** More fields for the students, by id. They apply from the next `regrade`. */
  details: Readonly<Record<string, Partial<StoredLearner>>> = {};
  #uploads: readonly FakeUpload[] = [];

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
    await data.facts.set('rules', rules);
    await week.regrade(roster, uploads);
    return week;
  }

  /** Enrolls another roster, by default with the same uploads. */
  async regrade(
    roster: string,
    uploads: readonly FakeUpload[] = this.#uploads,
    getId?: (id: string) => string,
  ): Promise<void> {
    this.#uploads = uploads;
    const { data } = this.store;
    const students = parseTeams(roster);
    const shared = [...shareUploads(students, uploads)];
    const learners = students.map(({ id, group }) =>
      createFakeLearner(id, { group, entry: null, ...this.details[id] }),
    );
    const works = shared.flatMap(([learner, own]) =>
      own.map(({ number }): StoredWork => {
        return { learner, exercise, attempt: number, job: null, missing: 'not-gradable' };
      }),
    );
    const histories = shared.map(([id, own]) => ({ version: 1 as const, id, uploads: own }));
    const enroll = async (): Promise<void> => {
      await data.enroll(learners, works);
      await data.facts.set('uploads', histories);
    };
    await keepWithWork(data, enroll, getId);
  }

  /** Like `class override`. Here and below, `name` is a student or a team, and null is `none`. */
  async override(
    name: string,
    points: number | null,
    fields: Partial<Override> = {},
  ): Promise<void> {
    const change = { exercise, group: null, points, reason: 'review', ...fields };
    await saveChange(this, await findRecipients(this, name), { ...change, table: 'overrides' });
  }

  /** Like `class extend`. Returns the ids of those whom the extension applies to. */
  async extend(name: string, days: number | null): Promise<string[]> {
    const rows = await saveExtension(this, await findRecipients(this, name), {
      extension: days === null ? null : { days },
      text: days === null ? null : `${days}d`,
      reason: '',
    });
    return rows.map(({ learner }) => learner.id);
  }

  /** Like `class comment`. */
  async comment(name: string, text: string | null): Promise<void> {
    await saveChange(this, await findRecipients(this, name), { table: 'overall_comments', text });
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

  async #read(getValue: (row: GradebookRow) => unknown): Promise<Record<string, unknown>> {
    const { rows } = await this.gradebook();
    const values = rows.map((row) => [row.learner.id, getValue(row)]);
    return Object.fromEntries(values.filter(([, value]) => value !== undefined));
  }
}
