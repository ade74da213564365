import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import { pluralize } from '../../text/words.ts';
import { Answers, type StoredAnswers } from '../assignment/answers.ts';
import {
  type Assignment,
  createDefaultAssignment,
  parseAssignment,
} from '../assignment/assignment.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import { isDifferentAssignment } from '../assignment/is-different-assignment.ts';
import type { RosterLearner } from '../assignment/roster-learner.ts';
import type { RosterFile } from '../assignment/roster-sheet.ts';
import type { CourseClass } from '../class.ts';
import type { GroupMeaning } from '../discovery/class-submissions.ts';
import type { DownloadRelation } from '../discovery/earlier-uploads.ts';
import type { Findings } from '../discovery/findings.ts';
import { type Preview, previewClass } from '../discovery/preview.ts';
import { teamFolderSubject } from '../discovery/team-folders.ts';
import type { Enrolled, EnrollmentData } from '../enroll.ts';
import type { StoreOptions } from '../store/open-store.ts';
import { decodeFile } from '../tables/encoding.ts';
import { type ClassSetup, loadPreviousRun, type PreviousRun } from './class-setup.ts';
import { assertNoCopiedWork } from './copied-work.ts';
import { applyTimeZone } from './download-times.ts';
import { findDownload } from './find-download.ts';
import {
  chooseRoster,
  describeInputFile,
  findAssignmentFile,
  type InputFile,
  readInputBytes,
  readSavedFile,
  shortenPath,
  toSavedFile,
} from './input-files.ts';
import { omitNewerExercises } from './newer-exercises.ts';
import { assertNoLostWork, checkGroups, requireLegacyInputs } from './run-checks.ts';
import {
  downloadFolder,
  findSavedDownload,
  isFolder,
  openDownload,
  type SubmissionsLocation,
} from './submissions.ts';

/** The options of `class grade`. Omitted ones fall back to the class's saved setup. */
export interface RunRequest extends StoreOptions {
  readonly out: string;
  readonly submissions?: string | undefined;
  /** `false` means no roster, even if the class has a saved one. */
  readonly roster?: string | false;
  readonly sheet?: string;
  readonly assignment?: string;
  readonly groups?: GroupMeaning;
  readonly answer?: StoredAnswers;
  /** The subjects of saved answers to discard. */
  readonly forget?: readonly string[];
  readonly replace?: boolean;
  /** Uses the download that the class has unpacked, even if its file was overwritten since. */
  readonly keepsDownload?: boolean;
  readonly dryRun?: boolean;
  readonly preview?: boolean;
}

type ReadRoster = (
  file: RosterFile,
  assignment: Assignment,
  answers: Answers,
) => Promise<RosterLearner[]>;

/**
 * The inputs for one run of `class grade`: the submissions, roster, assignment and the teacher's
 * answers. `prepare` takes each from the command line or else from the previous run's saved setup,
 * and unpacks a downloaded archive. Then call `preview` or `enroll`, and finally `close`. The setup
 * is only saved once `enroll` has accepted the input.
 */
export class ClassRun {
  assignment!: Assignment;
  #submissions!: SubmissionsLocation;
  #assignmentFile: (InputFile & { readonly isNamed: boolean }) | undefined;
  #roster: RosterLearner[] | null = null;
  #omittedCount = 0;
  #tempFolder: string | undefined;
  readonly #rosterFile: (InputFile & { readonly sheet?: string | undefined }) | undefined;
  readonly #answers: Answers;
  readonly #savedSetup: ClassSetup | undefined;

