import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Exercise } from '../exercises/index.ts';
import type { SandboxPolicy } from '../grader/index.ts';
import { courseVersion } from '../grader/index.ts';
import { type ChosenAttempt, chooseAttempt } from './adjustments/choose-attempt.ts';
import { commentLine, type GivenComment } from './adjustments/comment-line.ts';
import { commentOverall, type GivenOverallComment } from './adjustments/comment-overall.ts';
import { type Excusal, excuseLearner, listExcused } from './adjustments/excuse-learner.ts';
import { extendLearner, type GivenExtension, tellDeadline } from './adjustments/extend-learner.ts';
import { findLearnerRow } from './adjustments/find-learner-row.ts';
import { type HistoryEntry, readHistory } from './adjustments/history.ts';
import { type SetPointsOptions, setPoints } from './adjustments/set-points.ts';
import type { Answers } from './assignment/answers.ts';
import type { Assignment } from './assignment/assignment.ts';
import { checkSuites } from './assignment/check-suites.ts';
import { ClassInputError } from './assignment/class-input-error.ts';
import { isDifferentAssignment } from './assignment/is-different-assignment.ts';
import type { RosterLearner } from './assignment/roster-learner.ts';
import type { ClassPages } from './class-pages.ts';
import type { GroupMeaning } from './discovery/class-submissions.ts';
import { type Enrolled, enroll, type Found } from './enroll.ts';
import type { ExportOptions } from './export/export.ts';
import type { ExportResult } from './export/export-result.ts';
import type { ExportFormat } from './export/formats.ts';
import { serializeKnownNames } from './export/lms-table/known-names.ts';
import { type GradeChange, listChangedJobs, listGradeChanges } from './gradebook/changes.ts';
import type { JobInputs } from './gradebook/describe-job-change.ts';
import type { Gradebook } from './gradebook/gradebook.ts';
import type { GradingRules } from './gradebook/grading-rules.ts';
import { fetchTree } from './grading/fetch-tree.ts';
import { gradeJobs } from './grading/grade-jobs.ts';
import { isOwnerAlive } from './grading/owner.ts';
import { pollProgress } from './grading/poll-progress.ts';
import { packTree } from './intake/pack-tree.ts';
import { OpenedClass } from './opened-class.ts';
import type { ClassSetup } from './setup/class-setup.ts';
import type { CompareFiles } from './similarity/comparison.ts';
import { updateFingerprints } from './similarity/copies.ts';
import type { Similarities } from './similarity/find-similarities.ts';
import type { ClassStore } from './store/class-store.ts';
import type { ClassProgress } from './store/job-queue.ts';
import { hasClass, openStore, openStoreCopy, type StoreOptions } from './store/open-store.ts';
import type { ClassRequirements } from './workers/compatibility.ts';

/** How a class is graded. */
export interface GradeClassOptions {
  readonly lanes: number;
  readonly sandbox: SandboxPolicy;
  readonly progress?: (progress: ClassProgress) => void;
  readonly signal?: AbortSignal;
}

/** What a run of `class grade` adds to enrolling. */
export interface EnrollOptions {
  /** The class remembers it. */
  readonly setUp?: ClassSetup;
  /** Sees what was read, and throws to refuse it. */
  readonly check?: (found: Found) => Promise<void>;
}

/** A class that can be graded, changed by hand and shown. */
export class CourseClass extends OpenedClass {
  /** Opens a class's output folder, or begins one. */
  static async begin(
    out: string,
    catalog: readonly Exercise[],
    options?: StoreOptions,
  ): Promise<CourseClass> {
    return CourseClass.read(out, await openStore(out, options), catalog);
  }

  /**
   * Opens a copy of a class in which a regrade can be tried: its grades count for nothing until `class grade` runs without
   * preview. Throws ClassInputError where there is no class.
   */
  static async preview(
    out: string,
    catalog: readonly Exercise[],
    options?: StoreOptions,
  ): Promise<CourseClass> {
    requireClass(out);
    return CourseClass.read(out, await openStoreCopy(out, options), catalog);
  }

  /** Opens a class that was graded before. Throws ClassInputError where there is none. */
  static async open(
    out: string,
    catalog: readonly Exercise[],
    options?: StoreOptions,
  ): Promise<CourseClass> {
    requireClass(out);
    const course = await CourseClass.begin(out, catalog, options);
    if (course.known) return course;
    // Its first run was refused.
    await course.close();
    throw noClass(out);
  }

