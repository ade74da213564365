import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { projectDir, toolFolders } from '../../../grader/index.ts';
import { escapeControlChars } from '../../../text/index.ts';
import { isAssignmentText } from '../../inputs/assignment/assignment.ts';
import {
  classifyPath,
  isInIgnoredFolder,
  toImportablePath,
  validatePath,
} from './classify-path.ts';
import type { CommitHistory } from './commit-history.ts';
import { getFileKind } from './entry.ts';
import { removeGoalReport } from './goal-report.ts';
import { intakeLimits } from './intake-limits.ts';
import { IntakeProblem } from './intake-problem.ts';
import { Inventory } from './inventory.ts';
import { OverlookedFiles } from './overlooked-files.ts';
import { isBinary } from './project-files.ts';
import type { ProjectLocator, ProjectPlace } from './project-locator.ts';
import { recordHandIn } from './record-hand-in.ts';
import { toSideFile } from './search-code-pages.ts';
import { containsCode, isIrrelevantPath } from './side-file.ts';
import { handInFileName } from './signature.ts';
import type { SourcedTime } from './sourced-time.ts';

const maxRemarkLength = 300;
/** Sakai adds these files to every submission. */
const platformTexts = /(?:^|\/)(?:comments\.txt|feedbackText\.html|[^/]*_submissionText\.html)$/;

/** The interface through which folder, archive and git readers pass on the files they find. */
export type FileSink = Pick<FileCollector, 'offer' | 'add' | 'skip' | 'inventory' | 'history'>;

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
 * TypeScript files and those of a final project are held in memory, and nested archives are saved
 * for later. Other files are only listed by name, or kept as "side files": text that isn't graded
 * but might mention something such as an extension.
 */
export class FileCollector {
  readonly inventory: Inventory = new Inventory();
  /** The TypeScript files to store, by path. */
  readonly contents: Map<string, Buffer> = new Map();
  /** The number of items found, not counting system files such as `.DS_Store`. */
  count = 0;
  private archives: NestedArchive[] = [];
  private readonly overlooked = new OverlookedFiles();
  private readonly pathsByLowerCase = new Map<string, string>();
  /** The names of files that are only read for their text. */
  private readonly textOnly = new Set<string>();
  /** The original names of the project's files, by path. */
  private readonly projectPaths = new Map<string, string>();
  private sideFileBytes = 0;
  private entryCount = 0;
  private archiveCount = 0;

  /**
   * `archiveDir` is created if an archive is found. `imported` is what `findOverlookedImports`
   * returned in an earlier pass. Pass `project` to collect a final project too.
   */
  constructor(
    private readonly archiveDir: string,
    private readonly imported: ReadonlySet<string> = new Set(),
    readonly history?: CommitHistory,
    private readonly project?: ProjectLocator,
  ) {}

  /** Returns a sink that prefixes every name with `folder`. */
  withPrefix(folder: string): FileSink {
    if (folder === '') return this;
    return {
      offer: (name, bytes) => this.offer(`${folder}/${name}`, bytes),
      add: (path, content, time) => this.add(path, content, time),
      skip: (name, reason) => this.skip(`${folder}/${name}`, reason),
      inventory: this.inventory,
      history: this.history,
    };
  }

