// Heuristics for unparsed values: text about a student that no parser consumed. A value comes from
// the `roster`, a `list` next to the submissions, a platform's `receipt` inside them, or a
// student's own `note`. `listPlausibleMeanings` guesses what it means, from keywords first and
// otherwise from its format, and `findConcern` flags values that need attention anyway. `mentions`
// matches keyword topics, not literal words.
// classroom/README.md has an overview.

import type { Assignment } from '../../inputs/assignment/assignment.ts';
import type { Meaning } from '../../inputs/assignment/meanings.ts';
import { isBlankValue, isNoGroup, isYes } from '../../inputs/assignment/roster-cells.ts';
import { mentions } from '../../inputs/assignment/vocabulary.ts';
import { isTrusted } from '../../uploads/times/upload-time.ts';
import {
  hasAttempts,
  type LearnerSubmissions,
  listUploadTimes,
} from '../attempts/class-submissions.ts';
import { hasStartedWork } from '../attempts/find-exercise-files.ts';
import { isLate } from '../attempts/grade-issues.ts';
import { thresholds } from '../attempts/thresholds.ts';
import type { UnparsedValue } from '../attempts/unparsed-value.ts';
import { notesFilePattern } from './collect-values.ts';
import type { ColumnProfile } from './column-profile.ts';
import { listTimes } from './meanings.ts';

/** A value, the student it's about, and statistics on the other values in its column. */
export interface Candidate {
  readonly value: UnparsedValue;
  readonly learner: LearnerSubmissions;
  readonly column: ColumnProfile;
  readonly assignment: Assignment;
}

/** What's known about a value without looking at its student's work. */
type Cell = Pick<Candidate, 'value' | 'column'>;

/**
 * Returns whether any rule in this file could apply to a roster cell, if its student's work were
 * late, undated or missing. A class forgets the columns where none could, so a new rule for
 * roster cells has to be covered here too.
 */
export function couldRaiseQuestion(cell: Cell): boolean {
  const { value } = cell;
  if (explainsAbsence(cell) || canBeTeam(cell) || value.mentionedIds?.length) return true;
  if (mentions(value.text, 'void', 'hasWork') || mentions(value.label, 'chosenAttempt'))
    return true;
  return isAboutDeadline(value) || canBeExtraTime(cell) || isRemark(cell);
}

/** Checks for a time near the deadline, a duration, or a word such as "extension" or "excused". */
export function isAboutDeadline(value: UnparsedValue): boolean {
  return value.isNearDeadline || value.duration !== null || meaningsFromKeywords(value).length > 0;
}

/**
 * Returns the meanings to try for a value. The value raises a question if any of them would change
 * the grade.
 */
export function listPlausibleMeanings(candidate: Candidate): Meaning[] {
  const { value, learner, column } = candidate;
  if (value.noteKind === 'struck-row') return ['excused'];
  if (value.noteKind === 'struck-through' || value.noteKind === 'uncalculated') return [];
  if (!hasAttempts(learner)) return explainsAbsence(candidate) ? ['excused'] : [];
  if (isEnrollmentDetail(value)) return [];
  if (value.origin === 'note') return meaningsFromNote(candidate);
  const fromKeywords = meaningsFromKeywords(value);
  return fromKeywords.length > 0 || column.isConstant
    ? fromKeywords
    : meaningsFromFormat(candidate);
}

function meaningsFromKeywords(value: UnparsedValue): Meaning[] {
  const { label, text, origin, late } = value;
  const isAllowance = mentions(label, 'allowance');
  const isExtension = mentionsExtension(value) || isAllowance;
  const mentionsLate = late !== undefined || mentions(label, 'late');
  // A sentence inside a submission may say "late" or "exempt" about anything.
  const isOffTopic =
    isInSubmission(value) && value.isSentence && !mentions(text, 'submitted', 'apology');
  return select({
    submitted:
      mentions(label, 'submitted') ||
      (!isExtension && (mentionsLate || mentions(text, 'submitted'))),
    extension: isExtension,
    // In a roster, "late days" are an allowance that a student can spend.
    late: isAllowance ? origin !== 'roster' : mentionsLate && !isOffTopic,
    excused: mentionsExcuse(value) && !isOffTopic,
  });
}

function meaningsFromFormat({ value, learner, column, assignment }: Candidate): Meaning[] {
  const { label, origin, date, duration, isNumber } = value;
  if (date) {
    if (origin === 'roster' && column.hasUnrelatedDates && !value.isSentence) return [];
    const times = listTimes(value, [0], assignment);
    const knownTime = listUploadTimes(learner, assignment).at(-1)!;
    // If even students without work have a time, it's something like the last login.
    const isForEveryone = origin === 'roster' && column.isFull && column.hasAbsentees;
    const isEnrollment = date.timeMs === null && times.every((ms) => ms <= assignment.dueMs!);
    const repeatsKnown = times.some(
      (ms) => knownTime.ms !== null && Math.abs(ms - knownTime.ms) < thresholds.sameTimeMs,
    );
    return select({
      submitted: !isTrusted(knownTime) && !isForEveryone && !isEnrollment,
      extension: !mentions(label, 'modified') && !repeatsKnown,
    });
  }
  if (duration) {
    // Short durations are everywhere: timeouts, run times, times of day.
    const isNotable =
      column.isSparse || !('hours' in duration.length && duration.length.hours < 24);
    return select({
      extension: isNotable,
      late: isNotable && duration.unknownWords.length === 0 && !(isNumber && origin === 'roster'),
    });
  }
  return select({ extension: canBeExtraTime({ value, column }) });
}

