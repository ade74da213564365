import type { Database } from './database.ts';

/** Points that a teacher gave by hand. `points` null takes an earlier override back. */
export interface Override {
  readonly learner: string;
  readonly exercise: string;
  /** A group of the exercise's tests, whose points are the exercise's own; null: the whole exercise, in the class's points. */
  readonly group?: string | null;
  readonly points: number | null;
  /** For the whole exercise: the late penalty is taken off these points. Absent: they are final. */
  readonly beforeLateness?: boolean;
  readonly reason: string;
  readonly atMs: number;
}

/** In the column `part`: the whole exercise, before lateness. With null there, the points are final. */
const wholeBeforeLateness = '';

/** What a teacher decided for a learner as a whole; the last one about the same counts. */
export interface Decision {
  readonly learner: string;
  /** `excused`: 1 or 0. `attempt`: the number of the one that counts. Null leaves it to roster and assignment again. */
  readonly about: 'excused' | 'attempt';
  readonly value: number | null;
  readonly reason: string;
  readonly atMs: number;
}

/** A teacher's comment on a line of a learner's file. `text` null takes it back. */
export interface LineComment {
  readonly learner: string;
  readonly exercise: string;
  /** Whose file it was written beside, and the line there, from 1: in a later file the line is found again by that one. */
  readonly job: string;
  readonly line: number;
  readonly text: string | null;
  readonly atMs: number;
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

  async override(given: Omit<Override, 'atMs'>, since?: number): Promise<void> {
    const { learner, exercise, group = null, points, reason } = given;
    const part = group ?? (given.beforeLateness ? wholeBeforeLateness : null);
    await this.#write(
      since,
      'insert into overrides (learner, exercise, part, points, reason, at_ms) values (?, ?, ?, ?, ?, ?)',
      ...[learner, exercise, part, points, reason, this.now()],
    );
  }

  /** All overrides ever made, oldest first. */
  async overrides(): Promise<Override[]> {
    const rows = await this.database.all(
      'select learner, exercise, part as "group", points, reason, at_ms as "atMs" from overrides order by rowid',
    );
    return (rows as unknown as Override[]).map((row) =>
      row.group === wholeBeforeLateness ? { ...row, group: null, beforeLateness: true } : row,
    );
  }

  /** A learner is called otherwise from now on. What was decided under the old name stays theirs. */
  async rename(before: string, after: string): Promise<void> {
    for (const table of ['overrides', 'decisions', 'comments'])
      await this.database.run(`update ${table} set learner = ? where learner = ?`, after, before);
  }

  async decide(
    { learner, about, value, reason }: Omit<Decision, 'atMs'>,
    since?: number,
  ): Promise<void> {
    await this.#write(
      since,
      'insert into decisions values (?, ?, ?, ?, ?)',
      ...[learner, about, value, reason, this.now()],
    );
  }

  /** All decisions ever made, oldest first. */
  async decisions(): Promise<Decision[]> {
    const rows = await this.database.all(
      'select learner, about, value, reason, at_ms as "atMs" from decisions order by rowid',
    );
    return rows as unknown as Decision[];
  }

  async comment(
    { learner, exercise, job, line, text }: Omit<LineComment, 'atMs'>,
    since?: number,
  ): Promise<void> {
    await this.#write(
      since,
      'insert into comments values (?, ?, ?, ?, ?, ?)',
      ...[learner, exercise, job, line, text, this.now()],
    );
  }

  /** All comments ever made, oldest first. */
  async comments(): Promise<LineComment[]> {
    const rows = await this.database.all(
      'select learner, exercise, job, line, text, at_ms as "atMs" from comments order by rowid',
    );
    return rows as unknown as LineComment[];
  }

  #write(since: number | undefined, sql: string, ...values: unknown[]): Promise<unknown> {
    if (since === undefined) return this.database.run(sql, ...values);
    return this.database.alone(async (database) => {
      if ((await countDecisions(database)) !== since) throw new DecidedMeanwhile();
      await database.run(sql, ...values);
    });
  }
}

async function countDecisions(database: Database): Promise<number> {
  const row = await database.one(
    'select (select count(*) from overrides) + (select count(*) from decisions) + (select count(*) from comments) as "all"',
  );
  return Number(row!.all);
}
