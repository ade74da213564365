// A roster has one time per student. This file decides which upload that time belongs to, so that
// new work never inherits it.

import type { Answers } from '../../inputs/assignment/answers.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { isSameZone } from '../../inputs/assignment/time-zone.ts';
import {
  addEvidence,
  getTimestamp,
  isPackedAfter,
  otherWeekMs,
  type RosterTime,
  type TimeEvidence,
  zoneMarginMs,
} from '../../uploads/times/time-evidence.ts';
import type { Owner } from '../../uploads/unpacking/downloads/label.ts';
import { hashBytes } from '../../uploads/unpacking/hash-tree.ts';
import type { LearnerSubmissions, LoadedAttempt } from './class-submissions.ts';

const rosterTimeChoices = { roster: "the roster's time is right for this upload" } as const;

/** Returns the `--answer` subject that confirms the roster's time for a single upload. */
export function getRosterTimeSubject({ key, name }: LoadedAttempt, ms: number): string {
  return `time of upload ${hashBytes(key + name + ms).slice(0, 8)}`;
}

type RosterEvidence = Pick<TimeEvidence, 'roster' | 'otherRoster'>;

/** The time that each of a student's uploads already has from a roster. */
type KnownTimes = readonly (RosterTime | undefined)[];

/** Adds what the roster says to each upload's evidence. Teammates who have no time share it. */
export function assignRosterTimes(
  learners: readonly LearnerSubmissions[],
  assignment: Assignment,
  answers: Answers,
): LearnerSubmissions[] {
  const byUpload = new Map<string | undefined, LearnerSubmissions[]>();
  for (const learner of learners) {
    for (const { id } of learner.attempts) byUpload.getOrInsert(id, []).push(learner);
  }
  const hasTeamTime = ({ attempts }: LearnerSubmissions): boolean => {
    const authors = attempts.length > 0 ? byUpload.get(attempts.at(-1)!.id)! : [];
    const times = authors.flatMap(({ person }) => person.submittedMs ?? []);
    return times.length > 1 && new Set(times).size === 1;
  };
  const assigned = learners.map((learner) =>
    assignRosterTime(learner, hasTeamTime(learner), assignment, answers),
  );
  const dated = assigned.flatMap(({ attempts }) => attempts.filter((one) => one.evidence.roster));
  const shared = new Map(dated.map(({ key, path, evidence }) => [key + path, evidence.roster]));
  const share = (one: LoadedAttempt): LoadedAttempt =>
    one.evidence.roster || getTimestamp(one.evidence) !== undefined
      ? one
      : addEvidence(one, { roster: shared.get(one.key + one.path) });
  return assigned.map((learner) => ({ ...learner, attempts: learner.attempts.map(share) }));
}

function assignRosterTime(
  learner: LearnerSubmissions,
  isTeamTime: boolean,
  assignment: Assignment,
  answers: Answers,
): LearnerSubmissions {
  const known = listKnownTimes(learner, assignment);
  const time = readRosterTime(learner, assignment, answers);
  const index =
    time && !time.isConfirmed ? findOwner(learner, known, time, isTeamTime) : known.length - 1;
  const attempts = learner.attempts.map((one, position) => {
    const roster = known[position];
    if (time && position === index) return addEvidence(one, reconcile(one, time, roster, known));
    const isNewer = time && position > index && !roster;
    return addEvidence(one, isNewer ? { otherRoster: { ...time, about: 'older' } } : { roster });
  });
  const owner = attempts[index];
  // An unreadable upload claims nothing, because the teacher is about to repair it.
  const isClaimed = time && owner?.evidence.roster?.ms === time.ms && owner.matches.files.size > 0;
  const claim = isClaimed ? { ms: time.ms, upload: owner.key! } : learner.history?.claim;
  return { ...learner, attempts, claim };
}

/** A teacher can withdraw their own time. The platform's holds until it's read in another zone. */
function listKnownTimes(
  { person, attempts }: LearnerSubmissions,
  { clockZone }: Assignment,
): KnownTimes {
  return attempts.map(({ previousRosterTime: time, origin }) => {
    if (!time || origin === 'kept') return time;
    return (
      time.isWorksheet
        ? isSameZone(time.clockZone, clockZone, time.ms)
        : person.submittedMs !== null
    )
      ? time
      : undefined;
  });
}

