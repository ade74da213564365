import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Exercise } from '../../../exercises/index.ts';
import { SourceTree } from '../../../grader/index.ts';
import { decodeText } from '../../../text/index.ts';
import type { Answers } from '../../inputs/assignment/answers.ts';
import { listAssignable } from '../../inputs/assignment/project.ts';
import { addEvidence, type TimeEvidence } from '../../uploads/times/time-evidence.ts';
import type { LocatedAttempt } from '../../uploads/unpacking/attempt.ts';
import { CommitHistory } from '../../uploads/unpacking/commit-history.ts';
import { findWorkOnOtherBranches } from '../../uploads/unpacking/exercise-files/find-work-on-other-branches.ts';
import { matchExerciseFiles } from '../../uploads/unpacking/exercise-files/match-exercise-files.ts';
import { ingestAttempt } from '../../uploads/unpacking/ingest-attempt.ts';
import { readSideFiles } from '../../uploads/unpacking/readers/read-side-files.ts';
import type { SideFile } from '../../uploads/unpacking/side-file.ts';
import { type SourcedTime, toArchiveTime } from '../../uploads/unpacking/sourced-time.ts';
import { attachRecordedScores } from './attach-recorded-scores.ts';
import type { LoadedAttempt, UploadFiles } from './class-submissions.ts';
import { readCommitAttempts } from './commit-attempts.ts';
import { dateByCommits, findHistoryGaps } from './commit-times.ts';
import { toExtensionPattern } from './file-patterns.ts';
import { dateByPacking } from './packing-time.ts';
import { splitUploads } from './split-uploads.ts';
import { isDocument, isIgnored, readAsNotes } from './stray-entries.ts';

/**
 * What the submissions directory shows as a single attempt, and the separate uploads found inside
 * it.
 */
export interface AttemptUploads {
  readonly combined: LoadedAttempt;
  readonly uploads: readonly LoadedAttempt[];
  readonly sideFiles: readonly SideFile[];
  /** True if it only has text without code. */
  readonly isNotes: boolean;
  readonly isDocument: boolean;
}

/** See `DiscoveryOptions`. */
interface ReadOptions {
  readonly dir: string;
  readonly catalog: readonly Exercise[];
  readonly trees: string;
  /** The zone for archive timestamps that don't specify one. */
  readonly timeZone?: string | null;
  readonly answers: Answers;
  /** The last moment that is on time for everyone. Without it, earlier commits aren't read. */
  readonly onTimeMs?: number | undefined;
}

/** Reads an attempt's files, and separates and dates the uploads in it. */
export async function readUploads(
  attempt: LocatedAttempt,
  { dir, catalog, trees, timeZone, answers, onTimeMs }: ReadOptions,
  exercises: readonly string[],
): Promise<AttemptUploads> {
  const assigned = listAssignable(catalog).filter(({ id }) => exercises.includes(id));
  const history = new CommitHistory(onTimeMs ?? Infinity, assigned, catalog);
  const ingested = await ingestAttempt(attempt, trees, timeZone, history);
  const ungradable = ingested.ungradable.filter(
    (name) => !isIgnored(toExtensionPattern(name), answers),
  );
  const contents = { ...ingested, ungradable };
  const read = (path: string) => readFileSync(join(trees, contents.tree, path));
  const readText = (path: string) => decodeText(read(path));
  const tree = SourceTree.fromPaths([...contents.files.keys()], read);
  const find = (paths: readonly string[]) => matchExerciseFiles(catalog, paths, readText, tree);
  const matches = find([...contents.files.keys()]);
  const { path, serial, zone, parts } = attempt;
  const combined: UploadFiles = {
    path,
    relativePath: relative(dir, path),
    zone,
    upload: '',
    trees,
    orderingTime: contents.time,
    ...(serial !== undefined && { serial }),
    ...(contents.goalReports.length > 0 && { goalReports: contents.goalReports }),
    name: parts[0]!.entry.name,
    kind: parts[0]!.entry.kind,
    contents,
    matches,
    otherBranches: findWorkOnOtherBranches(catalog, matches, contents.branches),
  };
  const uploads: LoadedAttempt[] = [];
  for (const upload of splitUploads(combined, exercises, find)) {
    const changedAt = dateByCommits(upload, tree, exercises);
    const files = exercises.flatMap((id) => upload.matches.files.get(id) ?? []);
    const snapshots = (changedAt && history.find(files)?.snapshots) ?? [];
    const { commits, unchangedAt } = await readCommitAttempts(upload, snapshots, assigned, catalog);
    const gitTime = chooseGitTime(changedAt, unchangedAt);
    const dated = recordEvidence(attachRecordedScores(upload, catalog), attempt, gitTime);
    const gaps =
      onTimeMs === undefined ? {} : findHistoryGaps(upload, tree, exercises, history, gitTime);
    uploads.push({ ...addEvidence(dated, gaps), commits });
  }
  return {
    combined: recordEvidence(attachRecordedScores(combined, catalog), attempt),
    uploads,
    ...(await readOtherFiles(attempt, combined)),
  };
}

/** Work dates from the first commit that had its code, even if the files have changed since. */
function chooseGitTime(
  changedAt?: SourcedTime,
  unchangedAt?: SourcedTime,
): SourcedTime | undefined {
  const isOlder = unchangedAt && (changedAt?.source !== 'commit' || unchangedAt.ms < changedAt.ms);
  return isOlder ? unchangedAt : changedAt;
}

function recordEvidence(
  upload: UploadFiles,
  { parts, late, submittedMs }: LocatedAttempt,
  gitTime?: SourcedTime,
): LoadedAttempt {
  const modified = parts.map(({ entry }) => entry.modifiedMs);
  const { found, packedMs, handInMs } = dateByPacking(
    upload,
    upload.kind === 'folder' ? Infinity : Math.max(...modified),
  );
  const evidence: TimeEvidence = {
    found: gitTime ?? found,
    packedMs,
    handInMs,
    downloadedMs: submittedMs === null ? toArchiveTime(modified[0]!)?.ms : undefined,
    marks: late === undefined ? [] : [{ by: 'platform', isLate: late }],
  };
  const isOrderedByNote =
    upload.orderingTime && handInMs !== undefined && found?.source === 'archive';
  return { ...upload, evidence, orderingTime: isOrderedByNote ? found : upload.orderingTime };
}

async function readOtherFiles(
  attempt: LocatedAttempt,
  combined: UploadFiles,
): Promise<Omit<AttemptUploads, 'combined' | 'uploads'>> {
  const { parts, notes = [] } = attempt;
  const asNotes = await readAsNotes(attempt);
  const noteFiles = await Promise.all(notes.map((note) => readSideFiles(note.path, note.name)));
  const innerFiles = combined.contents.sideFiles.map((file) => ({
    ...file,
    name: `${combined.name}/${file.name}`,
  }));
  const isNotes = asNotes !== null;
  const hasOnlyDocuments = isDocument(attempt, isNotes);
  const documents = hasOnlyDocuments
    ? parts.map(({ entry: { name } }) => ({ name, text: null }))
    : [];
  const sideFiles: SideFile[] = [...innerFiles, ...noteFiles.flat(), ...(asNotes ?? documents)];
  const { forbidden } = combined.contents;
  if (forbidden) sideFiles.push({ name: combined.name, text: null, forbidden });
  return { sideFiles, isNotes, isDocument: hasOnlyDocuments };
}
