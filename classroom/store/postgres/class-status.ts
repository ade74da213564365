import type { Database } from '../database.ts';
import type { ClassProgress } from '../job-queue.ts';
import { countProgress } from '../jobs.ts';
import { nowSql } from './tables.ts';

/** A grading process and the exercises it has claimed. */
export interface ActiveGrader {
  /** Identifies the machine and the process. */
  readonly owner: string;
  readonly exercises: readonly string[];
}

/** A snapshot of a class's grading progress. */
export interface ClassStatus extends ClassProgress {
  /** Jobs finished per second, over the last minute. */
  readonly rate: number;
  readonly gradings: readonly ActiveGrader[];
}

const rateWindowMs = 60_000;

export async function readStatus(database: Database): Promise<ClassStatus> {
  const sql = `select count(*) as n, min(done_ms) as first, ${nowSql} as now from jobs
    where state = 'done' and done_ms > ${nowSql} - ${rateWindowMs}`;
  const row = (await database.get(sql))!;
  const seconds = (Number(row.now) - Number(row.first)) / 1000;
  const claimed =
    await database.all(`select owner, array_agg(distinct exercise order by exercise) as exercises
    from jobs where state = 'claimed' and lease_ms > ${nowSql} group by owner order by owner`);
  return {
    ...(await countProgress(database)),
    rate: Number(row.n) > 0 ? Number(row.n) / Math.max(1, seconds) : 0,
    gradings: claimed as unknown as ActiveGrader[],
  };
}
