import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Exercise } from '../../../exercises/index.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import type { Authorship } from '../../store/authorship.ts';
import { isSettledAndShared } from '../../store/authorship.ts';
import { findFormerKey } from '../../store/migration/former-keys.ts';
import { addEvidence, getTimestamp } from '../../uploads/times/time-evidence.ts';
import {
  findUpload,
  identifyUpload,
  type UploadRecord,
} from '../../uploads/times/upload-record.ts';
import { hashTree } from '../../uploads/unpacking/hash-tree.ts';
import type {
  ClassSubmissions,
  KnownUploads,
  LearnerSubmissions,
  LoadedAttempt,
} from './class-submissions.ts';
import { compareWork } from './same-work.ts';
import { getUploadKey, restoreUpload, type UploadHistory } from './upload-history.ts';
import { copyWindowMs } from './upload-order.ts';

/**
 * How a run's submissions relate to the previous run's. In the `same` folder, work is only missing
 * if the teacher removed it. `another` download lacks the uploads that students have replaced, and
 * those remain attempts. A `replacement` is all that counts.
 */
export type DownloadRelation = 'same' | 'another' | 'replacement';

export interface HistoryOptions {
  readonly history: UploadHistory;
  readonly relation?: DownloadRelation | undefined;
  readonly catalog: readonly Exercise[];
}

/** Combines each student's current uploads with what earlier runs saw. */
export async function mergeEarlierUploads(
  {
    learners,
    authors,
    isIgnoredRecord,
  }: Pick<ClassSubmissions, 'learners' | 'authors' | 'isIgnoredRecord'>,
  assignment: Pick<Assignment, 'dueMs' | 'exercises'>,
  options: HistoryOptions,
): Promise<LearnerSubmissions[]> {
  const { history, relation = 'same', catalog } = options;
  const historyById = new Map(history.learners.map((one) => [one.id, one]));
  const present = new Set(
    learners.flatMap(({ attempts }) => attempts.map((one) => getUploadKey(one) + one.name)),
  );
  const downloads = relation === 'same' ? [] : listDownloads(history);
  const exercises = assignment.exercises.map(({ exercise }) => exercise);
  const merged: LearnerSubmissions[] = [];
  const known = learners.map((one) => ({ ...one, history: historyById.get(one.person.id) }));
  const listAuthored = createUploadLister(history, authors);
  const preserved = listPreserved(learners, authors);
  for (const learner of known) {
    const { id, submittedMs } = learner.person;
    const own = learner.history;
    const earlier = listAuthored(id).filter((one) => !isIgnoredRecord?.(one));
    const rosterMs = submittedMs === own?.claim?.ms ? undefined : (submittedMs ?? undefined);
    const attempts = learner.attempts.map((one) => {
      // A teammate's upload of the same files says nothing about when this one came.
      const its = earlier.filter(({ key, name }) => name === one.name || !present.has(key + name));
      return recognize(one, its, { dueMs: assignment.dueMs, rosterMs, downloads });
    });
    // If all of a student's work is gone, the teacher decides (see `assertNoLostWork`).
    const hasWork =
      attempts.length > 0 ||
      history.additions.some((one) => one.learner === id) ||
      earlier.every(({ origin }) => origin === 'kept');
    const kept: LoadedAttempt[] = [];
    for (const one of relation === 'replacement' ? [] : earlier) {
      if (!hasWork && !preserved.has(one.id)) continue;
      if (one.files.length === 0 || isCurrent(one, attempts, earlier)) continue;
      // An upload that is still among the submissions has turned out to be someone else's.
      const isReplaced = relation === 'another' && !present.has(one.key + one.name);
      const isHidden = attempts.some(
        ({ path, contents }) => contents.forbidden && path === one.path,
      );
      if (
        one.origin === 'kept' ||
        isHidden ||
        isReplaced ||
        preserved.has(one.id) ||
        (await isRepacked(one, attempts, exercises, options))
      )
        kept.push(restoreUpload({ ...one, origin: 'kept' }, history.trees, catalog));
    }
    merged.push({ ...learner, attempts: interleave(kept, attempts) });
  }
  return merged;
}

/** Creates a function that lists the uploads from earlier downloads that a student wrote, oldest first. */
function createUploadLister(
  { learners }: UploadHistory,
  authors: readonly Authorship[],
): (id: string) => UploadRecord[] {
  const listDownloaded = ({ uploads }: KnownUploads) =>
    uploads.filter(({ origin }) => !origin || origin === 'kept');
  const own = new Map(learners.map((one) => [one.id, listDownloaded(one)]));
  const byId = new Map([...own.values()].flat().map((one) => [one.id, one]));
  const written = new Map<string, string[]>();
  for (const upload of authors) {
    for (const id of upload.authors) written.getOrInsert(id, []).push(upload.id);
  }
  return (id) => {
    const ids = written.get(id) ?? [];
    const kept = (own.get(id) ?? []).filter((one) => ids.includes(one.id));
    const gained = ids.flatMap((one) =>
      kept.some((its) => its.id === one) ? [] : (byId.get(one) ?? []),
    );
    const getSeenMs = ({ evidence }: UploadRecord) => evidence.downloadedMs ?? 0;
    return gained.length > 0
      ? [...kept, ...gained].sort((a, b) => getSeenMs(a) - getSeenMs(b))
      : kept;
  };
}

/**
 * Lists the uploads that stay with their authors although they're gone from the submissions. Either
 * the sender has dropped the class, or has replaced the upload with one that may be another team's.
 */
