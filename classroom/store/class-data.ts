import { parseResultRecord, type ResultRecord, type ScorableRecord } from '../../grader/index.ts';
import { AdjustmentLog } from './adjustment-log.ts';
import type { Adjustment, TeamTable } from './adjustments.ts';
import type { Authorship } from './authorship.ts';
import { listCurrentChanges } from './current-changes.ts';
import { type Database, insertRows } from './database.ts';
import { type FactName, factSchemas } from './fact-schemas.ts';
import { Facts } from './facts.ts';
import type { ClassProgress } from './job-queue.ts';
import { countProgress, hasUnfinishedJobs, listPendingTrees } from './jobs.ts';
import {
  type JobSummary,
  parseJobSummaryRow,
  parseLearnerRow,
  parseScorableRecord,
  parseWorkRow,
  type StoredLearner,
  type StoredWork,
} from './parse-rows.ts';
import { RawTables } from './raw-tables.ts';

const workColumns = [
  'learner',
  'exercise',
  'attempt',
  'job',
  'missing',
  'submitted_ms',
  'late',
  'since_ms',
];
const learnerColumns = [
  'id',
  'place',
  'name',
  'email',
  'team',
  'extension',
  'entry',
  'kind',
  'tree',
  'submitted_ms',
  'problem',
  'remarks',
  'in_roster',
  'excused',
];
/** SQLite's limit on the number of value lists in one statement. */
const workBatchSize = 500;
const formerColumns = ['learner', 'exercise', 'job', 'missing', 'since_ms', 'until_ms'];

/**
 * Reads and writes a class's students, their work and the grading results. A `StoredWork` is one
 * student's attempt at one exercise and points to the job that grades it. A tree is a submission's
 * files, identified by their hash. Grades are computed from this data and never stored.
 */
export class ClassData {
  /** The teacher's manual adjustments. */
  readonly adjustments: AdjustmentLog;
  readonly facts: Facts;
  readonly raw: RawTables;
  readonly #database: Database;
  readonly #now: () => number;

  constructor(database: Database, now: () => number = Date.now) {
    this.#database = database;
    this.#now = now;
    this.adjustments = new AdjustmentLog(database, now);
    this.facts = new Facts(database);
    this.raw = new RawTables(database);
  }

  /**
   * Reads everything that's stored as JSON, except the test results, so that a command fails before
   * it changes anything. Throws ClassInputError.
   */
  async validate(): Promise<void> {
    for (const name of Object.keys(factSchemas)) await this.facts.get(name as FactName);
    await this.learners();
    await this.adjustments.list('extensions');
    await this.adjustments.list('additions');
    await this.adjustments.list('time_corrections');
  }

