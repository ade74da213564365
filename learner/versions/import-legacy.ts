// Earlier releases kept graded versions in `history/` (course/history/v1), and replaced files in
// `backups/` (course/backups/v1). Those stay where they are, because another computer or checkout may
// still run such a release. Importing the same files again produces the same objects.
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import type { Sources } from '../../grader/index.ts';
import { replaceFile } from '../disk/replace-file.ts';
import { tryList, tryParseJson, tryRead } from '../disk/try-read.ts';
import { statePath } from '../state-path.ts';
import { hashContent } from './file-content.ts';
import {
  appendReplacement,
  appendVersion,
  openJournal,
  openVersionLog,
  SourcePathSchema,
} from './log.ts';
import { isEntry, listLogs, ObjectStore, storeFolder } from './object-store.ts';

const ExerciseIdSchema = v.pipe(v.string(), v.regex(/^[\w-]+\/[\w-]+$/));

const HistorySchema = v.object({
  format: v.literal('course/history/v1'),
  exercise: ExerciseIdSchema,
  versions: v.array(
    v.object({
      gradedAt: v.number(),
      passedAt: v.optional(v.number()),
      /** In base64. */
      files: v.record(SourcePathSchema, v.string()),
    }),
  ),
});

/** The path of a backup under `backups/`, such as `etcd/watch/0003-1f0c9a2b.ts`. */
const BackupNameSchema = v.pipe(v.string(), v.regex(/^([\w-]+\/){2}[\w-]+\.ts$/));

const ReplacementSchema = v.object({
  exercise: ExerciseIdSchema,
  file: SourcePathSchema,
  reason: v.picklist(['reset', 'update']),
  saved: BackupNameSchema,
  /** Shared by files that were replaced together. */
  batch: v.optional(v.number()),
  /** Set while it's undone. Names what the undo overwrote, or is null if there was no file. */
  undone: v.optional(v.nullable(BackupNameSchema)),
});

const JournalSchema = v.object({
  format: v.literal('course/backups/v1'),
  replacements: v.array(ReplacementSchema),
});

type Replacement = v.InferOutput<typeof ReplacementSchema>;

/**
 * Adds the history and backups in `root`, a `.course/` or a mirror, to the workspace's store. Returns
 * whether they had any code that it lacked.
 */
export function importLegacy(root: string, dir: string): boolean {
  const histories = tryList(join(root, 'history')).filter((path) => path.endsWith('.json'));
  const paths = [...histories, join(root, 'backups')].filter(existsSync);
  if (paths.length === 0) return false;
  const fingerprint = paths.map((path) => `${path} ${statSync(path).mtimeMs}`).join();
  const marker = statePath(dir, storeFolder, `imported-${hashContent(fingerprint)}`);
  if (existsSync(marker)) return false;
  const before = countContents(dir);
  for (const path of histories) importHistory(path, dir);
  const backups = join(root, 'backups');
  const journal = tryParseJson(JournalSchema, tryRead(join(backups, 'journal.json')));
  importBackups(backups, journal?.replacements ?? [], dir);
  importJournal(backups, journal?.replacements ?? [], dir);
  replaceFile(marker, '');
  return countContents(dir) > before;
}

function countContents(dir: string): number {
  const names = listLogs(statePath(dir)).flatMap((log) =>
    new ObjectStore(statePath(dir), log).list(),
  );
  return names.filter((name) => !isEntry(name)).length;
}

function importHistory(path: string, dir: string): void {
  const history = tryParseJson(HistorySchema, tryRead(path));
  if (!history) return;
  const log = openVersionLog(dir, history.exercise);
  for (const { gradedAt, passedAt, files } of history.versions) {
    const sources = new Map(
      Object.entries(files).map(([file, text]) => [file, Buffer.from(text, 'base64')]),
    );
    for (const at of new Set([passedAt ?? gradedAt, gradedAt]))
      appendVersion(log, sources, { at, event: 'graded', score: { passed: at === passedAt } });
  }
}

/** Makes a version of each ungraded backup of an exercise's file, even if the journal has lost it. */
function importBackups(backups: string, journal: readonly Replacement[], dir: string): void {
  // An update mostly replaced stubs. Like those of imports, its backups are only needed for `undo`.
  const skipped = journal
    .filter(({ exercise, file, reason }) => reason === 'update' || file !== `${exercise}.ts`)
    .flatMap(({ saved, undone }) => [saved, undone]);
  for (const folder of tryList(backups).flatMap(tryList)) {
    const exercise = folder.split(/[\\/]/).slice(-2).join('/');
    const log = openVersionLog(dir, exercise);
    const entries = log.read();
    const known = entries.flatMap(({ files }) => Object.values(files));
    // A copy of a backup has the time of the copying, which must not make it the latest work.
    const lastGradedAt = entries.findLast(({ event }) => event === 'graded')?.at ?? Infinity;
    for (const path of tryList(folder).sort()) {
      const name = path.split(/[\\/]/).slice(-3).join('/');
      if (!v.is(BackupNameSchema, name) || skipped.includes(name)) continue;
      const content = readFileSync(path);
      if (known.includes(hashContent(content))) continue;
      const at = Math.min(statSync(path).mtimeMs, lastGradedAt - 1);
      appendVersion(log, new Map([[`${exercise}.ts`, content]]), { at, event: 'replaced' });
    }
  }
}

/** The old journal has no times, so its positions serve as times, earlier than any real one. */
function importJournal(backups: string, replacements: readonly Replacement[], dir: string): void {
  const journal = openJournal(dir);
  const batches = [...Map.groupBy(replacements, (each) => each.batch ?? each).values()];
  const lastDone = batches.findLastIndex(([first]) => first!.undone === undefined);
  for (const [index, batch] of batches.entries()) {
    const { exercise, reason, undone } = batch[0]!;
    const entry = { at: index, exercise, reason, after: {}, reverts: [] };
    const name = appendReplacement(journal, readBackups(backups, batch, 'saved'), entry);
    if (undone === undefined) continue;
    // The entries at the end were undone last to first, and only those can be redone.
    const at = index > lastDone ? 2 * batches.length - index : index + 0.5;
    const undo = { ...entry, at, reason: 'undo' as const, reverts: [name] };
    appendReplacement(journal, readBackups(backups, batch, 'undone'), undo);
  }
}

function readBackups(
  backups: string,
  batch: readonly Replacement[],
  field: 'saved' | 'undone',
): Sources {
  const existing = batch.filter((each) => each[field] && existsSync(join(backups, each[field])));
  return new Map(existing.map((each) => [each.file, readFileSync(join(backups, each[field]!))]));
}
