import type { Exercise } from '../../exercises/index.ts';
import { hashTree } from '../intake/hash-tree.ts';
import type { LearnerSubmissions, LoadedAttempt, StoredUpload } from './class-submissions.ts';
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
export function mergeEarlierUploads(
  learners: readonly LearnerSubmissions[],
  dueMs: number | null,
  { history, relation = 'same', catalog }: HistoryOptions,
): LearnerSubmissions[] {
  const historyById = new Map(history.learners.map((one) => [one.id, one]));
  const present = new Set(
    learners.flatMap(({ attempts }) => attempts.map((one) => getUploadKey(one) + one.name)),
  );
  const downloads = [
    ...new Set(
      history.learners.flatMap(({ uploads }) => uploads.flatMap((one) => one.downloadedMs ?? [])),
    ),
  ].sort((a, b) => a - b);
  return learners.map((learner) => {
    const own = historyById.get(learner.person.id);
    const earlier = own?.uploads.filter(({ origin }) => origin !== 'added') ?? [];
    const { submittedMs } = learner.person;
    const rosterMs = submittedMs === own?.claim?.ms ? undefined : (submittedMs ?? undefined);
    const attempts = learner.attempts.map((attempt): LoadedAttempt => {
      const { downloadedMs = 0, name, upload, time: ownTime } = attempt;
      const key = findOlderKey(attempt, earlier) ?? getUploadKey(attempt);
      const same = earlier.filter((one) => one.key === key);
      const known = same.find((one) => one.name === name && one.upload === upload) ?? same[0];
      const absentMs =
        relation === 'same'
          ? undefined
          : downloads.findLast((ms) => ms < downloadedMs - copyWindowMs);
      const firstSeen = known?.firstSeen ?? {
        ...{ dueMs, absentMs, rosterMs },
        downloadedMs: attempt.downloadedMs,
      };
      return { ...attempt, key, ownTime, firstSeen, rosterTime: known?.rosterTime };
    });
    const isRepacked = ({ handInMs, files }: StoredUpload) =>
      handInMs !== undefined &&
      attempts.some(({ contents }) => hashTree(contents.files) === hashTree(new Map(files)));
    // If all of a student's work is gone, the teacher decides (see `assertNoLostWork`).
    const hasWork =
      attempts.length > 0 || history.additions.some((one) => one.learner === learner.person.id);
    const kept = (hasWork && relation !== 'replacement' ? earlier : [])
      .filter((one) => one.files.length > 0 && !attempts.some(({ key }) => key === one.key))
      .filter(
        (one) =>
          one.origin === 'kept' ||
          isRepacked(one) ||
          (relation === 'another' && !isReassigned(one)),
      )
      .map((one) =>
        restoreUpload(
          { ...one, time: one.ownTime ?? null, origin: 'kept' },
          history.trees,
          catalog,
        ),
      );
    return { ...learner, history: own, attempts: interleave(kept, attempts) };
  });

  function isReassigned({ key, name }: StoredUpload): boolean {
    return present.has(key + name);
  }
}

/**
 * Older versions overlooked helpers such as `dist/heap.ts`. An upload that they read keeps its key,
 * because it would otherwise look like new work, which may be late.
 */
function findOlderKey(
  attempt: LoadedAttempt,
  earlier: readonly StoredUpload[],
): string | undefined {
  const { contents } = attempt;
  if (contents.imported.size === 0) return undefined;
  const files = new Map([...contents.files].filter(([path]) => !contents.imported.has(path)));
  const key = getUploadKey({ ...attempt, contents: { ...contents, files } });
  const isSame = (one: StoredUpload): boolean =>
    !one.recordedScores || hashTree(new Map(one.files)) === hashTree(contents.files);
  return earlier.find((one) => one.key === key && isSame(one))?.key;
}

/** Merges two lists that are each oldest first. Without any clue, the current upload is newer. */
function interleave(
  kept: readonly LoadedAttempt[],
  current: readonly LoadedAttempt[],
): LoadedAttempt[] {
  const [[a, ...otherKept], [b, ...otherCurrent]] = [kept, current];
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
    compare(({ time }) => (time?.source === 'platform' ? time.ms : undefined)) ||
    compare(({ serial }) => serial);
  if (byPlatform) return [byPlatform];
  const byDownload = compare(({ downloadedMs }) => downloadedMs);
  const byStudent = compare(({ packed, time }) => (packed ?? time)?.ms);
  // The student's clock alone can't prove that an upload which arrives later is the older one.
  if (!byDownload && byStudent === 1) return [1, -1];
  return [byDownload, byStudent].filter(Boolean);
}
