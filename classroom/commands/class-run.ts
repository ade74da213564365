import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import { createTempFolder, removeTempFolder } from '../../platform/index.ts';
import { pluralize } from '../../text/words.ts';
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
import { isAssignedProject } from '../inputs/assignment/project.ts';
import { readRoster } from '../inputs/assignment/roster.ts';
import type { RosterLearner } from '../inputs/assignment/roster-learner.ts';
import { ClassInputError } from '../inputs/common/class-input-error.ts';
import { formatOutOption } from '../inputs/common/out-option.ts';
import { shortenPath } from '../inputs/common/shorten-path.ts';
import {
  clearEarlyRequests,
  describeMisplacedRequests,
  type ResolvedRequest,
  resolveEarlyRequests,
} from '../points/adjustments/early-requests.ts';
import type { Enrolled, EnrollmentData } from '../results/enroll.ts';
import {
  type AssignmentFile,
  chooseAssignment,
  parseAssignmentFile,
} from '../results/setup/choose-assignment.ts';
import { applyTimeZone } from '../results/setup/download-times.ts';
import { addEncoding } from '../results/setup/file-encoding.ts';
import { findDownload } from '../results/setup/find-download.ts';
import {
  chooseRoster,
  describeInputFile,
  type RosterInput,
  toSavedFile,
} from '../results/setup/input-files.ts';
import { assertNoLostWork } from '../results/setup/lost-work.ts';
import {
  assertNoAssignmentNamed,
  describeMissingAssignment,
} from '../results/setup/missing-assignment.ts';
import { checkOmittedExercises, omitNewerExercises } from '../results/setup/newer-exercises.ts';
import { loadPreviousRun, type PreviousRun } from '../results/setup/previous-run.ts';
import { markRepeatedCells } from '../results/setup/repeated-cells.ts';
import {
  askAboutRoster,
  assertNotRefilled,
  getAnswer,
  omitDeclinedRoster,
  omitFileAnswers,
  rejectSavedAnswers,
  resolveReusedFiles,
} from '../results/setup/reused-files.ts';
import {
  emptyRosterCopies,
  findRosterCopies,
  isSavedWhole,
} from '../results/setup/roster-copies.ts';
import { checkGroups, checkRosterPath } from '../results/setup/run-checks.ts';
import type { RunRequest } from '../results/setup/run-request.ts';
import { readSavedRoster } from '../results/setup/saved-roster.ts';
import {
  downloadFolder,
  findSavedDownload,
  isFolder,
  openDownload,
  type SubmissionsLocation,
} from '../results/setup/submissions.ts';
import { listTeamChanges } from '../results/setup/team-changes.ts';
import { trimRoster } from '../results/setup/trim-roster.ts';
import type { ClassSetup } from '../store/class-setup.ts';
import { requireLegacyInputs } from '../store/migration/unsaved-setup.ts';
import type { CourseClass } from './class.ts';

/**
 * The inputs for one run of `class grade`: the submissions, roster, assignment and the teacher's
 * answers. `prepare` takes each from the command line or else from the previous run's saved setup,
 * and unpacks a downloaded archive. Then call `preview` or `enroll`, and finally `close`. The setup
 * is only saved once `enroll` has accepted the input.
 */
