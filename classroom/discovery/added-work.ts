import type { Assignment } from '../assignment/assignment.ts';
import type { AddedWork } from '../store/adjustments.ts';
import { Teams } from '../teams/teams.ts';
import { isMarkedLate } from '../times/time-evidence.ts';
import { isTrusted, type UploadTime } from '../times/upload-time.ts';
import type { LearnerSubmissions, LoadedAttempt } from './class-submissions.ts';
import { listUploadTimes } from './class-submissions.ts';
import type { HistoryOptions } from './earlier-uploads.ts';
import { findFormerTeam, listSuccessors } from './former-owners.ts';
import { restoreUpload } from './upload-history.ts';

/** Places the work from `class add` among the attempts of its student and their team, by time. */
export function insertAddedWork(
  learners: readonly LearnerSubmissions[],
  assignment: Assignment,
  options: HistoryOptions,
): LearnerSubmissions[] {
  const people = learners.map(({ person }) => person);
  const added = options.history.additions.flatMap(({ learner, work }) => {
    const attempt = toAttempt(learner, work!, options);
    if (people.some(({ id }) => id === learner)) return { owner: learner, work: work!, attempt };
    // The student has dropped the class, but their team keeps the work.
    const formerTeam = findFormerTeam(
      options.history.learners,
      ({ relativePath }) => relativePath === attempt.relativePath,
    );
    const [heir] = formerTeam ? listSuccessors(formerTeam, people) : [];
    return heir ? { owner: heir.id, work: work!, attempt: { ...attempt, formerTeam } } : [];
  });
  const teams = new Teams(learners);
  return learners.map((learner) => {
    let { attempts } = learner;
    const shared = added.filter(({ owner }) => teams.areTeammates(owner, learner.person.id));
    for (const { work, attempt } of shared) {
      attempts = attempts.flatMap((one) => withoutAddedFiles(one, work));
      const order = listUploadTimes({ ...learner, attempts }, assignment).map((time, index) =>
        isBefore(attempts[index]!, time, work, assignment.dueMs),
      );
      const index = order.findLastIndex(Boolean) + 1;
      const hasUnsureOrder = order.at(-1) === null;
      attempts = attempts.toSpliced(index, 0, { ...attempt, hasUnsureOrder });
    }
    return { ...learner, attempts };
  });
}

/** Work that was added from among the submissions must not also count there, with another time. */
function withoutAddedFiles(attempt: LoadedAttempt, work: AddedWork): LoadedAttempt[] {
  if (!work.takenFrom.includes(attempt.key!)) return [attempt];
  const { matches, contents } = attempt;
  const added = new Set(work.files.map(([, hash]) => hash));
  const files = new Map(
    [...matches.files].filter(([, path]) => !added.has(contents.files.get(path)!)),
  );
  return files.size > 0 ? [{ ...attempt, matches: { ...matches, files } }] : [];
}

function toAttempt(
  learner: string,
  { name, kind, tree, files, source, submittedMs, goalReports, recordedScores }: AddedWork,
  { history, catalog }: HistoryOptions,
): LoadedAttempt {
  const place = {
    name,
    kind,
    path: `${source}/${name}`,
    relativePath: `${learner}/${name}`,
    upload: '',
  };
  return restoreUpload(
    {
      ...place,
      key: source,
      tree,
      files,
      evidence: { stated: { ms: submittedMs, detail: '`class add`' } },
      orderingTime: { ms: submittedMs, source: 'platform' },
      goalReports,
      recordedScores,
      origin: 'added',
    },
    history.trees,
    catalog,
  );
}

/** Returns whether an upload came before the added work, or null if nothing shows that. */
function isBefore(
  { evidence, key }: LoadedAttempt,
  time: UploadTime,
  { submittedMs, knownUploads }: AddedWork,
  dueMs: number | null,
): boolean | null {
  if (isTrusted(time)) return time.ms! <= submittedMs;
  const { packedMs, firstSeen } = evidence;
  const late = isMarkedLate(evidence);
  if (dueMs !== null && late !== undefined && late !== submittedMs > dueMs) return !late;
  if ((firstSeen?.absentMs ?? 0) > submittedMs) return false;
  const estimateMs = (time.reason.kind === 'files' ? null : time.ms) ?? packedMs;
  if (estimateMs && estimateMs <= submittedMs) return true;
  const downloadedMs = firstSeen?.downloadedMs ?? Infinity;
  // The student's clock proves nothing if the download's time or its late mark contradicts it.
  if (estimateMs)
    return downloadedMs < estimateMs || (late === false && time.ms === null) ? null : false;
  // A teacher who adds work to an undated upload means it as a correction.
  const existedMs = time.ms ?? downloadedMs;
  return existedMs <= submittedMs || knownUploads.includes(key!) || null;
}
