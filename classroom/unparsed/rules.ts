// Decides which unread values raise a question. docs/questions.md describes these rules in the same order.

import type { Assignment } from '../assignment/assignment.ts';
import { isBlankValue, isNoGroup } from '../assignment/roster-cells.ts';
import { mentions } from '../assignment/vocabulary.ts';
import { hasAttempts, type LearnerSubmissions } from '../discovery/class-submissions.ts';
import { notesFilePattern } from './collect-values.ts';
import type { ColumnProfile } from './column-profile.ts';
import { isLate } from './grade-issues.ts';
import { listTimes, type Meaning } from './meanings.ts';
import { thresholds } from './thresholds.ts';
import type { UnreadValue } from './unread-value.ts';

/** A value, and all that the rules may know about it. */
export interface Candidate {
  readonly value: UnreadValue;
  readonly learner: LearnerSubmissions;
  readonly column: ColumnProfile;
  readonly assignment: Assignment;
}

/** The meanings to try for a value. It raises a question if one of them would change the grade. */
export function listPlausibleMeanings(candidate: Candidate): Meaning[] {
  const { value, learner, column } = candidate;
  if (value.aside === 'struck-row') return ['excused'];
  if (value.aside === 'struck-through' || value.aside === 'uncalculated') return [];
  if (!hasAttempts(learner)) return explainsAbsence(candidate) ? ['excused'] : [];
  if (value.origin === 'note') return meaningsOfNote(candidate);
  const named = meaningsByWords(value);
  return named.length > 0 || column.isConstant ? named : meaningsByShape(candidate);
}

function meaningsByWords(value: UnreadValue): Meaning[] {
  const { label, text, origin, late } = value;
  const isAllowance = mentions(label, 'allowance');
  const isExtension = saysExtension(value) || isAllowance;
  const saysLate = late !== undefined || mentions(label, 'late');
  // A sentence inside a submission can be about any late or exempt thing.
  const isOffTopic =
    isInSubmission(value) && value.isSentence && !mentions(text, 'submitted', 'apology');
  return select({
    submitted:
      mentions(label, 'submitted') || (!isExtension && (saysLate || mentions(text, 'submitted'))),
    extension: isExtension,
    // In a roster, "late days" are days that a learner may spend.
    late: isAllowance ? origin !== 'roster' : saysLate && !isOffTopic,
    excused: saysExcused(value) && !isOffTopic,
  });
}

function meaningsByShape({ value, learner, column, assignment }: Candidate): Meaning[] {
  const { label, origin, date, duration, isNumber } = value;
  if (date) {
    const times = listTimes(value, [0], assignment);
    const known = learner.attempts.at(-1)!.time;
    // If even learners without work have a time, it's something like the last login.
    const isForEveryone = origin === 'roster' && column.isFull && column.hasAbsentees;
    const isEnrollment = date.timeMs === null && times.every((ms) => ms <= assignment.dueMs!);
    const repeatsKnown = times.some(
      (ms) => known && Math.abs(ms - known.ms) < thresholds.sameTimeMs,
    );
    return select({
      submitted: known?.source !== 'platform' && !isForEveryone && !isEnrollment,
      extension: !mentions(label, 'modified') && !repeatsKnown,
    });
  }
  if (duration) {
    // Short durations are everywhere: timeouts, run times, times of day.
    const isNotable =
      column.isSparse || !('hours' in duration.length && duration.length.hours < 24);
    return select({
      extension: isNotable,
      late: isNotable && duration.isEntireText && !(isNumber && origin === 'roster'),
    });
  }
  // A digit in the header, as in "HW1", marks a score.
  return select({ extension: column.isSparse && column.hasSmallNumbers && !/\d/.test(label) });
}

/** A learner's notes are full of dates and durations, so they count only if they clearly speak of handing in. */
function meaningsOfNote({ value, learner, assignment }: Candidate): Meaning[] {
  const { label, text, source, date, isSentence } = value;
  const named = meaningsByWords(value);
  const now = Date.now();
  const isFuture =
    assignment.dueMs! < now && listTimes(value, [0], assignment).some((ms) => ms > now);
  // In an unpacked folder, a script or an assistant may have left a timestamp.
  const isStamp =
    date?.timeMs != null &&
    learner.attempts.some(({ kind }) => kind === 'folder') &&
    !(
      isSentence ||
      notesFilePattern.test(source) ||
      mentions(text, 'irrelevant') ||
      saysExtension(value)
    );
  return select({
    submitted: (named.includes('submitted') || isStamp) && !isFuture,
    extension: saysExtension(value),
    late: named.includes('late') && (value.late !== undefined || mentions(label, 'late')),
  });
}

/** For a learner without work: a reason in so many words, or an unusual value that no learner with work has. */
function explainsAbsence({ value, column }: Candidate): boolean {
  const { label, text, origin, aside } = value;
  if (saysExcused(value) || mentions(text, 'noGrade')) return true;
  if (mentions(`${label} ${text}`, 'noWork') || mentions(text, 'team', 'hasWork')) return false;
  if (!value.isShared && (column.valuesWithWork.has(text) || column.isConstant)) return false;
  if (isBlankValue(text) && isBlankValue(column.typicalValue ?? '')) return false;
  if (origin === 'roster' && mentions(label, 'status')) return true;
  if (origin === 'roster' && !aside && (isOtherTopic(label) || saysExtension(value))) return false;
  const hasNorm = column.isSparse || (origin === 'roster' && column.typicalValue !== undefined);
  return hasNorm && (hasWords(text) || column.hasFlags || mentions(label, 'noGrade'));
}

