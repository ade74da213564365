import type { Assignment } from '../../inputs/assignment/assignment.ts';
import {
  type DurationUnit,
  findDuration,
  findDurationUnit,
} from '../../inputs/assignment/duration.ts';
import { type Extension, getExtendedDueMs } from '../../inputs/assignment/late-policy.ts';
import type { Meaning } from '../../inputs/assignment/meanings.ts';
import { isBlankValue, isYes } from '../../inputs/assignment/roster-cells.ts';
import { type RosterLearner, withSource } from '../../inputs/assignment/roster-learner.ts';
import { mentions } from '../../inputs/assignment/vocabulary.ts';
import { endOfDayMs } from '../../inputs/assignment/written-date.ts';
import { addEvidence, getTimestamp, type LateMark } from '../../uploads/times/time-evidence.ts';
import { resolveTimeZone } from '../../uploads/unpacking/downloads/parse-platform-time.ts';
import type { LearnerSubmissions, LoadedAttempt } from '../attempts/class-submissions.ts';
import { getAttemptKey } from '../attempts/format-learner.ts';
import { thresholds } from '../attempts/thresholds.ts';
import type { UnparsedValue } from '../attempts/unparsed-value.ts';

/**
 * Returns the student as they would be if the value had this meaning. The array is empty if the
 * meaning doesn't explain the value, and has several entries if the value is ambiguous, such as a
 * date without a time.
 */
export function interpret(
  meaning: Meaning,
  value: UnparsedValue,
  learner: LearnerSubmissions,
  assignment: Assignment,
): LearnerSubmissions[] {
  const { text, label, mentionedIds = [], peers = [] } = value;
  const durationIn = (unit?: DurationUnit) =>
    value.date ? [] : (findDuration(text, unit ?? findDurationUnit(label))?.length ?? []);
  const deadlines = () =>
    listTimes(value, [endOfDayMs], assignment).map((untilMs) => ({ untilMs }));
  const extend = (...extensions: (Extension | Extension[])[]) =>
    extensions.flat().map((extension) => withExtension(learner, value, extension, assignment));
  if (contradicts(value, meaning)) return [];
  switch (meaning) {
    case 'submitted':
      return listTimes(value, [0, endOfDayMs - 59_000], assignment).flatMap((ms) =>
        withTime(learner, value, ms),
      );
    case 'late': {
      const [length] = [durationIn(findDurationUnit(label) ?? 'days')].flat();
      const ms = length && getExtendedDueMs(assignment.dueMs, length, assignment.timeZone);
      if (ms && !isBlankValue(text)) return withTime(learner, value, ms);
      const late = value.late ?? (isYes(text) || undefined);
      if (late === undefined) return [];
      const mark: LateMark = { by: 'answer', isLate: late, detail: describeSource(value) };
      return [
        withAttempt(learner, value, (one) =>
          addEvidence(one, { marks: [...(one.evidence.marks ?? []), mark] }),
        ),
      ];
    }
    case 'extension':
      return extend(deadlines(), isBlankValue(text) ? [] : durationIn());
    case 'until':
      return extend(deadlines());
    case 'days':
    case 'hours':
      return isBlankValue(text) ? [] : extend(durationIn(meaning));
    // Teams were already formed when the roster was read, so these two only report whether the
    // answer explains the value.
    case 'partner':
      return mentionedIds.length > 0 || learner.person.team === 'by-answer' ? [learner] : [];
    case 'team':
      return peers.length > 1 ? [learner] : [];
    case 'excused':
      return isExcuse(value, learner) ? [excuse(learner, value)] : [];
    case 'ignore':
      return [learner];
  }
}

/** Returns whether an answer may apply one of `interpret`'s results, which must be the only one. */
export function canApply(meaning: Meaning, { isShared, hasUnknownWords }: UnparsedValue): boolean {
  const isAboutTime = /^(?:submitted|late|extension|until|days|hours)$/.test(meaning);
  return meaning === 'ignore' || !(isShared || (isAboutTime && hasUnknownWords));
}

/**
 * A value's own words override the answer for its column: "2 days late" isn't an extension, and
 * "extension until 3 May" isn't a submission time.
 */
