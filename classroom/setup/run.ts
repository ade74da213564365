import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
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
import type { Findings } from '../discovery/findings.ts';
import { type Preview, previewClass } from '../discovery/preview.ts';
import { teamFolderSubject } from '../discovery/team-folders.ts';
import type { Enrolled, Found } from '../enroll.ts';
import type { StoreOptions } from '../store/open-store.ts';
import { decodeFile } from '../tables/encoding.ts';
import {
  keepFile,
  readBeside,
  readGivenBytes,
  readKept,
  shorten,
  tellFile,
  type UsedFile,
} from './files.ts';
import { findDownload } from './find-download.ts';
import { checkGroups, refuseLostWork, requireOldFiles } from './refusals.ts';
import { type Recalled, recall, type SetUp } from './set-up.ts';
import {
  downloadFolder,
  findKept,
  isFolder,
  openDownload,
  type Submissions,
} from './submissions.ts';

/** What `class grade` was told. What is absent, the class can remember. */
export interface RunRequest extends StoreOptions {
  readonly out: string;
  readonly submissions?: string | undefined;
  /** False: none, whatever the class remembers. */
  readonly roster?: string | false;
  readonly sheet?: string;
  readonly assignment?: string;
  readonly groups?: GroupMeaning;
  readonly answer?: StoredAnswers;
  /** Subjects of answers. */
  readonly forget?: readonly string[];
  readonly replace?: boolean;
  readonly dryRun?: boolean;
  readonly preview?: boolean;
}

type ReadRoster = (
  file: RosterFile,
  assignment: Assignment,
  answers: Answers,
) => Promise<RosterLearner[]>;

/** One run of `class grade`: what it works with. The class remembers that only when it has accepted the input. */
export class Run {
  assignment!: Assignment;
  #submissions!: Submissions;
  #assignmentFile: (UsedFile & { readonly isNamed: boolean }) | undefined;
  #roster: RosterLearner[] | null = null;
  #trialFolder: string | undefined;
  readonly #rosterFile: (UsedFile & { readonly sheet?: string | undefined }) | undefined;
  readonly #answers: Answers;
  readonly #before: SetUp | undefined;

  /** Throws ClassInputError. */
  static async prepare(
    request: RunRequest,
    catalog: readonly Exercise[],
    readRoster: ReadRoster,
  ): Promise<Run> {
    const recalled = await recall(request.out, request);
    const run = new Run(request, catalog, recalled);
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
    private readonly recalled: Recalled | null,
  ) {
    this.#before = recalled?.setUp ?? undefined;
    this.#rosterFile = chooseRoster(request, this.#before);
    const { answer = {}, forget = [] } = request;
    this.#answers = new Answers(this.#before?.answers).withChanges(answer, forget);
  }

