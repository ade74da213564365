import { resolve } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import type { GroupMeaning } from '../authors/attempts/class-submissions.ts';
import type { AuthorOptions } from '../authors/attempts/download-authors.ts';
import type { DownloadRelation } from '../authors/attempts/earlier-uploads.ts';
import { teamFolderSubject } from '../authors/attempts/team-folders.ts';
import { type AuthorAnswer, pickAuthorAnswers } from '../authors/authorship/author-answers.ts';
import type { Findings } from '../authors/read-class/findings.ts';
import { type Preview, previewClass } from '../authors/read-class/preview.ts';
import { rejectConflicts } from '../inputs/assignment/answer-syntax.ts';
import { Answers } from '../inputs/assignment/answers.ts';
import type { Assignment } from '../inputs/assignment/assignment.ts';
import { isDifferentAssignment } from '../inputs/assignment/is-different-assignment.ts';
import {
  clearEarlyRequests,
  describeMisplacedRequests,
  type ResolvedRequest,
  resolveEarlyRequests,
} from '../points/adjustments/early-requests.ts';
import type { Enrolled, EnrollmentData } from '../results/enroll.ts';
import { toSavedFile } from '../results/setup/input-files.ts';
import { assertNoLostWork } from '../results/setup/lost-work.ts';
import {
  assertNoAssignmentNamed,
  describeMissingAssignment,
} from '../results/setup/missing-assignment.ts';
import { loadPreviousRun, type PreviousRun } from '../results/setup/previous-run.ts';
import {
  askAboutRoster,
  assertNotRefilled,
  getAnswer,
  omitDeclinedRoster,
  omitFileAnswers,
  rejectSavedAnswers,
  resolveReusedFiles,
} from '../results/setup/reused-files.ts';
import { emptyRosterCopies, isSavedWhole } from '../results/setup/roster-copies.ts';
import { checkGroups, checkRosterPath } from '../results/setup/run-checks.ts';
import { RunInputs } from '../results/setup/run-inputs.ts';
import type { RunRequest } from '../results/setup/run-request.ts';
import { listTeamChanges } from '../results/setup/team-changes.ts';
import { trimRoster } from '../results/setup/trim-roster.ts';
import type { ClassSetup } from '../store/class-setup.ts';
import type { CourseClass } from './class.ts';

/**
 * One run of `class grade`. `prepare` reads its inputs and the teacher's answers. Then call
 * `preview` or `enroll`, and finally `close`. The setup is only saved once `enroll` has accepted
 * the input.
 */
export class ClassRun {
  /** How the roster's teams differ from the week's saved ones. */
  #teamChanges: readonly string[] = [];
  #authorAnswers: readonly AuthorAnswer[] = [];
  readonly #inputs: RunInputs;
  readonly #answers: Answers;
  readonly #savedSetup: ClassSetup | undefined;

  /** Combines the request with the saved setup and reads the inputs. Throws ClassInputError. */
  static async prepare(request: RunRequest, catalog: readonly Exercise[]): Promise<ClassRun> {
    rejectConflicts(new Answers(request.answer).list());
    const previous = await loadPreviousRun(request.out, request);
    if (!previous?.inputs) rejectSavedAnswers(request);
    const { inputs = null, doubt } = previous?.inputs
      ? await resolveReusedFiles(previous.inputs, request, catalog)
      : {};
    const run = new ClassRun(
      omitDeclinedRoster(request),
      catalog,
      previous && { ...previous, inputs },
    );
    try {
      await run.#inputs.read();
      run.#takeAuthorAnswers();
      if (!previous) await run.#startNewClass();
      await run.#compareTeams();
      const changes = getAnswer(request, 'roster') ? [] : run.#teamChanges;
      if (doubt || changes.length > 0) throw askAboutRoster(doubt, changes);
      return run;
    } catch (error) {
      run.close();
      throw error;
    }
  }

