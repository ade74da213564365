import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { toolFolders } from '../../grader/index.ts';
import { decodeText, escapeControlChars } from '../../text/index.ts';
import { isAssignmentText } from '../assignment/assignment.ts';
import { parseDateTime } from '../assignment/parse-date-time.ts';
import { classifyPath, isInIgnoredFolder, toImportablePath } from './classify-path.ts';
import type { CommitHistory } from './commit-history.ts';
import { getFileKind } from './entry.ts';
import { type GoalReport, parseGoalReport, removeGoalReport } from './goal-report.ts';
import { hashBytes, hashTree } from './hash-tree.ts';
import { intakeLimits } from './intake-limits.ts';
import { IntakeProblem } from './intake-problem.ts';
import { OverlookedFiles } from './overlooked-files.ts';
import { parseRecordedScores, type RecordedScore } from './recorded-scores.ts';
import { containsCode, decodeIfText, isIrrelevantPath, type SideFile } from './side-file.ts';
import { findCreatedText, handInFileName, parseSignature } from './signature.ts';
import type { SourcedTime } from './sourced-time.ts';

const maxRemarkLength = 300;
const maxNames = 50;
/** Sakai adds these files to every submission. */
const platformTexts = /(?:^|\/)(?:comments\.txt|feedbackText\.html|[^/]*_submissionText\.html)$/;

/** The interface through which folder, archive and git readers pass on the files they find. */
export type FileSink = Pick<
  FileCollector,
  'offer' | 'add' | 'skip' | 'recordBranch' | 'recordCommit' | 'history'
>;

/**
 * When a file was committed. If it has been modified since, this is the time of the version in
 * HEAD.
 */
export interface FileCommit {
  readonly time: SourcedTime;
  readonly isModified: boolean;
}

/** A git branch that has, or may have, TypeScript files besides the graded ones. */
export interface Branch {
  /** For example, `origin/week-1`, or `HEAD` for a commit that wasn't checked out. */
  readonly name: string;
  /** The text of those files, by path. Null if the branch can't be read. */
  readonly texts: ReadonlyMap<string, string> | null;
}

/** An archive found inside a submission, saved to be opened later. */
export interface NestedArchive {
  /** Its path in the submission. */
  readonly name: string;
  /** Its temporary location on disk. */
  readonly path: string;
}

/**
 * Collects the files in one student's submission, which is untrusted. A reader first calls `offer`
 * with a file's name and size, and only reads it and calls `add` if it's accepted, so that limits
 * apply before anything is unpacked.
 *
 * TypeScript files are stored in a directory, and nested archives are saved for later. Other files
 * are only listed by name, or kept as "side files": text that isn't graded but might mention
 * something such as an extension.
 */
export class FileCollector {
  /** A message for each skipped file, with the reason. */
  readonly remarks: string[] = [];
  /**
   * The original names of skipped items that might contain work: TypeScript files, archives,
   * folders and links.
   */
  readonly skippedFiles: string[] = [];
  /** The names of files that can't be graded, such as an essay or an image. */
  readonly ungradable: string[] = [];
  /** The names of the remaining files: notes and standard workspace files. */
  readonly notes: string[] = [];
  /** The ungraded and hidden files, with their text. Excludes files that can't affect a grade. */
  readonly sideFiles: SideFile[] = [];
  readonly branches: Branch[] = [];
  /** The author names from the hand-in.txt files that `course hand-in` writes. */
  readonly signatures = new Set<string>();
  /** When each hand-in.txt was written, in epoch ms, by path. */
  readonly handIns = new Map<string, number>();
  /** What the hand-in.txt files say about goals. */
  readonly goalReports: GoalReport[] = [];
  /** The scores in each hand-in.txt, by its folder, which is empty or ends in a slash. */
  readonly scoresByFolder = new Map<string, ReadonlyMap<string, RecordedScore>>();
  /** The modification times of stored and inspected files, by path. */
  readonly times = new Map<string, SourcedTime>();
  /** The commits of the stored files that are in a git repository, by path. */
  readonly commits = new Map<string, FileCommit>();
  /**
   * The names of the archives that wrap all the files, each followed by `/`. Not included in the
   * file paths.
   */
  archivePrefix = '';
  /** The number of items found, not counting system files such as `.DS_Store`. */
  count = 0;
  private archives: NestedArchive[] = [];
  private readonly hashes = new Map<string, string>();
  private readonly contents = new Map<string, Buffer>();
  private readonly overlooked = new OverlookedFiles();
  private readonly pathsByLowerCase = new Map<string, string>();
  /** The names of files that are only read for their text. */
  private readonly textOnly = new Set<string>();
  private sideFileBytes = 0;
  private entryCount = 0;
  private archiveCount = 0;

  /**
   * `dir` must be new and empty, or null to hash the files without writing them. `archiveDir` is
   * created if an archive is found. `imported` is what `findOverlookedImports` returned in an
   * earlier pass.
   */
  constructor(
    private readonly dir: string | null,
    private readonly archiveDir: string,
    readonly imported: ReadonlySet<string> = new Set(),
    readonly history?: CommitHistory,
  ) {}

