import type { ScorableRecord } from '../../grader/index.ts';
import { parseResultRecord, type ResultRecord } from '../../grader/index.ts';
import type { JobFacts } from '../gradebook/job-change.ts';
import { AdjustmentLog } from './adjustment-log.ts';
import { type Database, insertRows } from './database.ts';
import type { ClassProgress } from './job-queue.ts';
import { countProgress, hasOpenJobs, listOpenTrees } from './jobs.ts';
import {
  countableOf,
  type JobSummary,
  learnerOf,
  type StoredLearner,
  type StoredWork,
  summaryOf,
  workOf,
} from './read-rows.ts';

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
/** SQLite takes no more lists of values in one statement. */
const worksAtOnce = 500;
const formerColumns = ['learner', 'exercise', 'job', 'missing', 'since_ms', 'until_ms'];

/** What a class's store knows of learners, their works and the verdicts. Points are computed from it, and never stored. */
export class ClassBook {
  /** What the teacher decided by hand. */
  readonly byHand: AdjustmentLog;
  readonly #database: Database;
  readonly #now: () => number;

  constructor(database: Database, now: () => number = Date.now) {
    this.#database = database;
    this.#now = now;
    this.byHand = new AdjustmentLog(database, now);
  }

  /** A fact of the class as a whole, such as its assignment as JSON. */
  async fact(name: string): Promise<string | null> {
    const row = await this.#database.one('select value from facts where name = ?', name);
    return (row?.value as string | undefined) ?? null;
  }

  /** All facts but one, by name. */
  factsExcept(name: string): Promise<readonly unknown[]> {
    return this.#database.all('select name, value from facts where name <> ? order by name', name);
  }

  async setFact(name: string, value: string): Promise<void> {
    const sql =
      'insert into facts values (?, ?) on conflict (name) do update set value = excluded.value';
    await this.#database.run(sql, name, value);
  }