function listPreserved(
  learners: readonly LearnerSubmissions[],
  authors: readonly Authorship[],
): Set<string> {
  const students = new Set(learners.map(({ person }) => person.id));
  const present = new Set(learners.flatMap(({ attempts }) => attempts.map(({ id }) => id)));
  const current = authors.filter(({ id }) => present.has(id));
  const byPath = new Map(current.map((one) => [one.path, one]));
  const bySender = new Map(current.map((one) => [one.senders[0], one]));
  const isPreserved = (upload: Authorship): boolean => {
    const [sender] = upload.senders;
    const next = byPath.get(upload.path) ?? (sender ? bySender.get(sender) : undefined);
    if (!next) return (sender ? upload.senders : upload.authors).some((id) => !students.has(id));
    const isDroppedFrom = (id: string) => students.has(id) && !next.authors.includes(id);
    const isShared = upload.authors.length > 1 || isSettledAndShared(upload);
    return isShared && (next.isDisputed || upload.authors.some(isDroppedFrom));
  };
  return new Set(
    authors.filter((one) => !present.has(one.id) && isPreserved(one)).map(({ id }) => id),
  );
}

/** An upload may have a new name, but a teammate's known copy of it doesn't stand in for it. */
function isCurrent(
  upload: UploadRecord,
  attempts: readonly LoadedAttempt[],
  earlier: readonly UploadRecord[],
): boolean {
  const copies = earlier.filter(({ key, name }) => key === upload.key && name !== upload.name);
  return attempts.some(
    ({ key, name }) => key === upload.key && !copies.some((copy) => copy.name === name),
  );
}

function listDownloads({ learners }: UploadHistory): number[] {
  const times = learners.flatMap(({ uploads }) =>
    uploads.flatMap(({ evidence }) => evidence.downloadedMs ?? []),
  );
  return [...new Set(times)].sort((a, b) => a - b);
}

/** Gives an upload its key and what's known about it, or records the circumstances if it's new. */
function recognize(
  attempt: LoadedAttempt,
  earlier: readonly UploadRecord[],
  {
    dueMs,
    rosterMs,
    downloads,
  }: { dueMs: number | null; rosterMs: number | undefined; downloads: readonly number[] },
): LoadedAttempt {
  const getKey = (files = attempt.contents.files) =>
    getUploadKey({ ...attempt, contents: { ...attempt.contents, files } });
  const key = findFormerKey(attempt, earlier, getKey) ?? getKey();
  const known = findUpload(earlier, identifyUpload({ ...attempt, key }))?.evidence;
  const { downloadedMs } = attempt.evidence;
  const absentMs = downloads.findLast((ms) => ms < (downloadedMs ?? 0) - copyWindowMs);
  const firstSeen = known?.firstSeen ?? { dueMs, absentMs, rosterMs, downloadedMs };
  return { ...addEvidence(attempt, { firstSeen }), key, previousRosterTime: known?.roster };
}

/** Returns whether an upload was overwritten by one that repeats its work, which keeps its time. */
async function isRepacked(
  upload: UploadRecord,
  attempts: readonly LoadedAttempt[],
  exercises: readonly Exercise[],
  { history: { trees }, catalog }: HistoryOptions,
): Promise<boolean> {
  const { handInMs, packedMs, found } = upload.evidence;
  const tree = hashTree(new Map(upload.files));
  if (handInMs !== undefined && attempts.some(({ contents }) => hashTree(contents.files) === tree))
    return true;
  const successor = attempts.find(
    (one) => identifyUpload(one).name === identifyUpload(upload).name,
  );
  // A repository remembers its earlier work itself.
  if (!successor || (found && successor.contents.commits.size > 0)) return false;
  if (!existsSync(join(trees, upload.tree))) return false;
  const results = await compareWork(restoreUpload(upload, trees, catalog), successor, exercises);
  // Unless it was packed again, a changed exercise may be the teacher's repair.
  const isNewUpload = (successor.evidence.packedMs ?? 0) > (packedMs ?? Infinity);
  return results.includes(true) && (isNewUpload || !results.includes(false));
}

/** Merges two lists that are each oldest first. Without any clue, the current upload is newer. */
function interleave(
  kept: readonly LoadedAttempt[],
  current: readonly LoadedAttempt[],
): LoadedAttempt[] {
  const [a, ...otherKept] = kept;
  const [b, ...otherCurrent] = current;
  if (!a || !b) return [...kept, ...current];
  const clues = listOrderClues(a, b);
  const hasUnsureOrder = new Set(clues).size > 1;
  return clues[0] === 1
    ? [{ ...b, hasUnsureOrder }, ...interleave(kept, otherCurrent)]
    : [{ ...a, hasUnsureOrder }, ...interleave(otherKept, current)];
}

/** Returns 1 for each clue that `a` is newer, and -1 for each that `b` is. */
function listOrderClues(a: LoadedAttempt, b: LoadedAttempt): number[] {
  const compare = (read: (attempt: LoadedAttempt) => number | undefined) =>
    Math.sign((read(a) ?? Number.NaN) - (read(b) ?? Number.NaN));
  const byPlatform =
    compare(({ evidence }) => getTimestamp(evidence)) || compare(({ serial }) => serial);
  if (byPlatform) return [byPlatform];
  const byDownload = compare(({ evidence }) => evidence.downloadedMs);
  const byStudent = compare(
    ({ evidence }) => evidence.packedMs ?? (evidence.stated ?? evidence.found)?.ms,
  );
  // The student's clock alone can't prove that an upload which arrives later is the older one.
  if (!byDownload && byStudent === 1) return [1, -1];
  return [byDownload, byStudent].filter(Boolean);
}
