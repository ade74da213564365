import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import type { SandboxPolicy } from '../../grader/index.ts';
import { removeTempFolder } from '../../platform/index.ts';
import type { GroupMeaning } from '../authors/attempts/class-submissions.ts';
import type { AuthorOptions } from '../authors/attempts/download-authors.ts';
import type { DownloadRelation } from '../authors/attempts/earlier-uploads.ts';
import type { Answers } from '../inputs/assignment/answers.ts';
import type { Assignment } from '../inputs/assignment/assignment.ts';
import { checkSuites } from '../inputs/assignment/check-suites.ts';
import type { GradingRules } from '../inputs/assignment/grading-rules.ts';
import { isDifferentAssignment } from '../inputs/assignment/is-different-assignment.ts';
import type { RosterLearner } from '../inputs/assignment/roster-learner.ts';
import { NoClassError } from '../inputs/common/class-input-error.ts';
import type { ClassPages } from '../outputs/class-pages.ts';
import type { ExportOptions } from '../outputs/export/export.ts';
import type { ExportResult } from '../outputs/export/export-result.ts';
import type { ExportFormat } from '../outputs/export/formats.ts';
import type { CompareFiles } from '../outputs/similarity/comparison.ts';
import { describeCopies, findCopies, updateFingerprints } from '../outputs/similarity/copies.ts';
import type { Similarities } from '../outputs/similarity/find-similarities.ts';
import { AdjustableClass } from '../points/adjustments/adjustable-class.ts';
import { listExcused } from '../points/adjustments/list-excused.ts';
import { formatShortfall, listShortfalls } from '../points/adjustments/shortfalls.ts';
import {
  type GradeChange,
  listChangedJobs,
  listGradeChanges,
} from '../points/gradebook/changes.ts';
import type { GradedJob } from '../points/gradebook/describe-job-change.ts';
import type { Gradebook } from '../points/gradebook/gradebook.ts';
import { getOriginalWorth } from '../points/gradebook/overrides.ts';
import { type Enrolled, type EnrollmentData, enroll } from '../results/enroll.ts';
import { gradeJobs } from '../results/grading/grade-jobs.ts';
import { graderVersion } from '../results/grading/grader-version.ts';
import { isOwnerAlive } from '../results/grading/owner.ts';
import { pollProgress } from '../results/grading/poll-progress.ts';
import type { ClassSetup } from '../store/class-setup.ts';
import type { ClassStore } from '../store/class-store.ts';
import { fetchTree } from '../store/fetch-tree.ts';
import type { ClassProgress } from '../store/job-queue.ts';
import { listKnownNames } from '../store/known-names.ts';
import {
  hasClass,
  openStore,
  openStoreCopy,
  openStoreToRead,
  type StoreOptions,
} from '../store/open-store.ts';
import { linkTrees } from '../uploads/unpacking/link-trees.ts';
import { packTree } from '../uploads/unpacking/pack-tree.ts';
import type { EnrolledAdditions } from './enroll-additions.ts';

/** Options for grading a class. */
export interface GradeClassOptions {
  readonly concurrency: number;
  readonly sandbox: SandboxPolicy;
  /** Set to false to leave alone the jobs that were set aside after internal errors. */
  readonly retry?: boolean | undefined;
  readonly progress?: (progress: ClassProgress) => void;
  readonly onProjectProgress?: (text: string) => void;
  readonly signal?: AbortSignal;
}

/** Extra options that `class grade` passes when enrolling. */
export interface EnrollOptions extends Omit<AuthorOptions, 'groups'> {
  readonly relation?: DownloadRelation;
  /**
   * Inspects the input before anything is stored, and throws to reject it. Returns the setup to save
   * for later runs.
   */
  readonly check?: (found: EnrollmentData) => Promise<ClassSetup>;
}

/**
 * A class of learners, and the entry point for the `course class` commands. `enroll` imports the
 * submissions and queues a job for each file, `grade` runs those jobs, and the other methods
 * adjust, report or export the results. Submitted files are stored as "trees", which are
 * directories named after their content hash. The store has `submissions` only if it's shared with
 * workers on other hosts.
 */
export class CourseClass extends AdjustableClass {
  /** Opens the class in an output directory, creating it if necessary. */
  static async openOrCreate(
    out: string,
    catalog: readonly Exercise[],
    options?: StoreOptions,
  ): Promise<CourseClass> {
    return CourseClass.fromStore(out, await openStore(out, options), catalog);
  }

  /**
   * Opens a temporary copy of a class for previewing a regrade. Throws ClassInputError if there is
   * no class.
   */
  static async preview(
    out: string,
    catalog: readonly Exercise[],
    options?: StoreOptions,
  ): Promise<CourseClass> {
    if (!hasClass(out)) throw new NoClassError(out);
    const store = await openStoreCopy(out, options);
    const trees = linkTrees(join(out, 'submissions'));
    const close = () => store.close().finally(() => removeTempFolder(trees));
    return CourseClass.fromStore(out, { ...store, close }, catalog, trees);
  }