  /** Combines the request with the saved setup and reads the inputs. Throws ClassInputError. */
  static async prepare(
    request: RunRequest,
    catalog: readonly Exercise[],
    readRoster: ReadRoster,
  ): Promise<ClassRun> {
    const previous = await loadPreviousRun(request.out, request);
    const run = new ClassRun(request, catalog, previous);
    try {
      await run.#read(readRoster);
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
    this.#savedSetup = previous?.setup ?? undefined;
    this.#rosterFile = chooseRoster(request, this.#savedSetup);
    const { answer = {}, forget = [] } = request;
    this.#answers = new Answers(this.#savedSetup?.answers).withChanges(answer, forget);
  }

  /** Summarizes the inputs in one line. */
  describe(): string {
    const { path, dir, download } = this.#submissions;
    const [roster, assignment] = [this.#rosterFile, this.#assignmentFile];
    const change = existsSync(path) ? undefined : 'gone';
    const groups = this.request.groups ?? this.previous?.groups;
    const parts = [
      describeInputFile({ path: shortenPath(download?.path ?? path), change }),
      download && !this.#tempFolder && `unpacked in ${shortenPath(dir)}`,
      roster ? `roster ${describeInputFile(roster)}` : 'no roster',
      roster?.sheet !== undefined && `sheet "${roster.sheet}"`,
      assignment ? `assignment ${describeInputFile(assignment)}` : 'all course exercises',
      this.#omittedCount > 0 &&
        `without ${pluralize(this.#omittedCount, 'exercise')} added to the course since this class was first graded`,
      groups && `groups as ${groups}`,
      ...this.#answers.list().map((pair) => `answer "${pair.join('=')}"`),
    ];
    return `Using ${parts.filter(Boolean).join(', ')}.`;
  }

  /**
   * Shows which files would be graded for each student, without saving anything. Throws
   * ClassInputError.
   */
  async preview(): Promise<Preview> {
    const { assignment, catalog, previous } = this;
    const input = {
      dir: this.#submissions.dir,
      excludedPaths: this.#excludedPaths,
      roster: this.#roster,
      answers: this.#answers,
      groups: this.request.groups ?? previous?.groups,
      timeZone: assignment.clockZone,
      assignment,
      relation: this.#relation,
      catalog,
    };
    return this.#checkOptions(await previewClass(input, previous ?? undefined));
  }

  /**
   * Imports the submissions into the class and saves this setup. Changes nothing if it throws
   * ClassInputError.
   */
  async enroll(course: CourseClass): Promise<Enrolled> {
    const check = async ({ findings, works, previousWorks }: EnrollmentData) => {
      this.#checkOptions(findings);
      if (this.#canLoseWork()) await this.#checkCopiedWork();
      if (this.#canLoseWork())
        assertNoLostWork(previousWorks, works, this.#describeHowToKeepWork());
    };
    const enrolled = await course.enroll(
      this.#submissions.dir,
      this.assignment,
      this.#roster,
      this.#excludedPaths,
      this.request.groups,
      this.#answers,
      { setup: this.#toSetup(), check, relation: this.#relation },
    );
    return this.#checkOptions(enrolled);
  }

  /** Deletes anything that was only unpacked for a dry run or preview. */
  close(): void {
    if (this.#tempFolder) rmSync(this.#tempFolder, { recursive: true, force: true });
  }

  async #read(readRoster: ReadRoster): Promise<void> {
    const readAssignmentAndRoster = async () => {
      this.#assignmentFile = this.#chooseAssignment();
      const parsed = this.#parse(this.#assignmentFile);
      this.assignment = omitNewerExercises(parsed, this.#assignmentFile, this.previous);
      this.#omittedCount = parsed.exercises.length - this.assignment.exercises.length;
      const file = this.#rosterFile;
      this.#roster = file ? await readRoster(file, this.assignment, this.#answers) : null;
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
    const folder = download && downloadFolder(this.#tempFolder ?? this.request.out, download.hash);
    if (folder) applyTimeZone(folder, this.assignment.clockZone ?? 'UTC');
    if (this.previous && !this.#savedSetup)
      requireLegacyInputs(this.previous, this.catalog, this.request.out, {
        roster: this.request.roster !== undefined,
        assignment: this.#assignmentFile !== undefined || this.request.replace === true,
      });
  }

  async #findSubmissions(): Promise<void> {
    const { submissions: requestedPath, out, log } = this.request;
    const path =
      requestedPath === undefined ? this.#savedSetup?.submissions : resolve(requestedPath);
    if (path === undefined)
      throw new ClassInputError(
        `${shortenPath(out)} has no saved location for the submissions yet.`,
        `Pass their folder or the download: npx course class grade submissions --out ${shortenPath(out)}`,
      );
    const saved =
      requestedPath === undefined &&
      findSavedDownload(this.#savedSetup!, this.request.keepsDownload);
    const archive =
      !saved &&
      (isFolder(path) ? await findDownload(path, this.#excludedPaths, this.#roster) : path);
    const opened = archive && (await openDownload(archive, out, () => this.#getUnpackRoot(), log));
    this.#submissions = saved || { path, dir: path, ...opened };
  }

  #getUnpackRoot(): string {
    if (!this.request.dryRun && !this.request.preview) return this.request.out;
    this.#tempFolder ??= mkdtempSync(join(tmpdir(), 'course-download-'));
    return this.#tempFolder;
  }

  /**
   * Picks the assignment file: the one passed now, or else an `assignment.json` next to the
   * submissions, or else the saved one. The adjacent file may be the students' copy, so it only
   * replaces one that the teacher passed explicitly (`isNamed`) if it's for another week.
   */
  #chooseAssignment(): (InputFile & { isNamed: boolean }) | undefined {
    const { assignment: path } = this.request;
    if (path) return { path, bytes: readInputBytes(path, 'assignment'), isNamed: true };
    const saved = this.#savedSetup?.assignment;
    const adjacent = findAssignmentFile([this.#submissions.dir, this.#submissions.path]);
    const isNewWeek = () =>
      this.#hasNewLocation() &&
      isDifferentAssignment(
        this.previous!.rules,
        omitNewerExercises(this.#parse(adjacent), adjacent, this.previous),
      );
    if (adjacent && (!saved?.isNamed || isNewWeek())) return { ...adjacent, isNamed: false };
    return saved ? { ...readSavedFile(saved, 'assignment'), isNamed: saved.isNamed } : undefined;
  }

  #parse(file: InputFile | undefined): Assignment {
    if (!file) return createDefaultAssignment(this.catalog);
    return parseAssignment(decodeFile(file.bytes, file.path), file.path, this.catalog);
  }

  /** Paths in the submissions folder that aren't submissions. */
  get #excludedPaths(): string[] {
    const { out, assignment = this.#savedSetup?.assignment?.path } = this.request;
    return [out, this.#rosterFile?.path ?? out, assignment ?? out].map((path) => resolve(path));
  }

  /** Rejects `--answer` options that had no effect, and checks `--groups` against the roster. */
  #checkOptions<T extends Findings>(findings: T): T {
    this.#answers.rejectUnused(new Answers(this.#savedSetup?.answers));
    const hasFolders = this.#answers.wasQueried(teamFolderSubject);
    const notes = hasFolders ? [] : checkGroups(this.request.groups, this.#roster, findings);
    return { ...findings, notes: [...findings.notes, ...notes] };
  }

  #hasNewLocation(): boolean {
    return (
      this.#savedSetup !== undefined && this.#savedSetup.submissions !== this.#submissions.path
    );
  }

  /**
   * Checks whether work could disappear unnoticed. A teacher who edits a folder sees what they
   * remove, but a newer download may silently lack work, and a different folder may be another
   * week's.
   */
  #canLoseWork(): boolean {
    return !this.request.preview && this.#relation === 'another';
  }

  async #checkCopiedWork(): Promise<void> {
    const { out, download } = this.#savedSetup ?? {};
    if (!out || !download) return;
    const old = { out, folder: downloadFolder(out, download.hash), archive: download.path };
    await assertNoCopiedWork(old, this.#submissions.dir, this.previous!.uploads.additions);
  }

  get #relation(): DownloadRelation {
    const { request, previous } = this;
    if (!previous || request.replace || isDifferentAssignment(previous.rules, this.assignment))
      return 'replacement';
    const isNewDownload = this.#submissions.download?.hash !== this.#savedSetup?.download?.hash;
    const isNewFolder = this.#hasNewLocation() && this.#assignmentFile?.isNamed === true;
    return isNewDownload || isNewFolder ? 'another' : 'same';
  }

  #describeHowToKeepWork(): string {
    const { out, submissions, download } = this.#savedSetup ?? {};
    const old = download ? downloadFolder(out!, download.hash) : submissions;
    return `To keep it, copy it from ${old ? shortenPath(old) : 'the older download'} into ${shortenPath(this.#submissions.dir)}, and run the same command again.`;
  }

  #toSetup(): ClassSetup {
    const [roster, assignment] = [this.#rosterFile, this.#assignmentFile];
    return {
      out: this.request.out,
      submissions: this.#submissions.path,
      download: this.#submissions.download,
      roster: roster ? { ...toSavedFile(roster), sheet: roster.sheet } : null,
      assignment: assignment ? { ...toSavedFile(assignment), isNamed: assignment.isNamed } : null,
      answers: this.#answers.bySubject,
    };
  }
}