/** Learners without work whom a roster cell links with somebody who has work. */
export function listLinked(
  { value, learner, column }: Candidate,
  byId: ReadonlyMap<string, LearnerSubmissions>,
): [Meaning, LearnerSubmissions][] {
  const { label, text, named = [], peers = [] } = value;
  const link = (meaning: Meaning, ids: readonly string[]): [Meaning, LearnerSubmissions][] => {
    const team = ids.map((id) => byId.get(id)!);
    return team.some(hasAttempts)
      ? team.filter((one) => !hasAttempts(one)).map((one) => [meaning, one])
      : [];
  };
  const words = `${label} ${text}`;
  const canBeTeam =
    peers.length <= thresholds.maxTeamSize &&
    !isNoGroup(text) &&
    !/^\d+[.,]\d+$/.test(text) &&
    (column.hasTeams ||
      mentions(words, 'team') ||
      (mentions(words, 'group') && !mentions(words, 'section')));
  return [
    ...link('partner', [learner.person.id, ...named]),
    ...link('team', canBeTeam ? peers : []),
  ];
}

/** Why a value needs the teacher even though no answer can apply it. */
export type Concern = 'formula' | 'struck' | 'work' | 'attempt' | 'time' | 'excuse' | 'remark';

export function findConcern(candidate: Candidate): Concern | undefined {
  const { value, learner, assignment } = candidate;
  const { label, text, origin, aside } = value;
  if (aside === 'struck-through') return 'struck';
  if (aside === 'uncalculated') {
    const losesPoints = hasAttempts(learner) ? isLate(learner, assignment) : !saysExtension(value);
    return losesPoints || isOtherTopic(label) || saysExcused(value) ? 'formula' : undefined;
  }
  if (!hasAttempts(learner)) {
    const hasTime = value.isNearDeadline && mentions(label, 'submitted');
    return hasTime || mentions(text, 'hasWork') ? 'work' : undefined;
  }
  if (mentions(label, 'chosenAttempt')) return isLastAttempt(text, learner) ? undefined : 'attempt';
  if (origin !== 'note' && mentions(text, 'void')) return 'work';
  if (isBlankValue(text)) return undefined;
  if (isLate(learner, assignment)) return isRemark(candidate) ? 'remark' : undefined;
  return isUnparsedTime(candidate) ? 'time' : undefined;
}

function isLastAttempt(number: string, { attempts }: LearnerSubmissions): boolean {
  const { upload, matches } = attempts.at(-1)!;
  const numbers = `${upload} ${[...matches.files.values()]}`.match(/\d+/g) ?? ['1'];
  return !/^-?\d+$/.test(number) || numbers.map(Number).includes(Number(number));
}

/** Words beside a late penalty, such as "doctor's note", that might be an extension. */
function isRemark({ value, column }: Candidate): boolean {
  const { label, text, isSentence } = value;
  if (mentions(text, 'extension')) return true;
  if (isInSubmission(value)) return !isParsed(value) && mentions(label, 'extension');
  if (mentions(text, 'noGrade')) return true;
  if (isParsed(value) && !isSentence) return mentions(text, 'approval');
  if (saysExtension(value) || mentions(label, 'allowance')) return !column.isConstant;
  return column.isSparse && !isOtherTopic(label) && hasWords(text);
}

/** The label promises a time or a lateness, but the value can't be parsed. */
function isUnparsedTime({ value, learner, assignment }: Candidate): boolean {
  const { label, text, origin } = value;
  const isKnown = learner.attempts.at(-1)!.time?.source === 'platform';
  if (!assignment.late || isKnown || isParsed(value)) return false;
  if (mentions(label, 'late')) return !mentions(label, 'allowance');
  return origin === 'roster' && mentions(label, 'submitted') && /\d[:/]\d/.test(text);
}

function saysExtension({ label, text, origin }: UnreadValue): boolean {
  // Learners write "due" and "until" about all kinds of things.
  const hasDeadline = mentions(origin === 'note' ? label : `${label} ${text}`, 'deadline');
  return hasDeadline || mentions(`${label} ${text}`, 'extension');
}

function saysExcused({ label, text }: UnreadValue): boolean {
  return !isBlankValue(text) && (mentions(label, 'excused') || mentions(text, 'excused'));
}

function isOtherTopic(label: string): boolean {
  return mentions(label, 'submitted', 'late', 'team', 'group');
}

function isParsed({ date, duration, isNumber, late }: UnreadValue): boolean {
  return date !== null || duration !== null || isNumber || late !== undefined;
}

function isInSubmission({ origin }: UnreadValue): boolean {
  return origin === 'note' || origin === 'receipt';
}

function hasWords(text: string): boolean {
  return /\p{L}|[✓✔]/u.test(text);
}

function select(conditions: Partial<Record<Meaning, boolean>>): Meaning[] {
  return (Object.keys(conditions) as Meaning[]).filter((meaning) => conditions[meaning]);
}