  /** What it works with, in a line. */
  tell(): string {
    const { path, dir, download } = this.#submissions;
    const [roster, assignment] = [this.#rosterFile, this.#assignmentFile];
    const since = existsSync(path) ? undefined : 'gone';
    const groups = this.request.groups ?? this.recalled?.groups;
    const parts = [
      tellFile({ path: shorten(download?.path ?? path), since }),
      download && !this.#trialFolder && `unpacked in ${shorten(dir)}`,
      roster ? `roster ${tellFile(roster)}` : 'no roster',
      roster?.sheet !== undefined && `sheet "${roster.sheet}"`,
      assignment ? `assignment ${tellFile(assignment)}` : 'all course exercises',
      groups && `groups as ${groups}`,
      ...this.#answers.list().map((pair) => `answer "${pair.join('=')}"`),
    ];
    return `Using ${parts.filter(Boolean).join(', ')}.`;
  }

  /** Who would be graded with what; nothing is kept. Throws ClassInputError. */
  async preview(): Promise<Preview> {
    const { assignment, catalog, recalled } = this;
    const input = {
      dir: this.#submissions.dir,
      excludedPaths: this.#known,
      roster: this.#roster,
      answers: this.#answers,
      groups: this.request.groups ?? recalled?.groups,
      timeZone: assignment.clockZone,
      catalog,
    };
    return this.#checkOptions(await previewClass(input, assignment, recalled?.extensions));
  }

  /** Takes the submissions into the class, which remembers this set-up. Throws ClassInputError, and then changes nothing. */
  async enroll(course: CourseClass): Promise<Enrolled> {
    const check = async ({ findings, works }: Found) => {
      this.#checkOptions(findings);
      if (this.#canLoseWork())
        refuseLostWork(await course.store.book.works(), works, this.#tellHowToKeep());
    };
    const enrolled = await course.enroll(
      this.#submissions.dir,
      this.assignment,
      this.#roster,
      this.#known,
      this.request.groups,
      this.#answers,
      { setUp: this.#describe(), check },
    );
    return this.#checkOptions(enrolled);
  }

  /** Removes what was unpacked only for a dry run or a preview. */
  close(): void {
    if (this.#trialFolder) rmSync(this.#trialFolder, { recursive: true, force: true });
  }

  async #read(readRoster: ReadRoster): Promise<void> {
    const readRest = async () => {
      this.#assignmentFile = this.#chooseAssignment();
      this.assignment = this.#parse(this.#assignmentFile);
      const file = this.#rosterFile;
      this.#roster = file ? await readRoster(file, this.assignment, this.#answers) : null;
    };
    await this.#findSubmissions();
    await readRest();
    // Where no platform has named the entries, only the roster tells a download from a learner's archive.
    if (this.#roster && !this.#submissions.download) {
      await this.#findSubmissions();
      if (this.#submissions.download) await readRest();
    }
    if (this.recalled && !this.#before)
      requireOldFiles(this.recalled, this.catalog, this.request.out, {
        roster: this.request.roster !== undefined,
        assignment: this.#assignmentFile !== undefined || this.request.replace === true,
      });
  }

  async #findSubmissions(): Promise<void> {
    const { submissions: named, out, tell } = this.request;
    const path = named === undefined ? this.#before?.submissions : resolve(named);
    if (path === undefined)
      throw new ClassInputError(
        `${shorten(out)} has no saved location for the submissions yet.`,
        `Pass their folder or the download: npx course class grade submissions --out ${shorten(out)}`,
      );
    const kept = named === undefined && findKept(this.#before!);
    const archive =
      !kept && (isFolder(path) ? await findDownload(path, this.#known, this.#roster) : path);
    const opened = archive && (await openDownload(archive, out, () => this.#makeRoom(), tell));
    this.#submissions = kept || { path, dir: path, ...opened };
  }

  #makeRoom(): string {
    if (!this.request.dryRun && !this.request.preview) return this.request.out;
    this.#trialFolder ??= mkdtempSync(join(tmpdir(), 'course-download-'));
    return this.#trialFolder;
  }

  /** An `assignment.json` beside the submissions can be the learners' copy, so it replaces a named one only as another week's. */
  #chooseAssignment(): (UsedFile & { isNamed: boolean }) | undefined {
    const { assignment: path } = this.request;
    if (path) return { path, bytes: readGivenBytes(path, 'assignment'), isNamed: true };
    const kept = this.#before?.assignment;
    const beside = readBeside([this.#submissions.dir, this.#submissions.path]);
    const isNewWeek = () =>
      this.#isElsewhere() && isDifferentAssignment(this.recalled!.rules, this.#parse(beside));
    if (beside && (!kept?.isNamed || isNewWeek())) return { ...beside, isNamed: false };
    return kept ? { ...readKept(kept, 'assignment'), isNamed: kept.isNamed } : undefined;
  }

  #parse(file: UsedFile | undefined): Assignment {
    if (!file) return createDefaultAssignment(this.catalog);
    return parseAssignment(decodeFile(file.bytes, file.path), file.path, this.catalog);
  }

  /** Paths among the submissions that are no learner's. */
  get #known(): string[] {
    const { out, assignment = this.#before?.assignment?.path } = this.request;
    return [out, this.#rosterFile?.path ?? out, assignment ?? out].map((path) => resolve(path));
  }

  #checkOptions<T extends Findings>(findings: T): T {
    this.#answers.rejectUnused(new Answers(this.#before?.answers));
    const hasFolders = this.#answers.wasQueried(teamFolderSubject);
    const notes = hasFolders ? [] : checkGroups(this.request.groups, this.#roster, findings);
    return { ...findings, notes: [...findings.notes, ...notes] };
  }

  #isElsewhere(): boolean {
    return this.#before !== undefined && this.#before.submissions !== this.#submissions.path;
  }

  /** A teacher who changes a folder sees what goes. A newer download can lack work unseen, and another folder can be another week's. */
  #canLoseWork(): boolean {
    const { request, recalled } = this;
    if (!recalled || request.replace || request.preview) return false;
    if (isDifferentAssignment(recalled.rules, this.assignment)) return false;
    const isRemembered = !request.assignment && this.#assignmentFile?.isNamed === true;
    const isNewDownload = this.#submissions.download?.hash !== this.#before?.download?.hash;
    return isNewDownload || (this.#isElsewhere() && isRemembered);
  }

  #tellHowToKeep(): string {
    const { out, submissions, download } = this.#before ?? {};
    const old = download ? downloadFolder(out!, download.hash) : submissions;
    return `To keep it, copy it from ${old ? shorten(old) : 'the older download'} into ${shorten(this.#submissions.dir)}, and run the same command again.`;
  }

  #describe(): SetUp {
    const [roster, assignment] = [this.#rosterFile, this.#assignmentFile];
    return {
      out: this.request.out,
      submissions: this.#submissions.path,
      download: this.#submissions.download,
      roster: roster ? { ...keepFile(roster), sheet: roster.sheet } : null,
      assignment: assignment ? { ...keepFile(assignment), isNamed: assignment.isNamed } : null,
      answers: this.#answers.bySubject,
    };
  }
}

/** A remembered sheet holds only for the remembered file. */
function chooseRoster({ roster: path, sheet }: RunRequest, before: SetUp | undefined) {
  const kept = path === false ? undefined : before?.roster;
  if (path) {
    const keptSheet = kept?.path === resolve(path) ? kept.sheet : undefined;
    return { path, bytes: readGivenBytes(path, 'roster'), sheet: sheet ?? keptSheet };
  }
  if (kept) return { ...readKept(kept, 'roster'), sheet: sheet ?? kept.sheet };
  if (sheet === undefined) return undefined;
  throw new ClassInputError(
    '--sheet has no effect without a roster.',
    'Pass the workbook with --roster, or remove --sheet.',
  );
}