  private constructor(
    private readonly request: RunRequest,
    private readonly catalog: readonly Exercise[],
    private readonly previous: PreviousRun | null,
  ) {
    this.#savedSetup = previous?.inputs?.setup;
    this.#answers = new Answers(this.#savedSetup?.answers).withChanges(
      omitFileAnswers(request),
      request.forget ?? [],
    );
    this.#inputs = new RunInputs(request, catalog, previous, this.#answers);
  }

  get assignment(): Assignment {
    return this.#inputs.assignment;
  }

  /** Whether the assignment comes from the same path as in the last run. */
  get reusesAssignmentFile(): boolean {
    return resolve(this.#inputs.assignmentFile?.path ?? '') === this.#savedSetup?.assignment?.path;
  }

  /** Summarizes the inputs in one line. */
  describe(): string {
    const groups = this.#groups;
    const parts = [
      ...this.#inputs.describe(),
      groups && `groups as ${groups}`,
      ...[...this.#answers.list(), ...this.#authorAnswers].map(
        (pair) => `answer "${pair.join('=')}"`,
      ),
    ];
    return `Using ${parts.filter(Boolean).join(', ')}.`;
  }

  /**
   * Shows which files would be graded for each student, without saving anything. Throws
   * ClassInputError.
   */
  async preview(): Promise<Preview> {
    return this.#checkOptions(await this.#preview());
  }

  #preview(): Promise<Preview> {
    const { assignment, catalog, previous } = this;
    const input = {
      dir: this.#inputs.submissions.dir,
      excludedPaths: this.#inputs.excludedPaths,
      roster: this.#inputs.roster,
      answers: this.#answers,
      groups: this.#groups,
      ...this.#authorOptions,
      assignment,
      relation: this.#relation,
      catalog,
    };
    return previewClass(input, previous ?? undefined);
  }

  /**
   * Imports the submissions into the class and saves this setup. Changes nothing if it throws
   * ClassInputError.
   */
  async enroll(course: CourseClass): Promise<Enrolled> {
    const { out, preview } = this.request;
    let requests: ResolvedRequest[] = [];
    const check = async (found: EnrollmentData) => {
      this.#checkOptions(found.findings);
      // Only now is it known which of the roster's groups are teams.
      const teams = new Map(found.learners.map(({ id, group }) => [id, group]));
      const learners = (this.#inputs.roster ?? found.learners).map((one) => ({
        ...one,
        group: teams.get(one.id),
      }));
      if (!preview) {
        const entries = found.learners.flatMap(({ entry }) => entry ?? []);
        const hasTeams =
          new Set(entries).size < entries.length || learners.some(({ group }) => group);
        requests = resolveEarlyRequests(out, learners, this.assignment, {
          hasRoster: this.#inputs.roster !== null,
          hasTeams,
        });
        await this.#checkEarlierWork(found);
      }
      return this.#toSetup(found);
    };
    const enrolled = await course.enroll(
      this.#inputs.submissions.dir,
      this.assignment,
      this.#inputs.roster,
      this.#inputs.excludedPaths,
      this.request.groups,
      this.#answers,
      { check, relation: this.#relation, ...this.#authorOptions },
    );
    const applied: string[] = [];
    for (const { apply } of requests)
      applied.push(`Entered before grading for ${await apply(course)}.`);
    if (!preview) clearEarlyRequests(out);
    if (!preview) emptyRosterCopies(this.#inputs.rosterCopies);
    if (requests.length === 0)
      return addNotes(this.#checkOptions(enrolled), describeMisplacedRequests(out));
    // Read the class again, because an extension can settle a question.
    return addNotes(await this.enroll(course), applied);
  }

  /** Deletes anything that was only unpacked for a dry run or preview. */
  close(): void {
    this.#inputs.close();
  }

  async #compareTeams(): Promise<void> {
    const { previous } = this;
    if (!previous || !this.#inputs.roster || isDifferentAssignment(previous.rules, this.assignment))
      return;
    this.#teamChanges = await listTeamChanges(
      previous,
      this.#inputs.roster,
      this.#answers,
      this.#groups,
    );
  }

  /** Answers about authors are stored with their uploads, rather than with the other answers. */
  #takeAuthorAnswers(): void {
    const { request, previous } = this;
    const given = new Answers(omitFileAnswers(request)).list();
    const students = this.#inputs.roster ?? previous?.learners ?? [];
    this.#authorAnswers = pickAuthorAnswers(given, previous?.authors ?? [], students);
    for (const [subject] of this.#authorAnswers)
      this.#answers.withdraw(subject, new Answers(this.#savedSetup?.answers));
  }

  get #authorOptions(): Omit<AuthorOptions, 'groups'> {
    return { authorAnswers: this.#authorAnswers, rosterAnswer: getAnswer(this.request, 'roster') };
  }

  get #groups(): GroupMeaning | undefined {
    const { request, previous } = this;
    const isSameWeek = previous && !isDifferentAssignment(previous.rules, this.assignment);
    return request.groups ?? (isSameWeek ? previous.groups : undefined);
  }

  /** Catches a forgotten `--assignment`. */
  async #startNewClass(): Promise<void> {
    if (!this.#inputs.assignmentFile) assertNoAssignmentNamed((await this.#preview()).submitted);
    await this.#inputs.acceptAssignment();
  }

  /** Rejects `--answer` options that had no effect, and checks `--groups` against the roster. */
  #checkOptions<T extends Findings>(findings: T): T {
    this.#answers.rejectUnused(new Answers(this.#savedSetup?.answers));
    const hasFolders = this.#answers.wasQueried(teamFolderSubject);
    const notes = hasFolders ? [] : checkGroups(this.request.groups, this.#inputs.roster, findings);
    if (!this.#inputs.assignmentFile) notes.push(describeMissingAssignment(this.assignment));
    if (this.#previousRoster !== this.#savedSetup?.previousRoster)
      notes.push(
        "The roster's groups have changed. To go back, grade with `--answer roster=previous`.",
      );
    return addNotes(findings, [
      ...notes,
      ...checkRosterPath(this.#inputs.rosterFile, this.request.out),
    ]);
  }

  get #previousRoster(): ClassSetup['previousRoster'] {
    const { roster, previousRoster } = this.#savedSetup ?? {};
    return this.#teamChanges.length > 0 ? roster! : previousRoster;
  }

  #hasNewLocation(): boolean {
    return (
      this.#savedSetup !== undefined &&
      this.#savedSetup.submissions !== this.#inputs.submissions.path
    );
  }

  /**
   * Throws ClassInputError if work could disappear unnoticed. A teacher who edits a folder sees what
   * they remove, but a newer download may silently lack work, and a folder may be another week's.
   */
  async #checkEarlierWork(found: EnrollmentData): Promise<void> {
    const { request, previous } = this;
    if (this.#relation === 'another')
      await assertNoLostWork(previous!, this.#inputs.submissions.dir, found);
    if (this.#relation === 'same' && previous?.inputs)
      await assertNotRefilled(previous.inputs, request, found.learners);
  }

  get #relation(): DownloadRelation {
    const { request, previous } = this;
    if (!previous || request.replace || isDifferentAssignment(previous.rules, this.assignment))
      return 'replacement';
    const isNewDownload =
      this.#inputs.submissions.download?.hash !== this.#savedSetup?.download?.hash;
    const isNewFolder = this.#hasNewLocation() && this.#inputs.assignmentFile?.isNamed === true;
    return isNewDownload || isNewFolder ? 'another' : 'same';
  }

  async #toSetup(found: EnrollmentData): Promise<ClassSetup> {
    const file = this.#inputs.rosterFile;
    const assignment = this.#inputs.assignmentFile;
    const roster =
      !file || isSavedWhole(file, this.#savedSetup)
        ? file
        : await trimRoster(file, this.#inputs.roster!, found, this.assignment, this.#answers);
    return {
      out: this.request.out,
      submissions: this.#inputs.submissions.path,
      download: this.#inputs.submissions.download,
      roster: roster ? { ...toSavedFile(roster), sheet: roster.sheet } : null,
      previousRoster: this.#previousRoster,
      assignment: assignment ? { ...toSavedFile(assignment), isNamed: assignment.isNamed } : null,
      answers: this.#answers.toStored(),
    };
  }
}

function addNotes<T extends Findings>(findings: T, notes: readonly string[]): T {
  return { ...findings, notes: [...findings.notes, ...notes] };
}
