import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { makeVisible } from '../../text/index.ts';
import { caps } from './caps.ts';
import { kindOfFile } from './entry.ts';
import type { HandInTime } from './hand-in-time.ts';
import { hashBytes, hashTree } from './hash-tree.ts';
import { IntakeProblem } from './intake-problem.ts';
import { isPassedOver, pathVerdict } from './safe-path.ts';
import { holdsCode, isHarmless, type SideFile, textOf } from './side-file.ts';
import { handInNote, readSignature } from './signature.ts';

const remarkLength = 300;
const namesKept = 50;
/** Sakai adds them to each submission. */
const platformTexts = /(?:^|\/)(?:comments\.txt|feedbackText\.html|[^/]*_submissionText\.html)$/;

/** Where a reader puts what it finds. */
export type FileSink = Pick<
  CollectedFiles,
  'offer' | 'keep' | 'leaveOut' | 'noteElsewhere' | 'noteCommit'
>;

/** When a file was committed. If it has been modified since, the time is that of the version in HEAD. */
export interface FileCommit {
  readonly time: HandInTime;
  readonly isModified: boolean;
}

/** A TypeScript file of a repository that is not among those that count. */
export interface FileElsewhere {
  /** Such as `refs/heads/week-1`, or `HEAD` for a commit that was not checked out. */
  readonly branch: string;
  readonly path: string;
  readonly text: string;
}

/** An archive that lay in a submission, kept aside to be opened too. */
export interface InnerArchive {
  /** Its path in the submission. */
  readonly name: string;
  /** Where it is kept. */
  readonly path: string;
}

/** Takes what a reader finds in one learner's entry: checks names and caps, writes kept files below a folder of ours. */
export class CollectedFiles {
  /** What was left out and why, a line each. */
  readonly remarks: string[] = [];
  /** Names of what was left out and can hold work: TypeScript, archives, folders, links. As the source gave them. */
  readonly leftOut: string[] = [];
  /** Names of files that nobody grades, such as an essay or a picture. */
  readonly others: string[] = [];
  /** Names of what else was there: notes, and a workspace's usual files. */
  readonly notes: string[] = [];
  /** The same files, and hidden ones, with their texts; without those that are known to be harmless. */
  readonly sides: SideFile[] = [];
  readonly elsewhere: FileElsewhere[] = [];
  /** Whose the notes of `course hand-in` say that it is. */
  readonly signatures = new Set<string>();
  /** When the files that were kept or looked into were changed, by path. */
  readonly times = new Map<string, HandInTime>();
  /** The commits of the kept files that are in a git repository, by path. */
  readonly commits = new Map<string, FileCommit>();
  /** Names of the archives that hold all the files, each with a `/`: they are no part of the files' paths. */
  wrapper = '';
  /** How many things were found, whatever they are, besides traces of programs. */
  count = 0;
  private archives: InnerArchive[] = [];
  private readonly hashes = new Map<string, string>();
  private readonly folded = new Map<string, string>();
  /** Names of files that are read only for their texts. */
  private readonly onlyRead = new Set<string>();
  private sideBytes = 0;
  private entries = 0;
  private asides = 0;

  /** `dir` is new and empty, or null to write no files and only hash them; `aside` is made where an archive is found. */
  constructor(
    private readonly dir: string | null,
    private readonly aside: string,
  ) {}

  /** The same files for a reader whose names lie below a folder. */
  below(folder: string): FileSink {
    if (folder === '') return this;
    return {
      offer: (name, bytes) => this.offer(`${folder}/${name}`, bytes),
      keep: (path, content, time) => this.keep(path, content, time),
      leaveOut: (name, why) => this.leaveOut(`${folder}/${name}`, why),
      noteElsewhere: (file) => this.noteElsewhere(file),
      noteCommit: (path, commit) => this.noteCommit(path, commit),
    };
  }

  /** The archives found since the last call. */
  takeArchives(): InnerArchive[] {
    const { archives } = this;
    this.archives = [];
    return archives;
  }

  /** Paths of the kept files, sorted. */
  get paths(): string[] {
    return [...this.hashes.keys()].sort();
  }

  /** SHA-256 of a kept file's bytes. */
  hashOf(path: string): string {
    return this.hashes.get(path)!;
  }

  /** One hash for all kept files and their names. */
  get treeHash(): string {
    return hashTree(this.hashes);
  }

  /**
   * Says of a name found whether its content is wanted, and under which path it will be kept; null for what is left out.
   * `bytes` is the size that the source states. Throws IntakeProblem when there are too many entries.
   */
  offer(name: string, bytes: number): string | null {
    if (!isPassedOver(name)) this.entries += 1;
    if (this.entries > caps.entries)
      throw new IntakeProblem(`it contains more than ${caps.entries} files and folders`);
    const verdict = pathVerdict(name);
    if ('is' in verdict && verdict.is === 'trace') return this.offerSide(name, bytes);
    this.count += 1;
    if ('is' in verdict) return this.note(name, bytes, verdict.is) ?? this.offerSide(name, bytes);
    if ('look' in verdict) {
      // Who has more notes than are kept of them has handed in a folder of data.
      const isWorthIt =
        bytes <= caps.fileBytes && (this.notes.length < namesKept || name.endsWith(handInNote));
      return isWorthIt ? verdict.look : (this.note(name, bytes) ?? this.offerSide(name, bytes));
    }
    const refusal = 'refuse' in verdict ? verdict.refuse : this.refusal(verdict.keep, bytes);
    if (refusal === null && 'keep' in verdict) return verdict.keep;
    this.leaveOut(name, refusal!);
    return null;
  }