function canBeExtraTime({ value, column }: Cell): boolean {
  // A digit in the header, as in "HW1", marks a score.
  return column.isSparse && column.hasSmallNumbers && !/\d/.test(value.label);
}

/**
 * A student's notes are full of dates and durations, so they only count if they're clearly about
 * submitting.
 */
function meaningsFromNote({ value, learner, assignment }: Candidate): Meaning[] {
  const { label, text, source, date, isSentence } = value;
  const fromKeywords = meaningsFromKeywords(value);
  const now = Date.now();
  const isFuture =
    assignment.dueMs! < now && listTimes(value, [0], assignment).some((ms) => ms > now);
  // In an unpacked folder, a script or an assistant may have left a timestamp.
  const isTimestamp =
    date?.timeMs != null &&
    learner.attempts.some(({ kind }) => kind === 'folder') &&
    !(
      isSentence ||
      notesFilePattern.test(source) ||
      mentions(text, 'irrelevant') ||
      mentionsExtension(value)
    );
  return select({
    submitted: (fromKeywords.includes('submitted') || isTimestamp) && !isFuture,
    extension: mentionsExtension(value),
    late: fromKeywords.includes('late') && (value.late !== undefined || mentions(label, 'late')),
  });
}

/**
 * Checks whether a value could explain why a student has no work: it's an explicit reason, or an
 * unusual value that no student with work has.
 */
function explainsAbsence({ value, column }: Cell): boolean {
  const { label, text, origin, noteKind } = value;
  if (mentionsExcuse(value) || mentions(text, 'noGrade')) return true;
  if (mentions(`${label} ${text}`, 'noWork') || mentions(text, 'team', 'hasWork', 'enrolled'))
    return false;
  // If most students have a date, a different one says nothing, unless it's about leaving.
  const isOneOfMany = column.hasDatesWithWork && !mentions(label, 'noGrade');
  if (value.date && !/\p{L}{4}/u.test(text) && isOneOfMany) return false;
  if (!value.isShared && (column.valuesWithWork.has(text) || column.isConstant)) return false;
  if (isBlankValue(text) && isBlankValue(column.typicalValue ?? '')) return false;
  if (origin === 'roster' && mentions(label, 'status')) return true;
  if (origin === 'roster' && !noteKind && (isOtherTopic(label) || mentionsExtension(value)))
    return false;
  const isUniform =
    column.typicalValue !== undefined &&
    (column.valuesWithWork.size <= thresholds.maxUsualValues || value.isSentence);
  const hasNorm = column.isSparse || (origin === 'roster' && isUniform);
  return hasNorm && (hasWords(text) || column.hasFlags || mentions(label, 'noGrade'));
}

/** Lists the students without work whom a roster cell links to someone who has work. */
export function listLinkedLearners(
  { value, learner, column, assignment }: Candidate,
  byId: ReadonlyMap<string, LearnerSubmissions>,
): [Meaning, LearnerSubmissions][] {
  const { mentionedIds = [], peers = [] } = value;
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const link = (meaning: Meaning, ids: readonly string[]): [Meaning, LearnerSubmissions][] => {
    const team = ids.map((id) => byId.get(id)!);
    const withoutWork = team.filter((one) => !hasStartedWork(one, exercises));
    return withoutWork.length < team.length ? withoutWork.map((one) => [meaning, one]) : [];
  };
  const { id, team } = learner.person;
  // Only students on the roster can be partners. An unmatched entry is claimed by a team's name.
  const classmates = mentionedIds.filter((one) => byId.get(one)!.inRoster);
  const entries = mentionedIds.filter((one) => !classmates.includes(one));
  return [
    ...link('partner', [id, ...classmates]),
    ...link('team', team === 'by-answer' ? [] : [id, ...entries]),
    ...link('team', canBeTeam({ value, column }) ? peers : []),
  ];
}

function canBeTeam({ value: { label, text, peers = [] }, column }: Cell): boolean {
  const words = `${label} ${text}`;
  return (
    peers.length <= thresholds.maxTeamSize &&
    !isNoGroup(text) &&
    !/^\d+[.,]\d+$/.test(text) &&
    (column.hasTeams ||
      mentions(words, 'team') ||
      (mentions(words, 'group') && !mentions(words, 'section')))
  );
}

/** Why a value needs the teacher's attention even though no answer can apply it. */
export type Concern = 'formula' | 'struck' | 'work' | 'attempt' | 'time' | 'excuse' | 'remark';