function contradicts({ text, late }: UnparsedValue, meaning: Meaning): boolean {
  const isExtension = mentions(text, 'extension', 'deadline');
  const isSubmission = late !== undefined || mentions(text, 'submitted');
  if (meaning === 'submitted' || meaning === 'late') return isExtension && !isSubmission;
  return /^(?:extension|until|days|hours)$/.test(meaning) && isSubmission && !isExtension;
}

export function excuse(learner: LearnerSubmissions, value: UnparsedValue): LearnerSubmissions {
  return withPerson(learner, value, { excused: true });
}

/** Describes the value's column or file, as in `the roster's "Status" column`. */
export function describeSource({ subject, origin, noteKind }: UnparsedValue): string {
  if (origin !== 'roster') return `the values in "${subject}"`;
  return noteKind ? `the roster's ${subject}` : `the roster's "${subject}" column`;
}

function withPerson(
  learner: LearnerSubmissions,
  value: UnparsedValue,
  change: Partial<RosterLearner>,
): LearnerSubmissions {
  return { ...learner, person: withSource(learner.person, describeSource(value), change) };
}

/**
 * In a roster column, any value counts as an excuse. A file also lists other students, so there the
 * value must state a reason.
 */
function isExcuse(
  { origin, label, text, subject, source }: UnparsedValue,
  learner: LearnerSubmissions,
): boolean {
  if (isBlankValue(text)) return false;
  if (origin === 'roster' || mentions(label, 'excused')) return true;
  return mentions(text, 'excused', 'noGrade') || (subject === source && !learner.attempts.length);
}

/**
 * Returns every timestamp that the value could mean. `defaults` are the times of day to try if it
 * has none.
 */
export function listTimes(
  { date }: UnparsedValue,
  defaults: readonly number[],
  { clockZone = null }: Assignment,
): number[] {
  if (!date) return [];
  const times = date.timeMs === null ? defaults : [date.timeMs];
  return date.days
    .flatMap((day) =>
      times.map((ms) => resolveTimeZone(day + ms, date.zone, { timeZone: clockZone })),
    )
    .flatMap(({ ms, zone }) => [ms, ...(zone?.othersMs ?? [])]);
}

/** Applies an extension, unless it would shorten one that the student already has. */
function withExtension(
  learner: LearnerSubmissions,
  value: UnparsedValue,
  extension: Extension,
  assignment: Assignment,
): LearnerSubmissions {
  const { dueMs, timeZone } = assignment;
  const { person } = learner;
  const isDeadline =
    'untilMs' in extension && Math.abs(extension.untilMs - (dueMs ?? 0)) < thresholds.sameTimeMs;
  const isShorter =
    person.extension &&
    getExtendedDueMs(dueMs, extension, timeZone)! <=
      getExtendedDueMs(dueMs, person.extension, timeZone)!;
  return isDeadline || isShorter ? learner : withPerson(learner, value, { extension });
}

/** A time in the roster overrides the platform's, and the platform's overrides a time in a file. */
function withTime(
  learner: LearnerSubmissions,
  value: UnparsedValue,
  ms: number,
): LearnerSubmissions[] {
  if (learner.attempts.length === 0) return [];
  if (value.origin === 'roster')
    return [withPerson(learner, value, { submittedMs: ms, hasWorksheetTime: false })];
  const stated = { ms, detail: describeSource(value) };
  const orderingTime = { ms, source: 'platform' } as const;
  return [withAttempt(learner, value, (one) => addEvidence({ ...one, orderingTime }, { stated }))];
}

function withAttempt(
  learner: LearnerSubmissions,
  value: UnparsedValue,
  change: (attempt: LoadedAttempt) => LoadedAttempt,
): LearnerSubmissions {
  const { person, attempts } = learner;
  const attempt = attempts.find((one) => getAttemptKey(one) === value.attempt) ?? attempts.at(-1);
  if (person.submittedMs !== null || !attempt || getTimestamp(attempt.evidence)) return learner;
  const changed = attempts.map((one) => (one === attempt ? change(one) : one));
  return { ...learner, attempts: changed };
}