  /** Returns the archives found since the last call. */
  takeArchives(): NestedArchive[] {
    const { archives } = this;
    this.archives = [];
    return archives;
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
    const place = this.project?.locate(name);
    if (!isInIgnoredFolder(name) && !place?.isOmitted) this.entryCount += 1;
    if (this.entryCount > intakeLimits.entries)
      throw new IntakeProblem(`it contains more than ${intakeLimits.entries} files and folders`);
    if (place) return this.offerProjectFile(name, place, bytes);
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
        (this.inventory.notes.length < intakeLimits.names || name.endsWith(handInFileName));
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
    if (this.projectPaths.has(path)) return this.addProjectFile(path, content, time);
    if (this.overlooked.add(path, content)) return false;
    const kind = getFileKind(path);
    if (kind === 'unknown') this.addSideFile(path, content);
    if (this.textOnly.has(path)) return false;
    if (time) this.inventory.times.set(path, time);
    if (kind === 'unknown') {
      this.inspect(path, content, time);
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
    // A repository's files are all offered before any is added, so `offer` can't notice a clash.
    if (this.contents.has(path)) {
      this.skip(path, `${JSON.stringify(path)} has the same name`);
      return false;
    }
    return this.store(path, content);
  }

  /**
   * Records that an item was skipped. The name comes from the student, so it's sanitized for the
   * message.
   */
  skip(name: string, reason: string): void {
    this.count += 1;
    const place = this.project?.locate(name);
    if (place ? place.isOmitted : isInIgnoredFolder(name)) return;
    const { skippedFiles, remarks } = this.inventory;
    if (place) this.recordName(name, 0, 'other');
    else if (!('category' in classifyPath(name)) && skippedFiles.length < intakeLimits.files)
      skippedFiles.push(name);
    if (remarks.length < intakeLimits.remarks)
      remarks.push(
        escapeControlChars(`${JSON.stringify(name)} was left out: ${reason}`, maxRemarkLength),
      );
  }

  private offerProjectFile(
    name: string,
    { path, isOmitted }: ProjectPlace,
    bytes: number,
  ): string | null {
    this.count += 1;
    // The names of a package's files could suggest work, so only the project's own level is listed.
    if (isOmitted)
      return basename(dirname(path)) === projectDir ? this.recordName(name, bytes) : null;
    const rejection =
      validatePath(name, path.split('/')) ??
      (bytes > intakeLimits.fileBytes ? formatTooLarge(bytes) : null) ??
      (this.projectPaths.size < intakeLimits.files ? null : tooManyFiles);
    if (rejection) this.skip(name, rejection);
    else this.projectPaths.set(path, name);
    return rejection ? null : path;
  }

  private addProjectFile(path: string, content: Buffer, time: SourcedTime | null): boolean {
    const conflict = this.findConflict(path);
    if (conflict !== undefined || isBinary(content)) {
      const reason = conflict ? `${JSON.stringify(conflict)} has the same name` : binaryAdvice;
      this.skip(this.projectPaths.get(path)!, reason);
      return false;
    }
    if (time) this.inventory.times.set(path, time);
    return this.store(path, content);
  }

  private store(path: string, content: Buffer): true {
    this.contents.set(path, content);
    this.pathsByLowerCase.set(path.toLowerCase(), path);
    return true;
  }

  /** Looks for misnamed code in a file that isn't TypeScript. */
  private inspect(path: string, content: Buffer, time: SourcedTime | null): void {
    let text = content.toString('latin1');
    if (path.split('/').at(-1) === handInFileName) {
      recordHandIn(this.inventory, path, content, time);
      text = removeGoalReport(text);
    }
    if (containsCode(text)) this.skip(path, /^```/m.test(text) ? fenceAdvice : nameAdvice);
    else this.recordName(path, content.length);
  }

  private recordName(
    name: string,
    bytes: number,
    kind: 'note' | 'other' | 'system' = 'note',
  ): null {
    const names = kind === 'other' ? this.inventory.ungradable : this.inventory.notes;
    const isEmptyPlatformFile = bytes === 0 && platformTexts.test(name);
    // A tool's folder is listed as a whole, so that `node_modules/a/watch.js` can't suggest work.
    const parts = name.split('/');
    const end = parts.findIndex((part) => toolFolders.has(part)) + 1;
    const listed = end > 0 ? parts.slice(0, end).join('/') : name;
    if (names.length < intakeLimits.names && !isEmptyPlatformFile && !names.includes(listed))
      names.push(listed);
    return null;
  }

  /** Accepts an ungraded file for its text, as long as the total size of such texts stays small. */
  private offerSideFile(name: string, bytes: number): string | null {
    if (
      bytes === 0 ||
      isIrrelevantPath(name) ||
      name.endsWith('/') ||
      this.inventory.sideFiles.length >= intakeLimits.names
    )
      return null;
    if (getFileKind(name) !== 'unknown' || this.sideFileBytes + bytes > intakeLimits.fileBytes) {
      this.inventory.sideFiles.push({ name, text: null });
      return null;
    }
    this.textOnly.add(name);
    return name;
  }

  private addSideFile(name: string, content: Buffer): void {
    const { sideFiles } = this.inventory;
    if (content.length === 0 || isIrrelevantPath(name) || sideFiles.length >= intakeLimits.names)
      return;
    const isTooLarge = this.sideFileBytes + content.length > intakeLimits.fileBytes;
    const file = isTooLarge ? { name, text: null } : toSideFile(name, content);
    if (file.text !== null && isAssignmentText(file.text)) return;
    if (file.text !== null) this.sideFileBytes += content.length;
    sideFiles.push(file);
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
    if (this.contents.size >= intakeLimits.files)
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
    for (const ancestor of ancestors) {
      if (this.pathsByLowerCase.has(ancestor)) return this.pathsByLowerCase.get(ancestor);
    }
    return [...this.pathsByLowerCase.keys()].find((existing) => existing.startsWith(prefix));
  }
}

const nameAdvice =
  'it has exports, but its name doesn\'t end in ".ts". If it\'s TypeScript, rename it';

const binaryAdvice = "it's a binary file, or text that isn't saved as UTF-8";
const tooManyFiles = `the project has more than ${intakeLimits.files} files`;

const fenceAdvice = `${nameAdvice} and remove the lines that start with \`\`\``;

function formatTooLarge(bytes: number, maxBytes: number = intakeLimits.fileBytes): string {
  return `it's ${bytes} bytes, over the limit of ${maxBytes}`;
}
