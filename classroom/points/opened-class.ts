import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import {
  hashSolution,
  isProjectCode,
  isProjectEntry,
  openSourceTree,
  type ResultRecord,
  readSources,
  redactForClass,
  type ScorableRecord,
  scoreFraction,
} from '../../grader/index.ts';
import { decodeText } from '../../text/index.ts';
import { formatDateTime } from '../inputs/assignment/format-date-time.ts';
import type { GradingRules } from '../inputs/assignment/grading-rules.ts';
import { getExtendedDueMs } from '../inputs/assignment/late-policy.ts';
import { listAssignable } from '../inputs/assignment/project.ts';
import { ClassInputError } from '../inputs/common/class-input-error.ts';
import { fileExists, tolerate } from '../inputs/common/file-errors.ts';
import { type GradeUse, readGradedInputs } from '../results/setup/graded-inputs.ts';
import type { Staleness } from '../results/setup/staleness.ts';
import type { Override } from '../store/adjustments.ts';
import { getAttemptNumber } from '../store/attempts.ts';
import type { Authorship } from '../store/authorship.ts';
import type { ClassStore } from '../store/class-store.ts';
import { readCorrectedUploads } from '../store/corrections.ts';
import { addressChanges } from '../store/current-changes.ts';
import { fetchTree } from '../store/fetch-tree.ts';
import type { StoredWork } from '../store/parse-rows.ts';
import { addMarking } from './gradebook/add-marking.ts';
import { getShareByTests } from './gradebook/cell.ts';
import type { GradedJob } from './gradebook/describe-job-change.ts';
import { computeGradebook, type Gradebook, type GradebookRow } from './gradebook/gradebook.ts';
import { listPenalties, type Penalties } from './gradebook/penalties.ts';
import { listRunFailures, type RunFailure } from './gradebook/run-failures.ts';
import { describeUncertainGrades } from './gradebook/uncertain-times.ts';

/**
 * Reads a class from its output directory: its rules, its grades and the learners' submissions.
 * `CourseClass` adds grading and adjustments. A job grades one submitted file, and its record holds
 * the test results. A tree is a submission's files, in a directory named after their hash.
 */
export class OpenedClass {
  protected constructor(
    readonly out: string,
    readonly store: ClassStore,
    protected readonly catalog: readonly Exercise[],
    protected cachedRules: GradingRules | null,
    /** The directory with the submissions' files. */
    protected readonly trees: string,
  ) {}

  close(): Promise<void> {
    return this.store.close();
  }

  /** Computes the grades under the current rules. */
  async gradebook(): Promise<Gradebook> {
    const { data } = this.store;
    // Reload the rules, since `class grade` may change them while the class is open, for example
    // during marking.
    this.cachedRules = (await data.facts.get('rules')) ?? this.cachedRules;
    const works = await data.works();
    const authors = await data.facts.get('authors');
    const overrides = await data.adjustments.list('overrides');
    const records = await this.loadRecordsForScoring(works, overrides, authors);
    const { count } = this.rules();
    const grades = computeGradebook(this.rules(), {
      works,
      overrides,
      authors,
      learners: await data.learners(),
      uploads: await readCorrectedUploads(data),
      unsureTimes: await data.facts.get('unsure times'),
      questions: (await data.facts.get('questions')) ?? [],
      evidence: new Map(await data.facts.get('evidence')),
      jobs: await data.jobs(),
      decisions: await data.adjustments.list('decisions'),
      extensions: await data.adjustments.list('extensions'),
      getShare: (id, job, groupOverrides) => {
        const record = (job?.done && records.get(job.id)) || null;
        const usesJobPoints = groupOverrides.length === 0 && (count === 'tests' || !record);
        return usesJobPoints
          ? getShareByTests(job)
          : scoreFraction(count, this.exercise(id), record, groupOverrides);
      },
    });
    return addMarking(grades, data);
  }

  /** Returns the grades from before the run that's in progress or was interrupted, if any. */
  async readBaseline(): Promise<Gradebook | null | undefined> {
    return (await this.store.data.facts.get('grades before')) as Gradebook | null | undefined;
  }

  /** Checks whether the input files have changed since the class was graded. */
  async checkStaleness(use?: GradeUse): Promise<Staleness> {
    const { checkStaleness } = await import('../results/setup/staleness.ts');
    return checkStaleness(await readGradedInputs(this.store.data, this.out), this.catalog, use);
  }

  /** Lists the files that have no points because their tests couldn't run. */
  listRunFailures(grades: Gradebook): Promise<RunFailure[]> {
    return listRunFailures(this.store.data, grades);
  }

  /** Lists who lost points for lateness, got a zero or got no grade, and why. */
  async listPenalties(grades: Gradebook): Promise<Penalties> {
    return listPenalties(grades, await this.listRunFailures(grades));
  }

  /** Warns about the submission times that are in doubt and could change a grade. */
  listTimeWarnings(grades: Gradebook): string[] {
    return describeUncertainGrades(grades);
  }

  /**
   * Returns the text that the teacher comments on: the file that a job grades, or each of a
   * project's files under a line with its name.
   */
  async readSubmittedFile(job: string): Promise<string> {
    const { root, file } = await this.locateSubmittedFile(job);
    if (!isProjectEntry(file)) return decodeText(readFileSync(join(root, file)));
    return (await this.readSolution(job))
      .map(
        ({ path, text }) =>
          `==> ${posix.relative(posix.dirname(file), path)} <==\n${text.trimEnd()}\n`,
      )
      .join('\n');
  }