  /** Returns a sink that prefixes every name with `folder`. */
  withPrefix(folder: string): FileSink {
    if (folder === '') return this;
    return {
      offer: (name, bytes) => this.offer(`${folder}/${name}`, bytes),
      add: (path, content, time) => this.add(path, content, time),
      skip: (name, reason) => this.skip(`${folder}/${name}`, reason),
      recordBranch: (branch) => this.recordBranch(branch),
      recordCommit: (path, commit) => this.recordCommit(path, commit),
      history: this.history,
    };
  }

  /** Returns the archives found since the last call. */
  takeArchives(): NestedArchive[] {
    const { archives } = this;
    this.archives = [];
    return archives;
  }

  /** The sorted paths of the stored files. */
  get paths(): string[] {
    return [...this.hashes.keys()].sort();
  }

  /** Returns the SHA-256 hash of a stored file. */
  getHash(path: string): string {
    return this.hashes.get(path)!;
  }

  /** A combined hash of all stored files and their paths. */
  get treeHash(): string {
    return hashTree(this.hashes);
  }

  /** Returns the files that weren't stored because of their names, although others import them. */
  findOverlookedImports(): ReadonlySet<string> {
    return this.overlooked.findImported(this.contents);
  }

  /**
   * Decides whether a file should be read. Returns the path to pass to `add`, or null to skip it.
   * `bytes` is the size that the source claims. Throws IntakeProblem if there are too many entries.
   */
  offer(name: string, bytes: number): string | null {
    if (!isInIgnoredFolder(name)) this.entryCount += 1;
    if (this.entryCount > intakeLimits.entries)
      throw new IntakeProblem(`it contains more than ${intakeLimits.entries} files and folders`);
    const path = toImportablePath(name);
    const isImported = path !== null && this.imported.has(path);
    const classification = isImported ? { keep: path } : classifyPath(name);
    if (path !== null && !('keep' in classification)) {
      this.count += 1;
      this.recordName(name, bytes);
      this.offerSideFile(name, bytes);
      return this.overlooked.offer(name, path, bytes) ? name : null;
    }
    if ('category' in classification && classification.category === 'system')
      return this.offerSideFile(name, bytes);
    this.count += 1;
    if ('category' in classification)
      return (
        this.recordName(name, bytes, classification.category) ?? this.offerSideFile(name, bytes)
      );
    if ('inspect' in classification) {
      // Text files are inspected for misnamed code. Stop once the list of notes is full, because
      // that many files suggests a folder of data.
      const shouldInspect =
        bytes <= intakeLimits.fileBytes &&
        (this.notes.length < maxNames || name.endsWith(handInFileName));
      return shouldInspect
        ? classification.inspect
        : (this.recordName(name, bytes) ?? this.offerSideFile(name, bytes));
    }
    const rejection =
      'reject' in classification
        ? classification.reject
        : this.getRejection(classification.keep, bytes);
    if (rejection === null && 'keep' in classification) return classification.keep;
    this.skip(name, rejection!);
    return null;
  }

