// The rules of the teacher's manual, applied to what really happened. This file uses none of the
// classroom's code. It never reads a name, so a rename can't change a true grade.
import { sum } from '../../../../platform/index.ts';
import { dayMs, type Upload, type Week } from './school.ts';
import type { Student } from './teams.ts';
import { findMark, getExtensionDays } from './true-marks.ts';

/** Returns a student's term grade, from 0 to 100. */
export function getTrueTermGrade(weeks: readonly Week[], student: Student): number {
  const attended = weeks.filter(({ students }) => students.includes(student));
  return sum(attended.map((week) => getTruePercent(week, student))) / attended.length;
}

/** Returns a student's points, out of what the exercise is worth today. */
export function getTruePoints(week: Week, student: Student): number {
  return (getTruePercent(week, student) * week.worth) / 100;
}

/** Returns a student's grade for a week, from 0 to 100. */
export function getTruePercent(week: Week, student: Student): number {
  return findMark(week, student)?.value ?? getEarnedPercent(week, student);
}

/** Returns what a student's work earns without manual points. */
export function getEarnedPercent(week: Week, student: Student): number {
  return Math.max(0, ...listCandidates(week, student).map((one) => getScore(week, student, one)));
}

function listCandidates(week: Week, student: Student): Upload[] {
  const work = listWork(week, student);
  return week.school.attempts === 'last' ? work.slice(-1) : listVersions(week, work);
}

/** Lists the uploads of a student's team, oldest first. A stub isn't work. */
export function listWork(week: Week, student: Student): Upload[] {
  return week.listUploads(student).filter(({ code }) => code);
}

/** Of a repository's on-time commits, only the last is an attempt. */
function listVersions({ dueMs }: Week, work: readonly Upload[]): Upload[] {
  const onTime = work.filter(({ isEmailed, submittedMs }) => !isEmailed && submittedMs <= dueMs);
  const isReplaced = (upload: Upload) =>
    onTime.includes(upload) &&
    onTime.findLast(({ student }) => student === upload.student) !== upload;
  return work.filter((upload) => !isReplaced(upload));
}

/** Uploading the same code again isn't new work, so the code keeps its earlier time. */
function findOriginal(work: readonly Upload[], upload: Upload): Upload {
  return work.find(({ code }) => code === upload.code)!;
}

function getScore(week: Week, student: Student, upload: Upload): number {
  if (!upload.code?.isCorrect) return 0;
  if (student.hasDoctorsNote) return 100;
  const { submittedMs } = findOriginal(listWork(week, student), upload);
  const daysLate = (submittedMs - week.dueMs) / dayMs - getExtensionDays(week, student);
  return Math.max(0, 100 - 10 * Math.max(0, Math.ceil(daysLate)));
}