  private static async read(
    out: string,
    store: ClassStore,
    catalog: readonly Exercise[],
  ): Promise<CourseClass> {
    const rules = await store.data.getMetadata('rules');
    return new CourseClass(out, store, catalog, rules ? JSON.parse(rules) : null);
  }

  /**
   * Takes in what learners handed in; nothing is graded yet. `known` are paths in the folder that are no learner's. The class
   * remembers what `groups` says. Input that is refused changes nothing.
   */
  async enroll(
    dir: string,
    assignment: Assignment,
    roster: readonly RosterLearner[] | null,
    excludedPaths: readonly string[] = [],
    groups?: GroupMeaning,
    answers?: Answers,
    { setUp, check }: EnrollOptions = {},
  ): Promise<Enrolled> {
    await checkSuites(assignment, this.catalog);
    const { data } = this.store;
    this.clearUnfinished();
    const accept = async (found: Found) => {
      await check?.(found);
      const excused = listExcused(assignment, found.learners, roster);
      await this.rememberGrades();
      this.known = rulesOf({ ...assignment, excused });
      await data.setMetadata('rules', JSON.stringify(this.known));
      await data.setMetadata('names', serializeKnownNames(roster ?? []));
      if (groups) await data.setMetadata('groups', groups);
      if (setUp) await data.setMetadata('set-up', JSON.stringify(setUp));
    };
    const { catalog, trees } = this;
    const enrolled = await enroll(this.store, {
      ...{ dir, excludedPaths, roster, answers, assignment, catalog, trees, accept },
      groups: groups ?? (await this.groupMeaning()),
      timeZone: assignment.clockZone,
    });
    await this.shareSubmissions();
    await updateFingerprints(this);
    return enrolled;
  }

  /** Whether the class has another assignment than this one, whose grades `enroll` would replace. */
  hasAnother(assignment: Assignment): boolean {
    return this.known !== null && isDifferentAssignment(this.known, assignment);
  }

  /** Grades what is not graded yet, and again what could not be for our own trouble. */
  async grade({ exercises }: Assignment, options: GradeClassOptions): Promise<ClassProgress> {
    const { queue, data, submissions } = this.store;
    if (submissions) await this.tellDemand(options.sandbox);
    // Of a process on another computer only its lease tells, and a container can have our name.
    await queue.startRun(submissions ? () => true : isOwnerAlive);
    let { all, done } = await data.progress();
    options.progress?.({ all, done });
    const stop = submissions && pollProgress(data, options.progress ?? (() => {}), 'teacher');
    await gradeJobs({
      queue,
      exercises: new Map(exercises.map(({ exercise }) => [exercise.id, exercise])),
      trees: this.trees,
      concurrency: options.lanes,
      sandbox: options.sandbox,
      fetchTree: submissions && ((tree) => fetchTree(submissions, this.trees, tree)),
      shouldWait: submissions && (() => data.hasUnfinishedJobs()),
      // Counted here: to ask the store after each try would cost more with each learner.
      onSettled: (_, how) => {
        if (how === 'done' || how === 'aside') done += 1;
        if (!submissions) options.progress?.({ all, done });
      },
      signal: options.signal,
    }).finally(stop);
    return data.progress();
  }

  /** Whose grade is another than before this run, and why; null when there were none before. The next run begins a new list. */
  async takeChanges(): Promise<GradeChange[] | null> {
    const { data } = this.store;
    const before: Gradebook | null = JSON.parse(
      (await data.getMetadata('grades before')) || 'null',
    );
    const changes = before && (await this.compareWith(before));
    await data.setMetadata('grades before', '');
    return changes;
  }

  /** Sets points by hand, or takes that back; gives the learner's id. Throws ClassInputError for unknown names and for more points than there are. */
  override(given: SetPointsOptions): Promise<string> {
    return setPoints(this, given);
  }

  /** Excuses a learner, or takes that back; gives their id. Throws ClassInputError for an unknown name. */
  excuse(given: Excusal): Promise<string> {
    return excuseLearner(this, given);
  }

  /** Gives a learner more time, or takes that back; gives their id and deadline. Throws ClassInputError. */
  async extend(given: GivenExtension): Promise<{ id: string; deadline: string | null }> {
    const id = await extendLearner(this, given);
    return { id, deadline: tellDeadline(await findLearnerRow(this, id), this.rules()) };
  }