  /** Opens a previously graded class to change it. Throws NoClassError if there is none. */
  static open(
    out: string,
    catalog: readonly Exercise[],
    options?: StoreOptions,
  ): Promise<CourseClass> {
    return CourseClass.openGraded(out, catalog, () => openStore(out, options));
  }

  /**
   * Like `open`, but leaves the stored class as it is, so that the version which wrote it can still
   * open it.
   */
  static read(
    out: string,
    catalog: readonly Exercise[],
    options?: StoreOptions,
  ): Promise<CourseClass> {
    return CourseClass.openGraded(out, catalog, () => openStoreToRead(out, options));
  }

  private static async openGraded(
    out: string,
    catalog: readonly Exercise[],
    open: () => Promise<ClassStore>,
  ): Promise<CourseClass> {
    if (!hasClass(out)) throw new NoClassError(out);
    const course = await CourseClass.fromStore(out, await open(), catalog);
    if (course.cachedRules) return course;
    // The store exists, but its first run was rejected.
    await course.close();
    throw new NoClassError(out);
  }

  private static async fromStore(
    out: string,
    store: ClassStore,
    catalog: readonly Exercise[],
    trees: string = join(out, 'submissions'),
  ): Promise<CourseClass> {
    return new CourseClass(out, store, catalog, await store.data.facts.get('rules'), trees);
  }

  /**
   * Imports the learners' submissions without grading them. `excludedPaths` are paths in `dir` that
   * aren't submissions. `groups` is saved for later runs. Rejected input changes nothing.
   */
  async enroll(
    dir: string,
    assignment: Assignment,
    roster: readonly RosterLearner[] | null,
    excludedPaths: readonly string[] = [],
    groups?: GroupMeaning,
    answers?: Answers,
    { check, ...options }: EnrollOptions = {},
  ): Promise<Enrolled> {
    await checkSuites(assignment, this.catalog);
    const { data } = this.store;
    this.clearUnfinished();
    // Each week needs its own answer, even in a folder that held another one.
    const meaning =
      groups ??
      (this.hasDifferentAssignment(assignment) ? undefined : await data.facts.get('groups'));
    const accept = async (input: EnrollmentData) => {
      const setup = await check?.(input);
      const excused = listExcused(assignment, input.learners, roster);
      await this.saveBaselineGrades();
      this.cachedRules = toGradingRules({ ...assignment, excused });
      return async (data: ClassStore['data']) => {
        const old = await data.facts.get('rules');
        if (old) await data.adjustments.recordWorths((one) => getOriginalWorth(one, old));
        await data.facts.set('rules', this.cachedRules);
        await data.facts.set('names', listKnownNames(roster ?? []));
        await data.facts.set('groups', meaning);
        if (setup) await data.facts.set('set-up', setup);
      };
    };
    const { catalog, trees } = this;
    const enrolled = await enroll(this.store, {
      ...{ dir, excludedPaths, roster, answers, assignment, catalog, trees, accept },
      ...options,
      groups: meaning,
    });
    await this.shareSubmissions();
    await updateFingerprints(this);
    return enrolled;
  }

  /**
   * Calls `add`, which adds work or takes it back, and enrolls that with the inputs of the last run.
   * Throws ClassInputError.
   */
  async enrollAdditions(
    add: () => Promise<void>,
    mergedCopy?: CourseClass,
  ): Promise<EnrolledAdditions & { assignment: Assignment }> {
    const { readSavedInputs } = await import('../results/setup/saved-inputs.ts');
    const { enrollAdditions } = await import('./enroll-additions.ts');
    const inputs = await readSavedInputs(this, this.catalog, mergedCopy);
    const before = await this.gradebook();
    await add();
    await this.saveBaselineGrades(before);
    const enrolled = await enrollAdditions(this.store, inputs);
    await this.shareSubmissions();
    await updateFingerprints(this);
    return { ...enrolled, assignment: inputs.assignment };
  }

  /** Returns whether the class has a different assignment, whose grades `enroll` would replace. */
  hasDifferentAssignment(assignment: Assignment): boolean {
    return this.cachedRules !== null && isDifferentAssignment(this.cachedRules, assignment);
  }

  /** Grades all ungraded submissions, and retries those that hit an internal error. */
  async grade({ exercises }: Assignment, options: GradeClassOptions): Promise<ClassProgress> {
    const { queue, data, submissions } = this.store;
    // Workers on other hosts check the course version and the sandbox policy before they join.
    if (submissions)
      await data.facts.set('demand', { course: graderVersion, sandbox: options.sandbox });
    // With a shared store, only the lease shows whether an owner is alive. It may run on another
    // host, or in a container with the same host name.
    await queue.startRun(submissions ? () => true : isOwnerAlive, options.retry);
    let { all, done } = await data.progress();
    options.progress?.({ all, done });
    const stop = submissions && pollProgress(data, options.progress ?? (() => {}), 'teacher');
    await gradeJobs({
      queue,
      exercises: new Map(exercises.map(({ exercise }) => [exercise.id, exercise])),
      trees: this.trees,
      concurrency: options.concurrency,
      sandbox: options.sandbox,
      fetchTree: submissions && ((tree) => fetchTree(submissions, this.trees, tree)),
      shouldWait: submissions && (() => data.hasUnfinishedJobs()),
      // A job counts as done if it has a verdict or was set aside for the teacher. Count locally,
      // because querying the store after every job would get slower as the class grows.
      onSettled: (_, outcome) => {
        if (outcome === 'done' || outcome === 'aside') done += 1;
        if (!submissions) options.progress?.({ all, done });
      },
      onProjectProgress: options.onProjectProgress,
      signal: options.signal,
    }).finally(stop);
    return data.progress();
  }