  /** Returns the files of a job's solution, starting with the one that it grades. */
  async readSolution(job: string): Promise<{ path: string; text: string }[]> {
    const { root, file } = await this.locateSubmittedFile(job);
    const graded = { path: file, text: decodeText(readFileSync(join(root, file))) };
    return [graded, ...(await this.readHelpers(job))];
  }

  /** Returns the other files in a job's solution. */
  async readHelpers(job: string): Promise<{ path: string; text: string }[]> {
    const { root, file } = await this.locateSubmittedFile(job);
    return [...readSources(root, file)].slice(1).map(([path, content]) => ({
      path,
      text: decodeText(content),
    }));
  }

  /**
   * Returns a job's solution as one text to compare, without any other exercise that it imports.
   * Of a project, only the code counts, or else its script.
   */
  async readSolutionText(job: string): Promise<string> {
    const [graded, ...others] = await this.readSolution(job);
    const own = others.filter(
      ({ path }) => !this.catalog.some(({ file }) => `/${path}`.endsWith(`/${file}`)),
    );
    const code = own.filter(({ path }) => isProjectCode(path));
    const projectFiles = code.length > 0 ? code : [graded!];
    const files = isProjectEntry(graded!.path) ? projectFiles : [graded!, ...own];
    return files.map(({ text }) => text).join('\n');
  }

  /** Returns a job's result and the inputs that determined it. */
  async readGradedJob(job: string): Promise<GradedJob> {
    const record = await this.store.data.getRecord(job);
    // Missing files must not prevent a report or an export.
    const found = await this.locateSubmittedFile(job).catch((error) => tolerate('missing', error));
    const isStored = found && fileExists(join(found.root, found.file));
    return {
      submission: isStored ? hashSolution(openSourceTree(found.root), found.file) : null,
      suite: (await this.store.data.raw.getJob(job))!.suite,
      seed: record?.seed,
      version: record?.course.version ?? '',
      record,
    };
  }

  /** Returns the directory with a job's submission, and the path of the graded file within it. */
  async locateSubmittedFile(job: string): Promise<{ root: string; file: string }> {
    const { tree, file } = (await this.store.data.raw.getJob(job))!;
    const { submissions } = this.store;
    // The submission may have been imported on another host.
    if (submissions) await fetchTree(submissions, this.trees, tree);
    return { root: join(this.trees, tree), file };
  }

  /** Returns a job's record as the assignment lets learners see it, or null if there is none yet. */
  async getLearnerRecord(job: string | null): Promise<ResultRecord | null> {
    const record = job === null ? null : await this.store.data.getRecord(job);
    if (!record || this.rules().feedback === 'practice') return record;
    const { shown } = this.exercise(record.exercise);
    return redactForClass(record, (group) => shown[group]);
  }

  /** Returns the numbers of the attempts in which a learner submitted something, oldest first. */
  async listAttempts(id: string): Promise<number[]> {
    const works = (await this.store.data.works()).filter(
      ({ learner, missing }) => learner === id && missing !== 'not-submitted',
    );
    return [...new Set(works.map(getAttemptNumber))];
  }

  /** Formats a learner's deadline, including any extension. Returns null if the assignment has none. */
  formatDeadline({ learner }: GradebookRow): string | null {
    const rules = this.rules();
    const dueMs = getExtendedDueMs(rules.dueMs, learner.extension, rules.timeZone);
    return dueMs === null ? null : formatDateTime(dueMs, rules);
  }

  exercise(id: string): Exercise {
    const found = listAssignable(this.catalog).find((exercise) => exercise.id === id);
    if (!found)
      throw new ClassInputError(
        `This course has no exercise "${id}".`,
        'Was the class graded with a different version?',
      );
    return found;
  }

  rules(): GradingRules {
    return this.cachedRules!;
  }

  /** Writes a file in the output directory and returns its path. */
  write(file: string, text: string): string {
    const path = join(this.out, file);
    mkdirSync(join(path, '..'), { recursive: true });
    try {
      writeFileSync(path, text);
    } catch (error) {
      // Half a page would pass for a whole one.
      if ((error as NodeJS.ErrnoException).syscall === 'write') rmSync(path);
      throw error;
    }
    return path;
  }

  /**
   * Loads the test results of jobs whose points aren't enough to compute a grade, because a group
   * is overridden or a step may have only partly passed.
   */
  private async loadRecordsForScoring(
    works: readonly StoredWork[],
    log: readonly Override[],
    authors: readonly Authorship[],
  ): Promise<ReadonlyMap<string, ScorableRecord | null>> {
    // The question about authors shows how an overridden group would combine with others' work.
    const isOpen = authors.some(({ isDisputed }) => isDisputed);
    const key = ({ learner, exercise }: StoredWork | Override): string =>
      isOpen ? exercise : `${learner}\n${exercise}`;
    const overrides = addressChanges(log, authors);
    const overriddenKeys = new Set(overrides.filter(({ group }) => group).map(key));
    const { count } = this.rules();
    const partial = count === 'tests' ? [] : await this.store.data.partlyPassed();
    const records = new Map<string, ScorableRecord | null>(partial);
    for (const work of works) {
      if (work.job !== null && overriddenKeys.has(key(work)))
        records.set(work.job, await this.store.data.getRecord(work.job));
    }
    return records;
  }
}