function readRosterTime(
  learner: LearnerSubmissions,
  { clockZone }: Assignment,
  answers: Answers,
): RosterTime | undefined {
  const { submittedMs: ms, sources, hasWorksheetTime: isWorksheet = false } = learner.person;
  const last = learner.attempts.at(-1);
  if (ms === null || !last) return undefined;
  const subject = getRosterTimeSubject(last, ms);
  const isConfirmed =
    answers.list().some(([one]) => one === subject) &&
    answers.getChoice(subject, rosterTimeChoices) === 'roster';
  const detail = sources?.submittedMs ?? `the roster's "submitted" column`;
  return {
    ms,
    detail,
    clockZone,
    isConfirmed,
    isWorksheet,
    hasOtherNumber: isWorksheet && hasOtherNumber(learner),
  };
}

/** Moodle numbers the participants anew for each assignment. A group has a number of its own. */
function hasOtherNumber({ person, ownSubmissions = [] }: LearnerSubmissions): boolean {
  const listNumbers = ({ accounts = [] }: Pick<Owner, 'accounts'>) =>
    accounts.filter(({ platform }) => platform === 'Moodle').map(({ name }) => name);
  const inDownload = ownSubmissions.flatMap(({ owners }) => owners.flatMap(listNumbers));
  return (
    person.group === '' &&
    inDownload.length > 0 &&
    listNumbers(person).some((number) => !inDownload.includes(number))
  );
}

/** Returns the index of the upload that a time belongs to, or -1 if that upload is gone. */
function findOwner(
  { attempts, history, ownSubmissions = [] }: LearnerSubmissions,
  known: KnownTimes,
  { ms, isWorksheet }: RosterTime,
  isTeamTime: boolean,
): number {
  const knownIndex = known.findLastIndex((time) => time?.ms === ms);
  if (knownIndex >= 0) return knownIndex;
  const claim = history?.claim;
  if (claim?.ms === ms)
    return attempts.findLastIndex(({ key, contents }) =>
      [key, contents.tree].includes(claim.upload),
    );
  // An older roster may come with an older download, and a row is about the student's own upload
  // rather than a teammate's, unless the teacher has typed one time for the team.
  const ownPaths = ownSubmissions.flatMap(({ attempts }) => attempts.map(({ path }) => path));
  const index = attempts.findLastIndex((one, position) =>
    one.origin
      ? one.origin === 'kept' && !known[position] && !isPackedAfter(one.evidence, ms)
      : (isTeamTime && !isWorksheet) || ownPaths.includes(one.path),
  );
  return index < 0 ? attempts.length - 1 : index;
}

/** Decides whether the roster's time replaces the one that an upload already has. */
function reconcile(
  { evidence }: LoadedAttempt,
  time: RosterTime,
  known: RosterTime | undefined,
  all: KnownTimes,
): RosterEvidence {
  const { downloadedMs = Infinity } = evidence;
  const accepted = { roster: { ...time, downloadedMs: evidence.downloadedMs } };
  const rejected = { roster: known, otherRoster: { ...time, about: 'newer' } } as const;
  if (time.isConfirmed || known?.ms === time.ms) return accepted;
  if (time.ms > downloadedMs + zoneMarginMs) return rejected;
  if (!time.isWorksheet || !known?.isWorksheet)
    return known && mayBeNextWeeks(time, known, evidence) ? rejected : accepted;
  // The student has uploaded again. If a download since then has the same work, its first time
  // holds, unless other work had replaced it in between.
  const wasReplaced = all.some((other) => other && known.ms < other.ms && other.ms < time.ms);
  if (wasReplaced || isPackedAfter(evidence, known.ms)) return accepted;
  const isDownloaded = time.ms <= downloadedMs && known.downloadedMs !== evidence.downloadedMs;
  return time.ms < known.ms || isDownloaded ? { roster: known } : rejected;
}

/** A folder has no download time, so the only sign is that a time from this week has jumped ahead. */
function mayBeNextWeeks(
  { ms }: RosterTime,
  known: RosterTime,
  { firstSeen, downloadedMs }: TimeEvidence,
): boolean {
  const wasThisWeeks = known.ms > (firstSeen?.dueMs ?? Infinity) - otherWeekMs;
  return downloadedMs === undefined && wasThisWeeks && ms >= known.ms + otherWeekMs;
}
