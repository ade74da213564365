// A student's grade, from what they really wrote and what the teacher meant. This file uses none of
// the classroom's code, and never reads a roster or a name.
import { dayMs, type Grant, hourMs, type Student, type Upload, type Week } from './school.ts';

/** Returns a student's points, or null if only the teacher can say, so that the grade has to wait. */
export function getTruePoints(week: Week, student: Student): number | null {
  const work = findCountedWork(week, student);
  const earned = work ? getEarnedPoints(week, student, work) : 0;
  const mark = findMark(week, student);
  if (!mark) return earned;
  if (!work || week.received.indexOf(work) < mark.receivedCount) return mark.value;
  // The teacher hasn't seen this work. Points mustn't hide an improvement, or go to another team's.
  const isSameTeam = !mark.item || week.areSame(mark.item.owners, work.owners);
  return isSameTeam && earned <= mark.value ? mark.value : null;
}

export function findMark(week: Week, student: Student): Grant | undefined {
  const { own, team } = week.getGrants('points', student);
  return own ?? team;
}

/** Returns the last or the best of the uploads that a student wrote. Of equals, it's the oldest. */
export function findCountedWork(week: Week, student: Student): Upload | undefined {
  const written = week.received
    .filter((one) => one.owners.includes(student) && !week.ignored.has(one))
    .toSorted((a, b) => a.submittedMs - b.submittedMs);
  if (week.rules.attempts === 'last') return written.at(-1);
  const getPoints = (upload: Upload) => getEarnedPoints(week, student, upload);
  return written.toSorted((a, b) => getPoints(b) - getPoints(a))[0];
}

export function getExtensionHours(week: Week, student: Student): number {
  const { own, team, isOwnNewer } = week.getGrants('extension', student);
  return own && isOwnNewer ? own.value : Math.max(own?.value ?? 0, team?.value ?? 0);
}

/** Each day late, or part of one, costs 10%. */
function getEarnedPoints(week: Week, student: Student, { points, submittedMs }: Upload): number {
  const lateMs = submittedMs - week.dueMs - getExtensionHours(week, student) * hourMs;
  const daysLate = Math.max(0, Math.ceil(lateMs / dayMs));
  return (points * Math.max(0, 10 - daysLate)) / 10;
}