export class ClassRun {
  assignment!: Assignment;
  #submissions!: SubmissionsLocation;
  #assignmentFile: AssignmentFile | undefined;
  #roster: RosterLearner[] | null = null;
  /** The unpacked files that repeat the roster. They're emptied once the input is accepted. */
  #rosterCopies: readonly string[] = [];
  #omittedCount = 0;
  #tempFolder: string | undefined;
  /** While it's true, downloads are unpacked in a temporary folder, because the run may be rejected. */
  #mayLackAssignment: boolean;
  /** How the roster's teams differ from the week's saved ones. */
  #teamChanges: readonly string[] = [];
  #authorAnswers: readonly AuthorAnswer[] = [];
  #rosterFile: RosterInput | undefined;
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
      await run.#read();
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
    this.#mayLackAssignment = !previous && !request.assignment;
    this.#rosterFile = chooseRoster(request, this.#savedSetup);
    this.#answers = new Answers(this.#savedSetup?.answers).withChanges(
      omitFileAnswers(request),
      request.forget ?? [],
    );
  }

  /** Whether the assignment comes from the same path as in the last run. */
  get reusesAssignmentFile(): boolean {
    return resolve(this.#assignmentFile?.path ?? '') === this.#savedSetup?.assignment?.path;
  }

  /** Summarizes the inputs in one line. */
  describe(): string {
    const { path, dir, download } = this.#submissions;
    const roster = this.#rosterFile;
    const assignment = this.#assignmentFile;
    const change = existsSync(path) ? undefined : 'gone';
    const groups = this.#groups;
    const parts = [
      describeInputFile({
        path: shortenPath(download?.path ?? path),
        change,
        declined: download?.declined,
      }),
      download && !this.#tempFolder && `unpacked in ${shortenPath(dir)}`,
      roster ? `roster ${describeInputFile(roster)}` : 'no roster',
      roster?.encoding && `read as ${roster.encoding.name}`,
      roster?.sheet !== undefined && `sheet "${roster.sheet}"`,
      assignment ? `assignment ${describeInputFile(assignment)}` : 'all course exercises',
      this.#omittedCount > 0 &&
        `without ${pluralize(this.#omittedCount, 'exercise')} added to the course since this class was first graded`,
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
      dir: this.#submissions.dir,
      excludedPaths: this.#excludedPaths,
      roster: this.#roster,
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
      const learners = (this.#roster ?? found.learners).map((one) => ({
        ...one,
        group: teams.get(one.id),
      }));
      if (!preview) {
        const entries = found.learners.flatMap(({ entry }) => entry ?? []);
        const hasTeams =
          new Set(entries).size < entries.length || learners.some(({ group }) => group);
        requests = resolveEarlyRequests(out, learners, this.assignment, {
          hasRoster: this.#roster !== null,
          hasTeams,
        });
        await this.#checkEarlierWork(found);
      }
      return this.#toSetup(found);
    };
    const enrolled = await course.enroll(
      this.#submissions.dir,
      this.assignment,
      this.#roster,
      this.#excludedPaths,
      this.request.groups,
      this.#answers,
      { check, relation: this.#relation, ...this.#authorOptions },
    );
    const applied: string[] = [];
    for (const { apply } of requests)
      applied.push(`Entered before grading for ${await apply(course)}.`);
    if (!preview) clearEarlyRequests(out);
    if (!preview) emptyRosterCopies(this.#rosterCopies);
    if (requests.length === 0)
      return addNotes(this.#checkOptions(enrolled), describeMisplacedRequests(out));
    // Read the class again, because an extension can settle a question.
    return addNotes(await this.enroll(course), applied);
  }

  /** Deletes anything that was only unpacked for a dry run or preview. */
  close(): void {
    if (this.#tempFolder) removeTempFolder(this.#tempFolder);
  }

  async #read(): Promise<void> {
    const answers = { given: this.request.answer, all: this.#answers };
    const readAssignmentAndRoster = async () => {
      this.#assignmentFile = chooseAssignment(
        this.request.assignment,
        this.#submissions,
        this.previous,
        this.catalog,
        answers,
      );
      const parsed = parseAssignmentFile(this.#assignmentFile, this.catalog);
      this.assignment = omitNewerExercises(parsed, this.#assignmentFile, this.previous);
      checkOmittedExercises(this.assignment, this.#assignmentFile, this.previous);
      this.#omittedCount = parsed.exercises.length - this.assignment.exercises.length;
      if (!this.#rosterFile) return;
      const weeks = this.previous?.inputs ? [this.previous.inputs] : [];
      const file = addEncoding(this.#rosterFile, weeks, answers);
      this.#rosterFile = file;
      this.#roster = file.trimmed
        ? await readSavedRoster(
            { ...this.previous!.inputs!, rules: this.assignment },
            this.#answers,
          )
        : await readRoster(file, this.assignment, this.#answers);
      this.#roster = await markRepeatedCells(this.#roster, {
        ...this.request,
        createdMs: this.previous?.inputs?.createdMs,
        rosterPath: file.path,
        assignment: this.assignment,
        answers: this.#answers,
      });
    };
    await this.#findSubmissions();
    await readAssignmentAndRoster();
    // If the entries don't follow a platform's naming scheme, it takes the roster to tell a class
    // download from one student's archive.
    if (this.#roster && !this.#submissions.download) {
      await this.#findSubmissions();
      if (this.#submissions.download) await readAssignmentAndRoster();
    }
    const { download } = this.#submissions;
    const unpackRoot = this.#tempFolder ?? this.request.out;
    const folder = download && downloadFolder(unpackRoot, download.hash);
    if (folder) applyTimeZone(folder, this.assignment.clockZone ?? 'UTC');
    if (this.#rosterFile && !isSavedWhole(this.#rosterFile, this.#savedSetup))
      this.#rosterCopies = findRosterCopies(this.#rosterFile, this.#roster!, unpackRoot);
    if (this.previous && !this.#savedSetup)
      requireLegacyInputs(this.previous, this.catalog, this.request.out, {
        roster: this.request.roster !== undefined,
        assignment: this.#assignmentFile !== undefined || this.request.replace === true,
      });
  }

  async #compareTeams(): Promise<void> {
    const { previous } = this;
    if (!previous || !this.#roster || isDifferentAssignment(previous.rules, this.assignment))
      return;
    this.#teamChanges = await listTeamChanges(previous, this.#roster, this.#answers, this.#groups);
  }

  /** Answers about authors are stored with their uploads, rather than with the other answers. */
  #takeAuthorAnswers(): void {
    const { request, previous } = this;
    const given = new Answers(omitFileAnswers(request)).list();
    const students = this.#roster ?? previous?.learners ?? [];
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
    const { request } = this;
    if (!this.#assignmentFile) assertNoAssignmentNamed((await this.#preview()).submitted);
    this.#mayLackAssignment = false;
    if (!this.#tempFolder || request.dryRun || request.preview) return;
    this.close();
    this.#tempFolder = undefined;
    await this.#read();
  }

  async #findSubmissions(): Promise<void> {
    const { submissions: requestedPath, out, log } = this.request;
    const path =
      requestedPath === undefined ? this.#savedSetup?.submissions : resolve(requestedPath);
    if (path === undefined)
      throw new ClassInputError(
        `${shortenPath(out)} has no saved location for the submissions yet.`,
        `Pass their folder or the download: npx course class grade submissions --assignment FILE ${formatOutOption(shortenPath(out))}`,
      );
    const saved =
      path === this.#savedSetup?.submissions &&
      (await findSavedDownload(this.#savedSetup, requestedPath !== undefined));
    const archive =
      !saved &&
      (isFolder(path) ? await findDownload(path, this.#excludedPaths, this.#roster) : path);
    const opened = archive && (await openDownload(archive, out, () => this.#getUnpackRoot(), log));
    this.#submissions = saved || { path, dir: path, ...opened };
  }

  #getUnpackRoot(): string {
    const { dryRun, preview, out } = this.request;
    if (!dryRun && !preview && !this.#mayLackAssignment) return out;
    this.#tempFolder ??= createTempFolder('course-download-');
    return this.#tempFolder;
  }

  /** Paths in the submissions folder that aren't submissions. */
  get #excludedPaths(): string[] {
    const { out, assignment = this.#savedSetup?.assignment?.path } = this.request;
    const roster = this.#rosterFile?.path ?? out;
    // This is also needed before the assignment has been read.
    const exercises = this.assignment?.exercises.map(({ exercise }) => exercise) ?? [];
    const packages = exercises
      .filter(isAssignedProject)
      .map(({ packagesDir }) => packagesDir)
      .filter((dir) => !existsSync(resolve(dir, 'run')));
    return [out, roster, ...this.#rosterCopies, assignment ?? out, ...packages].map((path) =>
      resolve(path),
    );
  }

  /** Rejects `--answer` options that had no effect, and checks `--groups` against the roster. */
  #checkOptions<T extends Findings>(findings: T): T {
    this.#answers.rejectUnused(new Answers(this.#savedSetup?.answers));
    const hasFolders = this.#answers.wasQueried(teamFolderSubject);
    const notes = hasFolders ? [] : checkGroups(this.request.groups, this.#roster, findings);
    if (!this.#assignmentFile) notes.push(describeMissingAssignment(this.assignment));
    if (this.#previousRoster !== this.#savedSetup?.previousRoster)
      notes.push(
        "The roster's groups have changed. To go back, grade with `--answer roster=previous`.",
      );
    return addNotes(findings, [...notes, ...checkRosterPath(this.#rosterFile, this.request.out)]);
  }

  get #previousRoster(): ClassSetup['previousRoster'] {
    const { roster, previousRoster } = this.#savedSetup ?? {};
    return this.#teamChanges.length > 0 ? roster! : previousRoster;
  }

  #hasNewLocation(): boolean {
    return (
      this.#savedSetup !== undefined && this.#savedSetup.submissions !== this.#submissions.path
    );
  }

  /**
   * Throws ClassInputError if work could disappear unnoticed. A teacher who edits a folder sees what
   * they remove, but a newer download may silently lack work, and a folder may be another week's.
   */
  async #checkEarlierWork(found: EnrollmentData): Promise<void> {
    const { request, previous } = this;
    if (this.#relation === 'another')
      await assertNoLostWork(previous!, this.#submissions.dir, found);
    if (this.#relation === 'same' && previous?.inputs)
      await assertNotRefilled(previous.inputs, request, found.learners);
  }

  get #relation(): DownloadRelation {
    const { request, previous } = this;
    if (!previous || request.replace || isDifferentAssignment(previous.rules, this.assignment))
      return 'replacement';
    const isNewDownload = this.#submissions.download?.hash !== this.#savedSetup?.download?.hash;
    const isNewFolder = this.#hasNewLocation() && this.#assignmentFile?.isNamed === true;
    return isNewDownload || isNewFolder ? 'another' : 'same';
  }

  async #toSetup(found: EnrollmentData): Promise<ClassSetup> {
    const file = this.#rosterFile;
    const assignment = this.#assignmentFile;
    const roster =
      !file || isSavedWhole(file, this.#savedSetup)
        ? file
        : await trimRoster(file, this.#roster!, found, this.assignment, this.#answers);
    return {
      out: this.request.out,
      submissions: this.#submissions.path,
      download: this.#submissions.download,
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
