// The rules of the teacher's manual, applied to what really happened. This file uses none of the
// classroom's code. It never reads a name, so a rename can't change a true grade.
import { sum } from '../../../../platform/index.ts';
import { dayMs, type Upload, type Week } from './school.ts';
import type { Grant, Student } from './teams.ts';
import { listExtensions, listMarks } from './true-marks.ts';

/** Returns a student's term grade, from 0 to 100. */
export function getTrueTermGrade(weeks: readonly Week[], student: Student): number {
  const attended = weeks.filter(({ students }) => students.includes(student));
  return sum(attended.map((week) => getTruePercent(week, student))) / attended.length;
}

/** Returns a student's points, out of what the exercise is worth today. */
export function getTruePoints(week: Week, student: Student): number {
  return (getTruePercent(week, student) * week.worth) / 100;
}

/** Returns a student's grade for a week, from 0 to 100, or NaN if the teacher has to choose. */
export function getTruePercent(week: Week, student: Student): number {
  const marks = listMarks(week, student);
  if (marks.length > 0) return getAgreed(marks);
  const getBest = (days: number) =>
    Math.max(0, ...listCandidates(week, student).map((one) => getScore(week, student, one, days)));
  return getAgreed(listExtensions(week, student).map(getBest));
}

/** Returns NaN if the teacher has to choose. */
export function getTrueExtensionDays(week: Week, student: Student): number {
  return getAgreed(listExtensions(week, student));
}

/** Describes points for a student's team, which follow the upload that counts for the student. */
export function draftTeamMark(week: Week, student: Student, percent: number): Grant {
  const days = Math.max(...listExtensions(week, student));
  const score = (upload: Upload) => getScore(week, student, upload, days);
  // Of equally good uploads, the oldest counts.
  const counted = listCandidates(week, student)
    .toSorted((a, b) => score(b) - score(a))
    .slice(0, 1);
  return week.marks.draft(
    student,
    percent,
    counted.map((upload) => findOriginal(listWork(week, student), upload).student),
  );
}

function getAgreed(values: readonly number[]): number {
  return new Set(values).size === 1 ? values[0]! : Number.NaN;
}

function listCandidates(week: Week, student: Student): Upload[] {
  const work = listWork(week, student);
  return week.school.attempts === 'last' ? work.slice(-1) : listVersions(week, work);
}

/** Lists the uploads of a student's present team, oldest first. A stub isn't work. */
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

function getScore(week: Week, student: Student, upload: Upload, extensionDays: number): number {
  if (!upload.code?.isCorrect) return 0;
  if (student.hasDoctorsNote) return 100;
  const { submittedMs } = findOriginal(listWork(week, student), upload);
  const daysLate = (submittedMs - week.dueMs) / dayMs - extensionDays;
  return Math.max(0, 100 - 10 * Math.max(0, Math.ceil(daysLate)));
}
