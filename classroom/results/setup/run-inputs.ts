import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Exercise } from '../../../exercises/index.ts';
import { createTempFolder, removeTempFolder } from '../../../platform/index.ts';
import { pluralize } from '../../../text/words.ts';
import type { Answers } from '../../inputs/assignment/answers.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { isAssignedProject } from '../../inputs/assignment/project.ts';
import { readRoster } from '../../inputs/assignment/roster.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { formatOutOption } from '../../inputs/common/out-option.ts';
import { shortenPath } from '../../inputs/common/shorten-path.ts';
import type { ClassSetup } from '../../store/class-setup.ts';
import { requireLegacyInputs } from '../../store/migration/unsaved-setup.ts';
import { type AssignmentFile, chooseAssignment, parseAssignmentFile } from './choose-assignment.ts';
import { applyTimeZone } from './download-times.ts';
import { addEncoding } from './file-encoding.ts';
import { findDownload } from './find-download.ts';
import { chooseRoster, describeInputFile, type RosterInput } from './input-files.ts';
import { checkOmittedExercises, omitNewerExercises } from './newer-exercises.ts';
import type { PreviousRun } from './previous-run.ts';
import { markRepeatedCells } from './repeated-cells.ts';
import { findRosterCopies, isSavedWhole } from './roster-copies.ts';
import type { RunRequest } from './run-request.ts';
import { readSavedRoster } from './saved-roster.ts';
import {
  downloadFolder,
  findSavedDownload,
  isFolder,
  openDownload,
  type SubmissionsLocation,
} from './submissions.ts';

/**
 * The submissions, the assignment and the roster of one run of `class grade`. Each comes from the
 * command line, or else from the previous run's saved setup. `read` sets the public fields.
 */
export class RunInputs {
  assignment!: Assignment;
  assignmentFile: AssignmentFile | undefined;
  submissions!: SubmissionsLocation;
  roster: RosterLearner[] | null = null;
  rosterFile: RosterInput | undefined;
  /** The unpacked files that repeat the roster. They're emptied once the input is accepted. */
  rosterCopies: readonly string[] = [];
  #omittedCount = 0;
  #tempFolder: string | undefined;
  /** While it's true, downloads are unpacked in a temporary folder, because the run may be rejected. */
  #mayLackAssignment: boolean;
  readonly #savedSetup: ClassSetup | undefined;

  constructor(
    private readonly request: RunRequest,
    private readonly catalog: readonly Exercise[],
    private readonly previous: PreviousRun | null,
    private readonly answers: Answers,
  ) {
    this.#savedSetup = previous?.inputs?.setup;
    this.#mayLackAssignment = !previous && !request.assignment;
    this.rosterFile = chooseRoster(request, this.#savedSetup);
  }

  /** Reads the files, and unpacks a downloaded archive. Throws ClassInputError. */
  async read(): Promise<void> {
    const answers = { given: this.request.answer, all: this.answers };
    const readAssignmentAndRoster = async () => {
      this.assignmentFile = chooseAssignment(
        this.request.assignment,
        this.submissions,
        this.previous,
        this.catalog,
        answers,
      );
      const parsed = parseAssignmentFile(this.assignmentFile, this.catalog);
      this.assignment = omitNewerExercises(parsed, this.assignmentFile, this.previous);
      checkOmittedExercises(this.assignment, this.assignmentFile, this.previous);
      this.#omittedCount = parsed.exercises.length - this.assignment.exercises.length;
      if (!this.rosterFile) return;
      const weeks = this.previous?.inputs ? [this.previous.inputs] : [];
      const file = addEncoding(this.rosterFile, weeks, answers);
      this.rosterFile = file;
      this.roster = file.trimmed
        ? await readSavedRoster({ ...this.previous!.inputs!, rules: this.assignment }, this.answers)
        : await readRoster(file, this.assignment, this.answers);
      this.roster = await markRepeatedCells(this.roster, {
        ...this.request,
        createdMs: this.previous?.inputs?.createdMs,
        rosterPath: file.path,
        assignment: this.assignment,
        answers: this.answers,
      });
    };
    await this.#findSubmissions();
    await readAssignmentAndRoster();
    // If the entries don't follow a platform's naming scheme, it takes the roster to tell a class
    // download from one student's archive.
    if (this.roster && !this.submissions.download) {
      await this.#findSubmissions();
      if (this.submissions.download) await readAssignmentAndRoster();
    }
    const { download } = this.submissions;
    const unpackRoot = this.#tempFolder ?? this.request.out;
    const folder = download && downloadFolder(unpackRoot, download.hash);
    if (folder) applyTimeZone(folder, this.assignment.clockZone ?? 'UTC');
    if (this.rosterFile && !isSavedWhole(this.rosterFile, this.#savedSetup))
      this.rosterCopies = findRosterCopies(this.rosterFile, this.roster!, unpackRoot);
    if (this.previous && !this.#savedSetup)
      requireLegacyInputs(this.previous, this.catalog, this.request.out, {
        roster: this.request.roster !== undefined,
        assignment: this.assignmentFile !== undefined || this.request.replace === true,
      });
  }

  /** Unpacks a download again, in the class's folder, now that the run won't be rejected for that. */
  async acceptAssignment(): Promise<void> {
    this.#mayLackAssignment = false;
    if (!this.#tempFolder || this.request.dryRun || this.request.preview) return;
    this.close();
    this.#tempFolder = undefined;
    await this.read();
  }

  /** Returns a phrase for each input. */
  describe(): string[] {
    const { path, dir, download } = this.submissions;
    const roster = this.rosterFile;
    const assignment = this.assignmentFile;
    const change = existsSync(path) ? undefined : 'gone';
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
    ];
    return parts.filter((part) => typeof part === 'string');
  }

  close(): void {
    if (this.#tempFolder) removeTempFolder(this.#tempFolder);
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
      !saved && (isFolder(path) ? await findDownload(path, this.excludedPaths, this.roster) : path);
    const opened = archive && (await openDownload(archive, out, () => this.#getUnpackRoot(), log));
    this.submissions = saved || { path, dir: path, ...opened };
  }

  #getUnpackRoot(): string {
    const { dryRun, preview, out } = this.request;
    if (!dryRun && !preview && !this.#mayLackAssignment) return out;
    this.#tempFolder ??= createTempFolder('course-download-');
    return this.#tempFolder;
  }

  /** Paths in the submissions folder that aren't submissions. */
  get excludedPaths(): string[] {
    const { out, assignment = this.#savedSetup?.assignment?.path } = this.request;
    const roster = this.rosterFile?.path ?? out;
    // This is also needed before the assignment has been read.
    const exercises = this.assignment?.exercises.map(({ exercise }) => exercise) ?? [];
    const packages = exercises
      .filter(isAssignedProject)
      .map(({ packagesDir }) => packagesDir)
      .filter((dir) => !existsSync(resolve(dir, 'run')));
    return [out, roster, ...this.rosterCopies, assignment ?? out, ...packages].map((path) =>
      resolve(path),
    );
  }
}