  /** Replaces the list of learners and their works; works that changed are kept as former ones. */
  async enroll(learners: readonly StoredLearner[], works: readonly StoredWork[]): Promise<void> {
    await this.#database.alone(async (database) => {
      await database.run('delete from learners');
      await insertRows(database, 'learners', learnerColumns, learners.map(learnerRow));
      const rows = await database.all('select * from works');
      const present = new Map(rows.map((row) => [keyOf(workOf(row)), row]));
      const now = this.#now();
      const [gone, moved]: [StoredWork[], StoredWork[]] = [[], []];
      const lines: unknown[][] = [];
      for (const work of works) {
        const row = present.get(keyOf(work));
        present.delete(keyOf(work));
        const old = row && workOf(row);
        const isSame = old?.job === work.job && old?.missing === work.missing;
        if (old && isSame && isSameTime(old, work)) continue;
        if (old) (isSame ? moved : gone).push(old);
        lines.push(workRow(work, isSame ? (row!.since_ms as number) : now));
      }
      // One at a time: as many arguments as a class has works can be too many.
      for (const row of present.values()) gone.push(workOf(row));
      await inParts(gone, (these, keys) =>
        database.run(
          `insert into former_works (${formerColumns.join(', ')})
            select learner, exercise, job, missing, since_ms, ${Math.round(now)} from works where ${these}`,
          ...keys,
        ),
      );
      await inParts([...gone, ...moved], (these, keys) =>
        database.run(`delete from works where ${these}`, ...keys),
      );
      await insertRows(database, 'works', workColumns, lines);
    });
  }

  async learners(): Promise<StoredLearner[]> {
    return (await this.#database.all('select * from learners order by place')).map(learnerOf);
  }

  /** The works of all attempts, oldest attempt first. */
  async works(): Promise<StoredWork[]> {
    return (await this.#database.all('select * from works order by attempt')).map(workOf);
  }

  /** Earlier works of a learner on an exercise, oldest first. */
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

  /** How many jobs of present works there are, and how many of them are done. */
  progress(): Promise<ClassProgress> {
    return countProgress(this.#database);
  }

  /** Whether such a job is open, also one that somebody works on: it can become free again. */
  hasOpen(): Promise<boolean> {
    return hasOpenJobs(this.#database);
  }

  /** The submissions that have a job for the next run: one that is not done, or that was set aside for our own trouble. */
  openTrees(): Promise<string[]> {
    return listOpenTrees(this.#database);
  }

  /** Summaries of the jobs that present works point to. */
  async jobs(): Promise<JobSummary[]> {
    const sql = `select ${summaryColumns} from jobs where id in (select job from works) order by exercise, id`;
    return (await this.#database.all(sql)).map(summaryOf);
  }

  async summary(job: string): Promise<JobSummary | null> {
    const sql = `select ${summaryColumns} from jobs where id = ?`;
    const row = await this.#database.one(sql, job);
    return row ? summaryOf(row) : null;
  }

  /** Where a job's graded file lies: the submission's tree and the path in it. */
  async place(job: string): Promise<{ readonly tree: string; readonly file: string }> {
    return (await this.#database.one('select tree, file from jobs where id = ?', job)) as never;
  }

  /** What decided a job. */
  async factsOf(job: string): Promise<JobFacts> {
    const record = await this.recordOf(job);
    const row = await this.#database.one('select tree, file, suite from jobs where id = ?', job);
    const { tree, file, suite } = row!;
    return {
      submission: record?.submission.hash ?? `${tree} ${file}`,
      suite: suite as string,
      version: record?.course.version ?? '',
    };
  }

  /** The record of a job; null while there is none. */
  async recordOf(job: string): Promise<ResultRecord | null> {
    const row = await this.#database.one('select record from jobs where id = ?', job);
    return typeof row?.record === 'string' ? parseResultRecord(JSON.parse(row.record)) : null;
  }

  /** How the tests ended in the present jobs that have points and are not passed, by job. */
  async partlyPassed(): Promise<Map<string, ScorableRecord>> {
    const sql = `select id, record from jobs
      where status <> 'passed' and points > 0 and record is not null and id in (select job from works)`;
    const found = new Map<string, ScorableRecord>();
    for await (const row of this.#database.iterate(sql))
      found.set(row.id as string, countableOf(row));
    return found;
  }

  /** The records of an exercise's present jobs, one at a time, each with its job's id. */
  async *records(exercise: string): AsyncGenerator<[job: string, record: ResultRecord]> {
    const sql =
      'select id, record from jobs where exercise = ? and record is not null and id in (select job from works)';
    for await (const row of this.#database.iterate(sql, exercise))
      yield [row.id as string, parseResultRecord(JSON.parse(row.record as string))];
  }
}

/** Names some works at a time to `change`, as a condition and its values: one by one would take hours where a database is far away. */
async function inParts(
  works: readonly StoredWork[],
  change: (these: string, keys: readonly unknown[]) => Promise<unknown>,
): Promise<void> {
  for (let from = 0; from < works.length; from += worksAtOnce) {
    const part = works.slice(from, from + worksAtOnce);
    const keys = part.flatMap(({ learner, exercise, attempt = 1 }) => [learner, exercise, attempt]);
    const places = part.map(() => '(?, ?, cast(? as integer))').join(', ');
    await change(`(learner, exercise, attempt) in (values ${places})`, keys);
  }
}

const summaryColumns = 'id, exercise, state, status, points, max_points, duration_ms, aside';

function keyOf({ learner, exercise, attempt = 1 }: StoredWork): string {
  return `${learner}\n${exercise}\n${attempt}`;
}

function isSameTime(one: StoredWork, other: StoredWork): boolean {
  return (
    (one.submittedMs ?? null) === (other.submittedMs ?? null) &&
    (one.late ?? null) === (other.late ?? null)
  );
}

function workRow(work: StoredWork, sinceMs: number): unknown[] {
  const { learner, exercise, attempt = 1, job, missing, submittedMs = null, late = null } = work;
  const lateness = late === null ? null : Number(late);
  return [learner, exercise, attempt, job, missing, submittedMs, lateness, sinceMs];
}

function learnerRow(learner: StoredLearner, place: number): unknown[] {
  const { id, name, email, group, extension, entry, kind, tree, submittedMs } = learner;
  return [
    id,
    place,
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
