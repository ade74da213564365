import type { Assignment } from '../../inputs/assignment/assignment.ts';
import type { AddedWork, Addition } from '../../store/adjustments.ts';
import { isMarkedLate } from '../../uploads/times/time-evidence.ts';
import { isTrusted, type UploadTime } from '../../uploads/times/upload-time.ts';
import type { AuthorLog } from '../authorship/author-log.ts';
import type { TeamContext } from '../authorship/decide-authors.ts';
import type { EvidenceReader } from '../authorship/read-evidence.ts';
import {
  type ClassSubmissions,
  type LearnerSubmissions,
  type LoadedAttempt,
  listUploadTimes,
} from './class-submissions.ts';
import type { HistoryOptions } from './earlier-uploads.ts';
import { restoreUpload } from './upload-history.ts';

/** Decides the authors of the work from `class add`, by the same evidence as for a download. */
export function decideAdditions(
  additions: readonly Addition[],
  log: AuthorLog,
  context: TeamContext,
  reader: EvidenceReader,
): void {
  for (const addition of additions) {
    const { learner, work } = addition;
    const found = {
      key: work!.source,
      name: work!.name,
      path: getAddedPath(addition),
      tree: '',
      isFolder: false,
    };
    // Such an upload is decided with the rest, from what's on record.
    if (!context.teams.has(learner) && log.findUnmatched(found)) continue;
    const team = context.teams.getTeam(learner);
    // Without a team, it's for those with whom the student has submitted so far.
    const shared = team
      ? undefined
      : log.list().findLast((one) => one.key && !one.team && one.senders.includes(learner));
    const { signatures } = work!;
    const evidence = reader.read({
      senders: shared?.senders ?? [learner],
      team,
      path: signatures ? work!.name : '',
      signatures: signatures ?? [],
      partners: [],
    });
    log.decide(found, evidence, context);
  }
}

/** Added work is in no download, so it's filed under its student. */
export function getAddedPath({ learner, work }: Addition): string {
  return `${learner}/${work!.name}`;
}

/** Places the work from `class add` among the attempts of its authors, by time. */
export function insertAddedWork(
  { learners, authors }: Pick<ClassSubmissions, 'learners' | 'authors'>,
  assignment: Assignment,
  options: HistoryOptions,
): LearnerSubmissions[] {
  const added = options.history.additions.map((addition) => {
    const work = addition.work!;
    const records = authors.filter(({ key }) => key === work.source);
    const record = records.find(({ path }) => path === getAddedPath(addition)) ?? records.at(-1)!;
    return { record, work, attempt: toAttempt(record.id, addition, options) };
  });
  return learners.map((learner) => {
    let { attempts } = learner;
    const shared = added.filter(({ record }) => record.authors.includes(learner.person.id));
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
  id: string,
  addition: Addition,
  { history, catalog }: HistoryOptions,
): LoadedAttempt {
  const { name, kind, tree, files, source, submittedMs, goalReports, recordedScores } =
    addition.work!;
  const place = {
    name,
    kind,
    path: `${source}/${name}`,
    relativePath: getAddedPath(addition),
    upload: '',
  };
  return restoreUpload(
    {
      ...place,
      id,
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