  /** Applies all changes that `callback` makes to the data that's passed to it, or none. */
  transaction<T>(callback: (data: ClassData) => Promise<T>): Promise<T> {
    return this.#database.exclusiveTransaction((database) =>
      callback(new ClassData(database, this.#now)),
    );
  }

  /**
   * Replaces the students and their work. Unchanged work is left alone, and work whose time changed
   * is rewritten. Work that was replaced or removed is archived in `former_works`.
   */
  async enroll(learners: readonly StoredLearner[], works: readonly StoredWork[]): Promise<void> {
    await this.#database.exclusiveTransaction(async (database) => {
      await database.run('delete from learners');
      await insertRows(database, 'learners', learnerColumns, learners.map(toLearnerRow));
      const rows = await database.all('select * from works');
      const existing = new Map(rows.map((row) => [keyOf(parseWorkRow(row)), row]));
      const now = this.#now();
      const [replaced, retimed]: [StoredWork[], StoredWork[]] = [[], []];
      const newRows: unknown[][] = [];
      for (const work of works) {
        const row = existing.get(keyOf(work));
        existing.delete(keyOf(work));
        const old = row && parseWorkRow(row);
        const isSame = old?.job === work.job && old?.missing === work.missing;
        if (old && isSame && isSameTime(old, work)) continue;
        if (old) (isSame ? retimed : replaced).push(old);
        newRows.push(toWorkRow(work, isSame ? (row!.since_ms as number) : now));
      }
      // Push one at a time: spreading a large class's work could exceed the argument limit.
      for (const row of existing.values()) replaced.push(parseWorkRow(row));
      await forEachBatch(replaced, (condition, keys) =>
        database.run(
          `insert into former_works (${formerColumns.join(', ')})
            select learner, exercise, job, missing, since_ms, ${Math.round(now)} from works where ${condition}`,
          ...keys,
        ),
      );
      await forEachBatch([...replaced, ...retimed], (condition, keys) =>
        database.run(`delete from works where ${condition}`, ...keys),
      );
      await insertRows(database, 'works', workColumns, newRows);
    });
  }

  /** Returns the rows of a table that haven't been replaced, for each student whom they reach. */
  async listCurrentChanges<Table extends TeamTable>(table: Table): Promise<Adjustment<Table>[]> {
    const log = await this.adjustments.listRecent<TeamTable>(table);
    return listCurrentChanges(log, await this.facts.get('authors')) as never;
  }

  /** Stores the records of some uploads' authors, and keeps the others. */
  async saveAuthors(uploads: readonly Authorship[]): Promise<void> {
    await this.transaction(async ({ facts }) => {
      const all = [...(await facts.get('authors')), ...uploads];
      await facts.set('authors', [...new Map(all.map((one) => [one.id, one])).values()]);
    });
  }

  async learners(): Promise<StoredLearner[]> {
    return (await this.#database.all('select * from learners order by place')).map(parseLearnerRow);
  }

  /** Returns the work of all attempts, oldest attempt first. */
  async works(): Promise<StoredWork[]> {
    return (await this.#database.all('select * from works order by attempt')).map(parseWorkRow);
  }

  /** Returns a student's archived work on an exercise, oldest first. */
  async formerWorks(
    learner: string,
    exercise: string,
  ): Promise<(StoredWork & { untilMs: number })[]> {
    const sql = `select ${formerColumns.join(', ')} from former_works
      where learner = ? and exercise = ? order by until_ms`;
    const rows = await this.#database.all(sql, learner, exercise);
    return rows.map(({ job, missing, until_ms: untilMs }) => {
      const work = { learner, exercise, job, missing, untilMs };
      return work as StoredWork & { untilMs: number };
    });
  }

  /** Counts the jobs that the enrolled work points to, in total and done. */
  progress(): Promise<ClassProgress> {
    return countProgress(this.#database);
  }

  /** Checks for unfinished jobs. Claimed ones count, because they may be released again. */
  hasUnfinishedJobs(): Promise<boolean> {
    return hasUnfinishedJobs(this.#database);
  }

  /**
   * Returns the submissions that the next run will grade: those with a job that's unfinished or was
   * set aside after an internal error.
   */
  listPendingTrees(): Promise<string[]> {
    return listPendingTrees(this.#database);
  }

  /** Returns summaries of the jobs of current work. */
  async jobs(): Promise<JobSummary[]> {
    const sql = `select ${summaryColumns} from jobs where id in (select job from works) order by exercise, id`;
    return (await this.#database.all(sql)).map(parseJobSummaryRow);
  }

  async summary(job: string): Promise<JobSummary | null> {
    const sql = `select ${summaryColumns} from jobs where id = ?`;
    const row = await this.#database.get(sql, job);
    return row ? parseJobSummaryRow(row) : null;
  }

  /** Returns the hashes of the tests that the current work was graded with. */
  async listSuites(): Promise<{ readonly exercise: string; readonly suite: string }[]> {
    const sql = 'select distinct exercise, suite from jobs where id in (select job from works)';
    return (await this.#database.all(sql)) as never;
  }

  /** Returns a job's result record, or null if it has none yet. */
  async getRecord(job: string): Promise<ResultRecord | null> {
    const row = await this.#database.get('select record from jobs where id = ?', job);
    return typeof row?.record === 'string' ? parseResultRecord(JSON.parse(row.record)) : null;
  }

  /**
   * Returns the test results of current jobs that earned points without passing, keyed by job id.
   */
  async partlyPassed(): Promise<Map<string, ScorableRecord>> {
    const sql = `select id, record from jobs
      where status <> 'passed' and points > 0 and record is not null and id in (select job from works)`;
    const results = new Map<string, ScorableRecord>();
    for await (const row of this.#database.iterate(sql))
      results.set(row.id as string, parseScorableRecord(row));
    return results;
  }

  /** Streams the records of an exercise's current jobs, each with its job id. */
  async *records(exercise: string): AsyncGenerator<[job: string, record: ResultRecord]> {
    const sql =
      'select id, record from jobs where exercise = ? and record is not null and id in (select job from works)';
    for await (const row of this.#database.iterate(sql, exercise))
      yield [row.id as string, parseResultRecord(JSON.parse(row.record as string))];
  }
}

/**
 * Calls `execute` with a SQL condition and its parameters for each batch of work. One statement per
 * row would take hours on a remote database.
 */
async function forEachBatch(
  works: readonly StoredWork[],
  execute: (condition: string, keys: readonly unknown[]) => Promise<unknown>,
): Promise<void> {
  for (let from = 0; from < works.length; from += workBatchSize) {
    const batch = works.slice(from, from + workBatchSize);
    const keys = batch.flatMap(({ learner, exercise, attempt = 1 }) => [
      learner,
      exercise,
      attempt,
    ]);
    const placeholders = batch.map(() => '(?, ?, cast(? as integer))').join(', ');
    await execute(`(learner, exercise, attempt) in (values ${placeholders})`, keys);
  }
}

const summaryColumns = 'id, exercise, state, status, points, max_points, aside';

function keyOf({ learner, exercise, attempt = 1 }: StoredWork): string {
  return `${learner}\n${exercise}\n${attempt}`;
}

function isSameTime(a: StoredWork, b: StoredWork): boolean {
  return (
    (a.submittedMs ?? null) === (b.submittedMs ?? null) && (a.late ?? null) === (b.late ?? null)
  );
}

function toWorkRow(work: StoredWork, sinceMs: number): unknown[] {
  const { learner, exercise, attempt = 1, job, missing, submittedMs = null, late = null } = work;
  const lateness = late === null ? null : Number(late);
  return [learner, exercise, attempt, job, missing, submittedMs, lateness, sinceMs];
}

function toLearnerRow(learner: StoredLearner, position: number): unknown[] {
  const { id, name, email, group, extension, entry, kind, tree, submittedMs } = learner;
  return [
    id,
    position,
    name,
    email,
    group,
    extension && JSON.stringify(extension),
    entry,
    kind,
    tree,
    submittedMs,
    learner.problem,
    JSON.stringify(learner.remarks),
    Number(learner.inRoster),
    Number(learner.excused ?? false),
  ];
}