  /** Stores or inspects a file that `offer` accepted. Returns true if it was stored. */
  add(path: string, content: Buffer, time: SourcedTime | null = null): boolean {
    if (this.overlooked.add(path, content)) return false;
    const kind = getFileKind(path);
    if (kind === 'unknown') this.addSideFile(path, content);
    if (this.textOnly.has(path)) return false;
    if (time) this.times.set(path, time);
    if (kind === 'unknown') {
      const signature = parseSignature(path, content);
      if (signature && this.signatures.size < maxNames) this.signatures.add(signature);
      let text = content.toString('latin1');
      if (path.split('/').at(-1) === handInFileName) {
        this.recordHandIn(path, content, time);
        this.recordGoals(parseGoalReport(text), signature);
        text = removeGoalReport(text);
      }
      if (containsCode(text)) this.skip(path, /^```/m.test(text) ? fenceAdvice : nameAdvice);
      else this.recordName(path, content.length);
      return false;
    }
    if (kind !== 'typescript') {
      this.saveArchive(path, content);
      return true;
    }
    if (content.length > intakeLimits.fileBytes) {
      this.skip(path, formatTooLarge(content.length));
      return false;
    }
    if (this.dir !== null) {
      const target = join(this.dir, path);
      mkdirSync(dirname(target), { recursive: true });
      writeFileSync(target, content, { flag: 'wx' });
    }
    this.contents.set(path, content);
    this.hashes.set(path, hashBytes(content));
    this.pathsByLowerCase.set(path.toLowerCase(), path);
    return true;
  }

  /**
   * Records that an item was skipped. The name comes from the student, so it's sanitized for the
   * message.
   */
  skip(name: string, reason: string): void {
    this.count += 1;
    if (isInIgnoredFolder(name)) return;
    const classification = classifyPath(name);
    if (!('category' in classification) && this.skippedFiles.length < intakeLimits.files)
      this.skippedFiles.push(name);
    if (this.remarks.length < intakeLimits.remarks)
      this.remarks.push(
        escapeControlChars(`${JSON.stringify(name)} was left out: ${reason}`, maxRemarkLength),
      );
  }

  recordBranch(branch: Branch): void {
    this.branches.push(branch);
  }

  recordCommit(path: string, commit: FileCommit): void {
    this.commits.set(path, commit);
  }

  private recordHandIn(path: string, content: Buffer, time: SourcedTime | null): void {
    if (this.scoresByFolder.size < maxNames)
      this.scoresByFolder.set(
        path.slice(0, -handInFileName.length),
        parseRecordedScores(decodeText(content)),
      );
    try {
      this.handIns.set(path, parseDateTime(findCreatedText(content) ?? '', path));
    } catch {
      // The note is in another language, or its zone is ambiguous.
      if (time?.source === 'archive') this.handIns.set(path, time.ms);
    }
  }

  private recordGoals(report: GoalReport | null, from: string | undefined): void {
    if (report && this.goalReports.length < intakeLimits.archives)
      this.goalReports.push({ ...report, from });
  }

  private recordName(
    name: string,
    bytes: number,
    kind: 'note' | 'other' | 'system' = 'note',
  ): null {
    const names = kind === 'other' ? this.ungradable : this.notes;
    const isEmptyPlatformFile = bytes === 0 && platformTexts.test(name);
    // A tool's folder is listed as a whole, so that `node_modules/a/watch.js` can't suggest work.
    const parts = name.split('/');
    const end = parts.findIndex((part) => toolFolders.has(part)) + 1;
    const listed = end > 0 ? parts.slice(0, end).join('/') : name;
    if (names.length < maxNames && !isEmptyPlatformFile && !names.includes(listed))
      names.push(listed);
    return null;
  }

  /** Accepts an ungraded file for its text, as long as the total size of such texts stays small. */
  private offerSideFile(name: string, bytes: number): string | null {
    if (
      bytes === 0 ||
      isIrrelevantPath(name) ||
      name.endsWith('/') ||
      this.sideFiles.length >= maxNames
    )
      return null;
    if (getFileKind(name) !== 'unknown' || this.sideFileBytes + bytes > intakeLimits.fileBytes) {
      this.sideFiles.push({ name, text: null });
      return null;
    }
    this.textOnly.add(name);
    return name;
  }

  private addSideFile(name: string, content: Buffer): void {
    if (content.length === 0 || isIrrelevantPath(name) || this.sideFiles.length >= maxNames) return;
    const text =
      this.sideFileBytes + content.length > intakeLimits.fileBytes ? null : decodeIfText(content);
    if (text !== null && isAssignmentText(text)) return;
    if (text !== null) this.sideFileBytes += content.length;
    this.sideFiles.push({ name, text });
  }

  private saveArchive(name: string, content: Buffer): void {
    mkdirSync(this.archiveDir, { recursive: true });
    this.archiveCount += 1;
    const path = join(this.archiveDir, String(this.archiveCount));
    writeFileSync(path, content, { flag: 'wx' });
    this.archives.push({ name, path });
  }

  private getRejection(path: string, bytes: number): string | null {
    if (getFileKind(path) !== 'typescript') {
      if (this.archiveCount >= intakeLimits.archives)
        return `there are more than ${intakeLimits.archives} archives`;
      return bytes > intakeLimits.archiveBytes
        ? formatTooLarge(bytes, intakeLimits.archiveBytes)
        : null;
    }
    if (bytes > intakeLimits.fileBytes) return formatTooLarge(bytes);
    if (this.hashes.size >= intakeLimits.files)
      return `there are more than ${intakeLimits.files} TypeScript files`;
    const conflict = this.findConflict(path);
    return conflict === undefined ? null : `${JSON.stringify(conflict)} has the same name`;
  }

  /**
   * Finds a stored path that conflicts with `path` on a case-insensitive file system, or where one
   * would be a parent directory of the other.
   */
  private findConflict(path: string): string | undefined {
    const parts = path.toLowerCase().split('/');
    const ancestors = parts.map((_, i) => parts.slice(0, i + 1).join('/'));
    const prefix = `${path.toLowerCase()}/`;
    for (const ancestor of ancestors)
      if (this.pathsByLowerCase.has(ancestor)) return this.pathsByLowerCase.get(ancestor);
    return [...this.pathsByLowerCase.keys()].find((existing) => existing.startsWith(prefix));
  }
}

const nameAdvice =
  'it has exports, but its name doesn\'t end in ".ts". If it\'s TypeScript, rename it';

const fenceAdvice = `${nameAdvice} and remove the lines that start with \`\`\``;

function formatTooLarge(bytes: number, maxBytes: number = intakeLimits.fileBytes): string {
  return `it's ${bytes} bytes, over the limit of ${maxBytes}`;
}
