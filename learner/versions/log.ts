// The entries in the object store. They play the part of git's reflog: each says what an exercise's
// files were at some time. Everything else, such as the last passing version or what `undo` does
// next, is derived from them.
import * as v from 'valibot';
import { toolFolders } from '../../grader/index.ts';
import { tryParseJson } from '../disk/try-read.ts';
import { getMirrorDir } from '../mirror/mirror-store.ts';
import { statePath } from '../state-path.ts';
import { type FileContent, type Files, hashContent, toCode } from './file-content.ts';
import { isEntry, journalFolder, ObjectStore } from './object-store.ts';

/** A workspace may come from someone else, so restoring must only ever write its own code. */
export const SourcePathSchema = v.pipe(
  v.string(),
  v.endsWith('.ts'),
  v.check((path) => !path.split(/[\\/]/).some((name) => name === '..' || toolFolders.has(name))),
);

/** Maps the paths of files to the hashes of their contents. */
const FileHashesSchema = v.record(SourcePathSchema, v.pipe(v.string(), v.hexadecimal()));

const VersionEntrySchema = v.object({
  format: v.literal('course/version/v1'),
  at: v.number(),
  /** `replaced`: the course was about to overwrite these files. `restored`: it wrote them. */
  event: v.picklist(['graded', 'replaced', 'restored']),
  /** The exercise's file and its imports. */
  files: FileHashesSchema,
  bytes: v.number(),
  /** Earlier releases only recorded whether a version passed. */
  score: v.optional(
    v.object({
      passed: v.boolean(),
      points: v.optional(v.number()),
      maxPoints: v.optional(v.number()),
    }),
  ),
  /** Identifies the grader and the tests that gave the score. Earlier releases didn't record it. */
  gradedBy: v.optional(v.string()),
  /** True if a save of the file started the grading, rather than a command or a key. */
  onSave: v.optional(v.boolean()),
});

const JournalEntrySchema = v.object({
  format: v.literal('course/replacement/v1'),
  at: v.number(),
  exercise: v.string(),
  reason: v.picklist(['reset', 'update', 'restore', 'undo', 'redo']),
  before: FileHashesSchema,
  after: FileHashesSchema,
  /** The names of the entries that this undo or redo reverses. */
  reverts: v.array(v.string()),
});

export type FileHashes = v.InferOutput<typeof FileHashesSchema>;
export type VersionEntry = v.InferOutput<typeof VersionEntrySchema>;
export type JournalEntry = v.InferOutput<typeof JournalEntrySchema>;
export type Score = NonNullable<VersionEntry['score']>;

/** An entry with the name of its object. */
export type Named<Entry> = Entry & { readonly name: string };

/** By path. An entry never changes, so a running UI doesn't read the whole log on every save. */
const parsedEntries = new Map<string, unknown>();

/** One of a workspace's logs, and the files that its entries refer to. Writers hold the state lock. */
export class Log<Entry extends { readonly at: number }> {
  readonly store: ObjectStore;

  constructor(
    private readonly dir: string,
    readonly name: string,
    private readonly schema: v.GenericSchema<unknown, Entry>,
  ) {
    this.store = new ObjectStore(statePath(dir), name);
  }

  /** Returns the entries, oldest first. Skips those that are damaged or have a newer format. */
  read(): Named<Entry>[] {
    const names = this.store.list().filter(isEntry);
    return names
      .sort()
      .flatMap((name) => this.readEntry(name) ?? [])
      .sort((a, b) => a.at - b.at);
  }

  /** Returns null if one of the files is missing or damaged. */
  readFiles(hashes: FileHashes): Files | null {
    const files = new Map<string, FileContent>();
    for (const [file, hash] of Object.entries(hashes)) {
      const content = this.readObject(hash);
      if (!content) return null;
      files.set(file, content);
    }
    return files;
  }

  /** Adds an entry and the files that it refers to. Returns its name. */
  append(entry: Entry, files: Files, options: { label: string; fsync: boolean }): string {
    for (const content of files.values()) this.store.add(content, { fsync: options.fsync });
    return this.store.add(Buffer.from(JSON.stringify(entry)), options);
  }

  private readEntry(name: string): Named<Entry> | null {
    const path = this.store.pathOf(name);
    if (!parsedEntries.has(path)) {
      const entry = tryParseJson(this.schema, toCode(this.readObject(name)).toString());
      if (!entry) return null;
      parsedEntries.set(path, { ...entry, name });
    }
    return parsedEntries.get(path) as Named<Entry>;
  }

  /** The mirror has the same objects, so it provides any that are damaged here. */
  private readObject(name: string): FileContent | null {
    const content = this.store.read(name);
    const mirror = content ? undefined : getMirrorDir(this.dir);
    return mirror === undefined ? content : new ObjectStore(mirror, this.name).read(name);
  }
}

/** Opens the log of an exercise's versions. */
export function openVersionLog(dir: string, exercise: string): Log<VersionEntry> {
  return new Log(dir, exercise.replaceAll('/', '.'), VersionEntrySchema);
}

/** Opens the log of every replacement in a workspace, which is never pruned. */
export function openJournal(dir: string): Log<JournalEntry> {
  return new Log(dir, journalFolder, JournalEntrySchema);
}

/** Adds an entry for these files to an exercise's log. */
export function appendVersion(
  log: Log<VersionEntry>,
  sources: Files,
  entry: Omit<VersionEntry, 'format' | 'files' | 'bytes'>,
): void {
  const { at, event, score, gradedBy, onSave } = entry;
  const files = hashFiles(sources);
  const bytes = [...sources.values()].reduce((total, { length }) => total + length, 0);
  log.append(
    { format: 'course/version/v1', at, event, files, bytes, score, gradedBy, onSave },
    sources,
    {
      label: getVersionLabel(files, score),
      fsync: score?.passed === true,
    },
  );
}

/** Adds an entry to the journal, with the contents that it replaces. Returns its name. */
export function appendReplacement(
  journal: Log<JournalEntry>,
  replaced: Files,
  entry: Omit<JournalEntry, 'format' | 'before'>,
): string {
  const before = hashFiles(replaced);
  const options = { label: entry.reason, fsync: true };
  return journal.append({ format: 'course/replacement/v1', ...entry, before }, replaced, options);
}

/** The start of an entry's name, which tells whether a verdict is saved without reading the log. */
export function getVersionLabel(files: FileHashes, score: Score | undefined): string {
  const outcome = score?.passed ? 'passed' : 'failed';
  return `${getVersionId(files)}.${score ? outcome : 'ungraded'}`;
}

/** Identifies a version by its content, so it has the same id on every computer. */
export function getVersionId(files: FileHashes): string {
  return hashContent(JSON.stringify(Object.entries(files).sort())).slice(0, 16);
}

export function hashFiles(sources: Files): FileHashes {
  return Object.fromEntries([...sources].map(([file, content]) => [file, hashContent(content)]));
}

/** Returns the time for a new entry. It's later than the others, even if the clock is wrong. */
export function getNextTime(entries: readonly { readonly at: number }[]): number {
  return Math.max(Date.now(), (entries.at(-1)?.at ?? 0) + 1);
}