export function findConcern(candidate: Candidate): Concern | undefined {
  const { value, learner, assignment } = candidate;
  const { label, text, origin, noteKind } = value;
  if (noteKind === 'struck-through') return 'struck';
  if (noteKind === 'uncalculated') {
    const losesPoints = hasAttempts(learner)
      ? isLate(learner, assignment)
      : !mentionsExtension(value);
    return losesPoints || isOtherTopic(label) || mentionsExcuse(value) ? 'formula' : undefined;
  }
  if (!hasAttempts(learner)) {
    const hasTime = value.isNearDeadline && mentions(label, 'submitted');
    return hasTime || mentions(text, 'hasWork') ? 'work' : undefined;
  }
  if (mentions(label, 'chosenAttempt')) return isLastAttempt(text, learner) ? undefined : 'attempt';
  if (origin !== 'note' && mentions(text, 'void')) return 'work';
  if (isBlankValue(text) || isEnrollmentDetail(value)) return undefined;
  if (isPartlyReadTime(candidate)) return 'time';
  if (isLate(learner, assignment)) return isRemark(candidate) ? 'remark' : undefined;
  return isUnparsedTime(candidate) ? 'time' : undefined;
}

function isLastAttempt(number: string, { attempts }: LearnerSubmissions): boolean {
  const { upload, matches } = attempts.at(-1)!;
  const numbers = `${upload} ${[...matches.files.values()]}`.match(/\d+/g) ?? ['1'];
  return !/^-?\d+$/.test(number) || numbers.map(Number).includes(Number(number));
}

/** Checks for text that might excuse a late submission, such as "doctor's note". */
function isRemark({ value, column }: Cell): boolean {
  const { label, text, isSentence } = value;
  if (mentions(text, 'extension')) return true;
  if (isInSubmission(value)) return !isParsed(value) && mentions(label, 'extension');
  if (mentions(text, 'noGrade')) return true;
  if (isParsed(value) && !isSentence && !value.hasUnknownWords) return mentions(text, 'approval');
  if (mentionsExtension(value) || mentions(label, 'allowance')) return !column.isConstant;
  return column.isSparse && !isOtherTopic(label) && hasWords(text);
}

/** Checks for a submission time with a word that could move it to either side of the deadline. */
function isPartlyReadTime({ value, learner, assignment }: Candidate): boolean {
  const { label, origin, date, isNearDeadline, hasUnknownWords } = value;
  if (!assignment.late || !hasUnknownWords || !isNearDeadline || origin === 'note') return false;
  const wouldCount =
    origin === 'roster' || !isTrusted(listUploadTimes(learner, assignment).at(-1)!);
  return date!.timeMs !== null && wouldCount && mentions(label, 'submitted');
}

/** Checks whether the label suggests a time or lateness but the value can't be parsed. */
function isUnparsedTime({ value, learner, assignment }: Candidate): boolean {
  const { label, text, origin } = value;
  const isKnown = isTrusted(listUploadTimes(learner, assignment).at(-1)!);
  if (!assignment.late || isKnown || isParsed(value)) return false;
  if (mentions(label, 'late')) return !mentions(label, 'allowance');
  return origin === 'roster' && mentions(label, 'submitted') && /\d[:/]\d/.test(text);
}

/**
 * Checks for a registrar's date, number or flag, as under "Drop deadline" or "Late registration".
 * It may explain why a student has no work, but not when work was submitted or due.
 */
function isEnrollmentDetail(value: UnparsedValue): boolean {
  const { label, text, origin, date, isNumber, isSentence } = value;
  if (origin !== 'roster' || isSentence) return false;
  if (mentions(text, 'enrolled')) return mentions(label, 'enrollment', 'status');
  // A longer label is about something else, as in "Registered with disability services".
  const isFlag = isYes(text) && label.trim().split(/[\s_]+/).length <= 2;
  return (
    mentions(label, 'enrollment') &&
    (date !== null || isNumber || isFlag) &&
    !mentions(text, 'deadline', 'noGrade') &&
    !mentions(`${label} ${text}`, 'extension', 'allowance', 'submitted', 'excused')
  );
}

function mentionsExtension({ label, text, origin }: UnparsedValue): boolean {
  // Students write "due" and "until" about all kinds of things.
  const hasDeadline = mentions(origin === 'note' ? label : `${label} ${text}`, 'deadline');
  return hasDeadline || mentions(`${label} ${text}`, 'extension');
}

function mentionsExcuse({ label, text }: UnparsedValue): boolean {
  return !isBlankValue(text) && (mentions(label, 'excused') || mentions(text, 'excused'));
}

function isOtherTopic(label: string): boolean {
  return mentions(label, 'submitted', 'late', 'team', 'group');
}

function isParsed({ date, duration, isNumber, late }: UnparsedValue): boolean {
  return date !== null || duration !== null || isNumber || late !== undefined;
}

function isInSubmission({ origin }: UnparsedValue): boolean {
  return origin === 'note' || origin === 'receipt';
}

function hasWords(text: string): boolean {
  return /\p{L}|[✓✔]/u.test(text);
}

/** Returns the meanings whose condition is true. */
function select(conditions: Partial<Record<Meaning, boolean>>): Meaning[] {
  return (Object.keys(conditions) as Meaning[]).filter((meaning) => conditions[meaning]);
}
