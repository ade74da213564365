import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Exercise } from '../exercises/index.ts';
import type { ResultRecord } from '../grader/index.ts';
import { redactForClass, type ScorableRecord, scoreFraction } from '../grader/index.ts';
import { addMarking } from './adjustments/add-marking.ts';
import { ClassInputError } from './assignment/class-input-error.ts';
import { getShareByTests } from './gradebook/cell.ts';
import { parseEvidence } from './gradebook/evidence.ts';
import { getActiveExtensions } from './gradebook/extensions.ts';
import { computeGradebook, type Gradebook } from './gradebook/gradebook.ts';
import type { GradingRules } from './gradebook/grading-rules.ts';
import { listPenalties, type Penalties } from './gradebook/penalties.ts';
import { listRunFailures, type RunFailure } from './gradebook/run-failures.ts';
import { fetchTree } from './grading/fetch-tree.ts';
import type { Override } from './store/adjustment-log.ts';
import type { ClassStore } from './store/class-store.ts';
import type { StoredWork } from './store/parse-rows.ts';

/** A class as it is kept below one output folder: its rules, its grades, and what learners handed in. */
export class OpenedClass {
  protected constructor(
    readonly out: string,
    readonly store: ClassStore,
    protected readonly catalog: readonly Exercise[],
    protected known: GradingRules | null,
  ) {}

  close(): Promise<void> {
    return this.store.close();
  }

  /** The grades by today's rules. */
  async gradebook(): Promise<Gradebook> {
    const { data } = this.store;
    // A class can stay open, as for marking, while `class grade` changes its rules.
    this.known = JSON.parse((await data.getMetadata('rules')) ?? 'null') ?? this.known;
    const works = await data.works();
    const overrides = await data.adjustments.overrides();
    const records = await this.recordsToCount(works, overrides);
    const { count = 'tests' } = this.rules();
    const unsureTimes = await data.getMetadata('unsure times');
    const grades = computeGradebook(this.rules(), {
      works,
      overrides,
      ...(unsureTimes && { unsureTimes: JSON.parse(unsureTimes) }),
      questions: JSON.parse((await data.getMetadata('questions')) ?? '[]'),
      evidence: parseEvidence(await data.getMetadata('evidence')),
      learners: await data.learners(),
      jobs: await data.jobs(),
      decisions: await data.adjustments.decisions(),
      extensions: getActiveExtensions(await data.adjustments.extensions()),
      getShare: (id, job, byHand) => {
        const record = (job?.done && records.get(job.id)) || null;
        const isPlain = byHand.length === 0 && (count === 'tests' || !record);
        return isPlain
          ? getShareByTests(job)
          : scoreFraction(count, this.exercise(id), record, byHand);
      },
    });
    return addMarking(grades, data.adjustments);
  }

  /** The files that have no points because their tests could not run. */
  listStopped(grades: Gradebook): Promise<RunFailure[]> {
    return listRunFailures(this.store.data, grades);
  }

  /** Who lost points for lateness, got a zero or got no grade, and why. */
  async listPenalties(grades: Gradebook): Promise<Penalties> {
    return listPenalties(grades, await this.listStopped(grades));
  }

  /** The text of a job's graded file, as it was handed in. */
  async readHandedIn(job: string): Promise<string> {
    const { tree, file } = await this.store.data.getFileLocation(job);
    const { submissions } = this.store;
    // On another computer, it was not taken in.
    if (submissions) await fetchTree(submissions, this.trees, tree);
    return readFileSync(join(this.trees, tree, file), 'utf8');
  }

  /** A job's record as learners may see it; null while there is none. */
  async recordOf(job: string | null): Promise<ResultRecord | null> {
    const record = job === null ? null : await this.store.data.getRecord(job);
    return record && this.viewRecord(record);
  }

  /** The record as learners may see it by the assignment's `feedback`. */
  viewRecord(record: ResultRecord): ResultRecord {
    if (this.rules().feedback === 'practice') return record;
    const { shown } = this.exercise(record.exercise);
    return redactForClass(record, (group) => shown[group]);
  }

  exercise(id: string): Exercise {
    const found = this.catalog.find((exercise) => exercise.id === id);
    if (!found)
      throw new ClassInputError(
        `This course has no exercise "${id}".`,
        'Was the class graded with a different version?',
      );
    return found;
  }

  rules(): GradingRules {
    return this.known!;
  }

  /** Writes a file below the output folder. */
  write(file: string, text: string): string {
    const path = join(this.out, file);
    mkdirSync(join(path, '..'), { recursive: true });
    writeFileSync(path, text);
    return path;
  }

  protected get trees(): string {
    return join(this.out, 'submissions');
  }

  /** What tests did, where a job's points do not tell what counts: a group has points by hand, or a step may not be whole. */
  private async recordsToCount(
    works: readonly StoredWork[],
    overrides: readonly Override[],
  ): Promise<ReadonlyMap<string, ScorableRecord | null>> {
    const key = ({ learner, exercise }: StoredWork | Override) => `${learner}\n${exercise}`;
    const given = new Set(overrides.filter(({ group }) => group).map(key));
    const { count = 'tests' } = this.rules();
    const partial = count === 'tests' ? [] : await this.store.data.partlyPassed();
    const records = new Map<string, ScorableRecord | null>(partial);
    for (const work of works)
      if (work.job !== null && given.has(key(work)))
        records.set(work.job, await this.store.data.getRecord(work.job));
    return records;
  }
}