  /** Keeps a file that `offer` wanted, or only looks into it. True when it is kept. */
  keep(path: string, content: Buffer, time: HandInTime | null = null): boolean {
    const kind = kindOfFile(path);
    if (kind === 'unknown') this.addSide(path, content);
    if (this.onlyRead.has(path)) return false;
    if (time) this.times.set(path, time);
    if (kind === 'unknown') {
      const signature = readSignature(path, content);
      if (signature && this.signatures.size < namesKept) this.signatures.add(signature);
      const text = content.toString('latin1');
      if (holdsCode(text)) this.leaveOut(path, /^```/m.test(text) ? fenceAdvice : nameAdvice);
      else this.note(path, content.length);
      return false;
    }
    if (kind !== 'typescript') {
      this.setAside(path, content);
      return true;
    }
    if (content.length > caps.fileBytes) {
      this.leaveOut(path, tooLarge(content.length));
      return false;
    }
    if (this.dir !== null) {
      const target = join(this.dir, path);
      mkdirSync(dirname(target), { recursive: true });
      writeFileSync(target, content, { flag: 'wx' });
    }
    this.hashes.set(path, hashBytes(content));
    this.folded.set(path.toLowerCase(), path);
    return true;
  }

  /** Notes that something was left out. Names are the learner's: they are made harmless here. */
  leaveOut(name: string, why: string): void {
    this.count += 1;
    if (isPassedOver(name)) return;
    const verdict = pathVerdict(name);
    if (!('is' in verdict) && this.leftOut.length < caps.files) this.leftOut.push(name);
    if (this.remarks.length < caps.remarks)
      this.remarks.push(makeVisible(`${JSON.stringify(name)} was left out: ${why}`, remarkLength));
  }

  noteElsewhere(file: FileElsewhere): void {
    this.elsewhere.push(file);
  }

  noteCommit(path: string, commit: FileCommit): void {
    this.commits.set(path, commit);
  }

  private note(name: string, bytes: number, what: 'note' | 'other' | 'trace' = 'note'): null {
    const names = what === 'other' ? this.others : this.notes;
    const isTrace = bytes === 0 && platformTexts.test(name);
    // A folder that is not looked into comes as `node_modules/.`.
    if (names.length < namesKept && !isTrace) names.push(name.replace(/\/\.$/, ''));
    return null;
  }

  /** Wants a file for its text, as long as all such texts are small. */
  private offerSide(name: string, bytes: number): string | null {
    if (bytes === 0 || isHarmless(name) || name.endsWith('/') || this.sides.length >= namesKept)
      return null;
    if (kindOfFile(name) !== 'unknown' || this.sideBytes + bytes > caps.fileBytes) {
      this.sides.push({ name, text: null });
      return null;
    }
    this.onlyRead.add(name);
    return name;
  }

  private addSide(name: string, content: Buffer): void {
    if (content.length === 0 || isHarmless(name) || this.sides.length >= namesKept) return;
    const text = this.sideBytes + content.length > caps.fileBytes ? null : textOf(content);
    if (text !== null) this.sideBytes += content.length;
    this.sides.push({ name, text });
  }

  private setAside(name: string, content: Buffer): void {
    mkdirSync(this.aside, { recursive: true });
    this.asides += 1;
    const path = join(this.aside, String(this.asides));
    writeFileSync(path, content, { flag: 'wx' });
    this.archives.push({ name, path });
  }

  private refusal(path: string, bytes: number): string | null {
    if (kindOfFile(path) !== 'typescript') {
      if (this.asides >= caps.archives) return `there are more than ${caps.archives} archives`;
      return bytes > caps.archiveBytes ? tooLarge(bytes, caps.archiveBytes) : null;
    }
    if (bytes > caps.fileBytes) return tooLarge(bytes);
    if (this.hashes.size >= caps.files) return `there are more than ${caps.files} TypeScript files`;
    const clash = this.clash(path);
    return clash === undefined ? null : `${JSON.stringify(clash)} has the same name`;
  }

  /** A kept path that some file system takes for the same, or for a folder on the way. */
  private clash(path: string): string | undefined {
    const parts = path.toLowerCase().split('/');
    const onTheWay = parts.map((_, i) => parts.slice(0, i + 1).join('/'));
    const below = `${path.toLowerCase()}/`;
    for (const way of onTheWay) if (this.folded.has(way)) return this.folded.get(way);
    return [...this.folded.keys()].find((known) => known.startsWith(below));
  }
}

const nameAdvice =
  'it has exports, but its name doesn\'t end in ".ts". If it\'s TypeScript, rename it';

const fenceAdvice = `${nameAdvice} and remove the lines that start with \`\`\``;

function tooLarge(bytes: number, most: number = caps.fileBytes): string {
  return `it's ${bytes} bytes, over the limit of ${most}`;
}