  /** Says which attempt of a learner counts; gives their id. Throws ClassInputError for one that is not there. */
  chooseAttempt(given: ChosenAttempt): Promise<string> {
    return chooseAttempt(this, given);
  }

  /** Comments all that a learner handed in; gives their id. Throws ClassInputError for an unknown name. */
  commentOverall(given: GivenOverallComment): Promise<string> {
    return commentOverall(this, given);
  }

  /** Who changed grades by hand, and when; of one learner or of all. Throws ClassInputError for an unknown name. */
  async history(learner?: string): Promise<HistoryEntry[]> {
    return readHistory(this, learner && (await findLearnerRow(this, learner)).learner.id);
  }

  /** Comments a line of a learner's file; gives that line. Throws ClassInputError where there is none. */
  comment(given: GivenComment): Promise<string> {
    return commentLine(this, given);
  }

  /** Writes the class's page and every learner's feedback; gives the page's path. */
  async report(madeMs?: number): Promise<string> {
    return new (await import('./class-pages.ts')).ClassPages(this).update(madeMs);
  }

  /** To be called before changes: `update` of the answer then writes only the pages that they concern. */
  async followPages(): Promise<ClassPages> {
    return (await import('./class-pages.ts')).ClassPages.follow(this);
  }

  /** The class in a form for elsewhere. Throws ClassInputError for what the form needs and was not given. */
  async exportAs(format: ExportFormat, options: ExportOptions): Promise<ExportResult> {
    return (await import('./export/export.ts')).exportClass(this, format, options);
  }

  /** Compares submissions, writes a page with the passages. Throws ClassInputError where the package for it is missing. */
  async similar(least: number, compare?: CompareFiles): Promise<Similarities & { page: string }> {
    const { findSimilarities } = await import('./similarity/find-similarities.ts');
    const { createDolosComparer } = await import('./similarity/dolos.ts');
    const { renderSimilarityPage } = await import('./pages/similarity-page.ts');
    const found = await findSimilarities(this, compare ?? (await createDolosComparer()), least);
    const page = this.write('similar.html', renderSimilarityPage(this.rules().title, found, least));
    return { ...found, page };
  }

  private async groupMeaning(): Promise<GroupMeaning | undefined> {
    return ((await this.store.data.getMetadata('groups')) as GroupMeaning | null) ?? undefined;
  }

  private async compareWith(before: Gradebook): Promise<GradeChange[]> {
    const now = await this.gradebook();
    const facts = new Map<string, JobInputs>();
    for (const job of listChangedJobs(before, now))
      facts.set(job, await this.store.data.getJobInputs(job));
    return listGradeChanges(before, now, (job) => facts.get(job)!);
  }

  /**
   * Kept until a run is finished: one that was stopped in the middle is compared with the grades before it began. Before the
   * first run there are none, which is kept as null.
   */
  private async rememberGrades(): Promise<void> {
    const { data } = this.store;
    if (await data.getMetadata('grades before')) return;
    const before = this.known && (await this.gradebook());
    await data.setMetadata('grades before', JSON.stringify(before));
  }

  /** Other computers look at it before they take part. */
  private async tellDemand(sandbox: SandboxPolicy): Promise<void> {
    const demand: ClassRequirements = { course: courseVersion, sandbox };
    await this.store.data.setMetadata('demand', JSON.stringify(demand));
  }

  /** Other computers get what they grade from the store. */
  private async shareSubmissions(): Promise<void> {
    const { submissions, data } = this.store;
    if (!submissions) return;
    for (const tree of await submissions.listMissing(await data.listPendingTrees()))
      await submissions.put(tree, packTree(join(this.trees, tree)));
  }

  /** What an interrupted intake left. */
  private clearUnfinished(): void {
    if (!existsSync(this.trees)) return;
    for (const name of readdirSync(this.trees))
      if (name.startsWith('.new-'))
        rmSync(join(this.trees, name), { recursive: true, force: true });
  }
}

function requireClass(out: string): void {
  if (!hasClass(out)) throw noClass(out);
}

function noClass(out: string): ClassInputError {
  return new ClassInputError(
    `${out} doesn't contain a graded class yet.`,
    `Grade one first: npx course class grade DIR --out ${out}`,
  );
}

function rulesOf({ exercises, ...rules }: Assignment): GradingRules {
  const columns = exercises.map(({ exercise, points }) => {
    return { id: exercise.id, title: exercise.title, points };
  });
  return { ...rules, exercises: columns };
}
