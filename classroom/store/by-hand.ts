import { resolveGroup } from '../../exercises/index.ts';
import type { Extension } from '../assignment/late-policy.ts';
import { nameAuthor } from './author.ts';
import type { Database, Row } from './database.ts';

/** The tables of what teachers decide. Each has the columns `learner`, `at_ms` and `author`. */
export const byHandTables = [
  'overrides',
  'decisions',
  'comments',
  'overall_comments',
  'marks',
  'extensions',
];

/** When something was decided, and by whom. Older versions recorded no name. */
interface Signed {
  readonly atMs: number;
  readonly author?: string | null;
}

/** Points that a teacher gave by hand. `points` null takes an earlier override back. */
export interface Override extends Signed {
  readonly learner: string;
  readonly exercise: string;
  /** A group of the exercise's tests, whose points are the exercise's own; null: the whole exercise, in the class's points. */
  readonly group?: string | null;
  readonly points: number | null;
  /** For the whole exercise: the late penalty is taken off these points. Absent: they are final. */
  readonly beforeLateness?: boolean;
  readonly reason: string;
}

/** In the column `part`: the whole exercise, before lateness. With null there, the points are final. */
const wholeBeforeLateness = '';

/** What a teacher decided for a learner as a whole; the last one about the same counts. */
export interface Decision extends Signed {
  readonly learner: string;
  /** `excused`: 1 or 0. `attempt`: the number of the one that counts. Null leaves it to roster and assignment again. */
  readonly about: 'excused' | 'attempt';
  readonly value: number | null;
  readonly reason: string;
}

/** More time that a teacher gave a learner; the last one counts. Null leaves it to the roster again. */
export interface ExtensionByHand extends Signed {
  readonly learner: string;
  readonly extension: Extension | null;
  /** As the teacher wrote it. */
  readonly text: string | null;
  readonly reason: string;
}

/** A teacher's comment on a line of a learner's file. `text` null takes it back. */
export interface LineComment extends Signed {
  readonly learner: string;
  readonly exercise: string;
  /** Whose file it was written beside, and the line there, from 1: in a later file the line is found again by that one. */
  readonly job: string;
  readonly line: number;
  readonly text: string | null;
}

/** A teacher's comment on all that a learner handed in; the last one counts. `text` null takes it back. */
export interface OverallComment {
  readonly learner: string;
  readonly text: string | null;
}

/** Whether a person has finished marking an exercise of one upload; the last word counts. */
export interface MarkedState {
  readonly learner: string;
  readonly exercise: string;
  readonly upload: string;
  readonly marked: boolean;
}

/** Somebody else has decided something since: what is to be written may be out of date. Nothing was written. */
export class DecidedMeanwhile extends Error {
  override readonly name = 'DecidedMeanwhile';
}

/**
 * What a teacher decided by hand. Gradings and new submissions leave it; nothing is ever deleted. Who gives `since`, the `count`
 * that they have seen, writes only if nobody has decided anything after it; otherwise it rejects with DecidedMeanwhile.
 */
export class ByHand {
  constructor(
    private readonly database: Database,
    private readonly now: () => number,
  ) {}

  /** How many decisions there are. */
  count(): Promise<number> {
    return countDecisions(this.database);
  }

  async override(given: Omit<Override, keyof Signed>, since?: number): Promise<void> {
    const { learner, exercise, group = null, points, reason } = given;
    const part = group ?? (given.beforeLateness ? wholeBeforeLateness : null);
    await this.#write('overrides', { learner, exercise, part, points, reason }, since);
  }

  /** All overrides ever made, oldest first. */
  async overrides(): Promise<Override[]> {
    const rows = await this.database.all(
      'select learner, exercise, part as "group", points, reason, at_ms as "atMs", author from overrides order by rowid',
    );
    return (rows as unknown as Override[]).map((row) =>
      row.group === wholeBeforeLateness
        ? { ...row, group: null, beforeLateness: true }
        : { ...row, group: row.group ? resolveGroup(row.exercise, row.group) : null },
    );
  }

  /** A learner is called otherwise from now on. What was decided under the old name stays theirs. */
  async rename(before: string, after: string): Promise<void> {
    for (const table of byHandTables)
      await this.database.run(`update ${table} set learner = ? where learner = ?`, after, before);
  }

  async decide(
    { learner, about, value, reason }: Omit<Decision, keyof Signed>,
    since?: number,
  ): Promise<void> {
    await this.#write('decisions', { learner, about, value, reason }, since);
  }

  /** All decisions ever made, oldest first. */
  async decisions(): Promise<Decision[]> {
    const rows = await this.database.all(
      'select learner, about, value, reason, at_ms as "atMs", author from decisions order by rowid',
    );
    return rows as unknown as Decision[];
  }

  async extend(
    { learner, extension, text, reason }: Omit<ExtensionByHand, keyof Signed>,
    since?: number,
  ): Promise<void> {
    const row = { learner, extension: extension && JSON.stringify(extension), text, reason };
    await this.#write('extensions', row, since);
  }

  /** All extensions ever given, oldest first. */
  async extensions(): Promise<ExtensionByHand[]> {
    const rows = await this.database.all(
      'select learner, extension, text, reason, at_ms as "atMs", author from extensions order by rowid',
    );
    return rows.map(
      (row) => ({ ...row, extension: JSON.parse(String(row.extension)) }) as ExtensionByHand,
    );
  }

  async comment(
    { learner, exercise, job, line, text }: Omit<LineComment, keyof Signed>,
    since?: number,
  ): Promise<void> {
    await this.#write('comments', { learner, exercise, job, line, text }, since);
  }

  /** All comments ever made, oldest first. */
  async comments(): Promise<LineComment[]> {
    const rows = await this.database.all(
      'select learner, exercise, job, line, text, at_ms as "atMs", author from comments order by rowid',
    );
    return rows as unknown as LineComment[];
  }

  async commentOverall({ learner, text }: OverallComment, since?: number): Promise<void> {
    await this.#write('overall_comments', { learner, text }, since);
  }

  /** The last comment on each learner's whole work. The page keeps one at each pause, so the others are many. */
  async overallComments(): Promise<OverallComment[]> {
    const rows = await this.database.all(
      'select learner, text from overall_comments where rowid in (select max(rowid) from overall_comments group by learner)',
    );
    return rows as unknown as OverallComment[];
  }

  async mark({ learner, exercise, upload, marked }: MarkedState, since?: number): Promise<void> {
    await this.#write('marks', { learner, exercise, upload, marked: Number(marked) }, since);
  }

  /** All that was ever called marked or not marked, oldest first. */
  async marks(): Promise<MarkedState[]> {
    const rows = await this.database.all(
      'select learner, exercise, upload, marked from marks order by rowid',
    );
    return rows.map((row) => ({ ...row, marked: Boolean(row.marked) }) as MarkedState);
  }

  #write(table: string, given: Row, since: number | undefined): Promise<unknown> {
    const row = { ...given, at_ms: this.now(), author: nameAuthor() };
    const values = Object.values(row);
    const sql = `insert into ${table} (${Object.keys(row).join(', ')}) values (${values.map(() => '?').join(', ')})`;
    if (since === undefined) return this.database.run(sql, ...values);
    return this.database.alone(async (database) => {
      if ((await countDecisions(database)) !== since) throw new DecidedMeanwhile();
      await database.run(sql, ...values);
    });
  }
}

async function countDecisions(database: Database): Promise<number> {
  const counts = byHandTables.map((table) => `(select count(*) from ${table})`);
  const row = await database.one(`select ${counts.join(' + ')} as "all"`);
  return Number(row!.all);
}