  /**
   * Returns whose grades changed in this run and why, or null if there were no earlier grades.
   * Resets the baseline for the next run.
   */
  async takeChanges(): Promise<GradeChange[] | null> {
    const { data } = this.store;
    const before = await this.readBaseline();
    const changes = before ? await this.compareWith(before) : null;
    await data.facts.set('grades before', undefined);
    return changes;
  }

  /** Writes the class page and every learner's feedback, and returns the class page's path. */
  async report(generatedAtMs?: number): Promise<string> {
    return new (await import('../outputs/class-pages.ts')).ClassPages(this).update(generatedAtMs);
  }

  /**
   * Call this before making changes. The result's `update` method then only writes the affected
   * pages.
   */
  async snapshotPages(): Promise<ClassPages> {
    return (await import('../outputs/class-pages.ts')).ClassPages.snapshot(this);
  }

  /**
   * Exports the class for another system. Throws ClassInputError if the format needs an option
   * that's missing.
   */
  async exportAs(format: ExportFormat, options: ExportOptions): Promise<ExportResult> {
    return (await import('../outputs/export/export.ts')).exportClass(this, format, options);
  }

  /** Lists the exercises that earn less than `hand-in` recorded, one line each. */
  async listShortfalls(grades: Gradebook): Promise<string[]> {
    return (await listShortfalls(this, grades)).map(formatShortfall);
  }

  /** Lists the sets of identical files, one line each. */
  async listCopies(grades: Gradebook): Promise<string[]> {
    return (await findCopies(this, grades)).map(describeCopies);
  }

  /**
   * Compares the submissions and writes a page with the similar passages. Throws ClassInputError if
   * the comparison package isn't installed.
   */
  async similar(
    minSimilarity: number,
    compare?: CompareFiles,
  ): Promise<Similarities & { page: string }> {
    const { findSimilarities } = await import('../outputs/similarity/find-similarities.ts');
    const { createDolosComparer } = await import('../outputs/similarity/dolos.ts');
    const { renderSimilarityPage } = await import('../outputs/pages/similarity-page.ts');
    const similarities = await findSimilarities(
      this,
      compare ?? (await createDolosComparer()),
      minSimilarity,
    );
    const page = this.write(
      'similar.html',
      renderSimilarityPage(this.rules().title, similarities, minSimilarity),
    );
    return { ...similarities, page };
  }

  private async compareWith(before: Gradebook): Promise<GradeChange[]> {
    const now = await this.gradebook();
    const jobs = new Map<string, GradedJob>();
    const enrolled = new Set((await this.store.data.works()).map(({ job }) => job));
    for (const job of listChangedJobs(before, now))
      jobs.set(job, { ...(await this.readGradedJob(job)), isEnrolled: enrolled.has(job) });
    return listGradeChanges(before, now, (job) => jobs.get(job)!);
  }

  /**
   * Saves the baseline for `takeChanges`. It's kept until a run finishes, so an interrupted run is
   * still compared with the grades from before it started. Before the first run, the baseline is
   * null.
   */
  private async saveBaselineGrades(grades?: Gradebook): Promise<void> {
    const { data } = this.store;
    if ((await data.facts.get('grades before')) !== undefined) return;
    const before = grades ?? (this.cachedRules && (await this.gradebook()));
    await data.facts.set('grades before', before);
  }

  /** Uploads the submissions to the store, where workers on other hosts fetch them. */
  private async shareSubmissions(): Promise<void> {
    const { submissions, data } = this.store;
    if (!submissions) return;
    for (const tree of await submissions.listMissing(await data.listPendingTrees()))
      await submissions.put(tree, packTree(join(this.trees, tree)));
  }

  /** Removes the temporary directories of an interrupted import. */
  private clearUnfinished(): void {
    if (!existsSync(this.trees)) return;
    for (const name of readdirSync(this.trees)) {
      if (name.startsWith('.new-'))
        rmSync(join(this.trees, name), { recursive: true, force: true });
    }
  }
}

function toGradingRules({ exercises, goals = [], ...rules }: Assignment): GradingRules {
  const columns = exercises.map(({ exercise, points }) => {
    return { id: exercise.id, title: exercise.title, points };
  });
  const groupPoints = Object.fromEntries(
    exercises.map(({ exercise }) => [exercise.id, exercise.points]),
  );
  return { ...rules, goals, exercises: columns, groupPoints };
}
