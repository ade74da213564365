import type { Database } from './database.ts';
import type { NewJob } from './job-queue.ts';
import { putJobs } from './jobs.ts';

/** Reads and adds jobs and archived work as they're stored, mostly to compare copies of a class. */
export class RawTables {
  constructor(private readonly database: Database) {}

  /** Returns the jobs of all work that was ever enrolled. */
  async listEnrolledJobs(): Promise<(string | null)[]> {
    const sql = 'select job from works union select job from former_works';
    return (await this.database.all(sql)).map(({ job }) => job as string | null);
  }

  /** Returns when the class was first graded. A class has no id, but every copy inherits this. */
  async getCreatedMs(): Promise<number> {
    const row = await this.database.get(`select min(since_ms) as ms
      from (select since_ms from works union all select since_ms from former_works) as enrolled`);
    return Number(row!.ms);
  }

  /** Returns the ids that students had before they left or their id was corrected. */
  async listFormerIds(): Promise<string[]> {
    const sql = 'select learner from former_works except select id from learners';
    return (await this.database.all(sql)).map(({ learner }) => learner as string);
  }

  async getJob(id: string): Promise<NewJob | undefined> {
    const sql = 'select id, exercise, tree, file, suite from jobs where id = ?';
    return (await this.database.get(sql, id)) as NewJob | undefined;
  }

  /** Adds jobs without results. They're only graded if someone's work comes to point to them. */
  addJobs(jobs: readonly NewJob[]): Promise<void> {
    return putJobs(this.database, jobs);
  }
}
